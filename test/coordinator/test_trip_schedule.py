# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders start when their single lanes are clear, and idle robots keep out of those lanes."""

import pytest
from robot_swarm_orch.coordinator.assignment.trip_schedule import TripSchedule
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

LANES = 10
# A corridor with four dead ends at each of its two ends, and no passing place between them.
NODES = {**{f'n{index}': [2 * index, 0] for index in range(LANES + 1)},
         'w1': [0, 2], 'w2': [0, -2], 'w3': [2, 2], 'w4': [2, -2],
         'e1': [20, 2], 'e2': [20, -2], 'e3': [18, 2], 'e4': [18, -2]}
MOUTHS = {'w1': 'n0', 'w2': 'n0', 'w3': 'n1', 'w4': 'n1',
          'e1': 'n10', 'e2': 'n10', 'e3': 'n9', 'e4': 'n9'}


def run(robots, orders, duration_s, kinds=(), **more):
    kinds = {**dict.fromkeys(MOUTHS, 'station'), **dict(kinds)}
    site = {'nodes': NODES, 'places': {name: [kind, name] for name, kind in kinds.items()},
            'edges': [*([f'n{index}', f'n{index + 1}'] for index in range(LANES)),
                      *map(list, MOUTHS.items())]}
    result = run_scenario(load_scenario({
        'site': site, 'robots': {name: {'at': at} for name, at in robots.items()},
        'orders': orders, 'duration_s': duration_s, 'step_s': 0.05, **more,
        'coordinator': {'schedule_robots_max': 0, **more.get('coordinator', {})}}))
    assert not result.violations
    return result


def move(name, pick, drop, **more):
    return {'order_id': name, 'kind': 'move', 'pick': pick, 'drop': drop, **more}


def opposite(duration_s, second=(), **more):
    return run({'r1': 'w1', 'r2': 'e2'},
               [move('first', 'w1', 'e1'), move('second', 'e2', 'w2', at_s=2, **dict(second))],
               duration_s, **more).orders


def test_an_order_against_oncoming_traffic_waits_and_says_why():
    _, second = opposite(5)
    assert second.state == 'ACCEPTED'
    assert 'r2 would meet r1 head-on in a single lane; order first goes first' in second.why


@pytest.mark.tier('commit')
def test_it_starts_once_the_lane_is_clear():
    assert [order.state for order in opposite(120)] == ['DONE', 'DONE']


@pytest.mark.parametrize('second', [{'priority': 150}, {'robot': 'r2'}])
def test_a_more_urgent_order_and_one_that_names_its_robot_do_not_wait(second):
    assert [order.robot for order in opposite(4, second)] == ['r1', 'r2']


@pytest.mark.tier('commit')
def test_an_order_does_not_wait_for_a_paused_robot():
    assert opposite(8, events=[{'at_s': 1, 'pause': 'r1'}])[1].robot == 'r2'


@pytest.mark.tier('rotation')
def test_an_order_does_not_wait_for_a_robot_whose_pick_drags_on():
    first, second = opposite(45, world={'pick_s': 500})
    assert (first.state, second.robot) == ('PICKING', 'r2')


def test_robots_follow_each_other_through_the_lane():
    orders = run({'r1': 'w1', 'r2': 'w2'},
                 [move('first', 'w1', 'e1'), move('second', 'w2', 'e2', at_s=2)], 4).orders
    assert [order.robot for order in orders] == ['r1', 'r2']


@pytest.mark.tier('commit')
def test_a_busy_robot_gets_the_order_that_it_reaches_sooner_than_an_idle_one():
    def second(duration_s, **coordinator):
        return run({'r1': 'e1', 'r2': 'w1'},
                   [move('first', 'e1', 'e3'), move('second', 'e4', 'e2', at_s=6)],
                   duration_s, coordinator=coordinator).orders[1]
    assert 'planned for r1, which finishes order first' in second(7).why
    assert second(60).robot == 'r1'
    assert second(7, look_ahead_s=0).robot == 'r2'


@pytest.mark.tier('commit')
def test_an_idle_robot_does_not_go_to_park_against_an_order(monkeypatch):
    def near():
        return run({'r1': 'w1', 'r2': 'e2'}, [move('first', 'w1', 'e1')], 12,
                   {'w2': 'parking'}).robots[1].why
    assert 'w2' not in near()
    monkeypatch.setattr(TripSchedule, 'should_stay', lambda *_: False)
    assert 'w2' in near()


@pytest.mark.parametrize('kinds, place', [
    ({'w2': 'charger'}, 'w2'), ({'w2': 'charger', 'w4': 'parking'}, 'w4')])
def test_a_robot_parks_at_a_free_charger_only_without_a_parking_place(kinds, place):
    assert run({'r1': 'w1'}, [], 25, kinds, expect=[{'robot': 'r1', 'at': place}]).passed
