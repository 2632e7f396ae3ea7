# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Small fleets on small batteries, judged by what the simulated batteries really hold."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

pytestmark = pytest.mark.tier('commit')

slow = pytest.mark.tier('rotation')
RING = ['b0', 'b1', 'b2', 'b3', 'b4', 't4', 't3', 't2', 't1', 't0']
KINDS = {'c': 'charger', 'p': 'parking', 's': 'station'}
UNRELIABLE = {'coordinators': 3, 'network': {'loss_ratio': 0.3}}


def hall(devices=None, scale=1.0, **places):
    """Return a one-way ring with a dead end for each place; its first letter gives its kind."""
    nodes = {name: [3 * scale * int(name[1]), 4 * scale * (name[0] == 't')] for name in RING}
    edges = [[a, b, 'oneway'] for a, b in zip(RING, [*RING[1:], RING[0]])]
    for name, at in places.items():
        nodes[f'{name}_n'] = [nodes[at][0], nodes[at][1] + (3 if at[0] == 't' else -3)]
        edges.append([at, f'{name}_n'])
    return {'name': 'hall', 'nodes': nodes, 'edges': edges, 'devices': devices or {},
            'places': {name: [KINDS[name[0]], f'{name}_n'] for name in places}}


def move(name, pick, drop, **more):
    return {'order_id': name, 'kind': 'move', 'pick': pick, 'drop': drop, **more}


def passes(site, robots, drive_h=0.05, **more):
    """Run a scenario that must meet its expectations; return the Run and its result."""
    run = Run(load_scenario({
        'site': site, 'robots': robots, 'robot': {'battery_drive_h': drive_h},
        'world': {'charge_hours': 0.01}, 'duration_s': 900, **more}), 1)
    result = run.finish()
    assert result.passed, result.summary()
    return run, result


def robots_of(result):
    return [robot for _, state, robot in result.orders[0].history if state.upper() == 'PICKING']


@slow
def test_a_dead_charger_is_reported_avoided_and_used_again_after_its_repair():
    run, _ = passes(
        hall(c1='b1', c2='b3', p='b0', s1='t2', s2='t4'), {'r001': {'at': 'p', 'battery': 0.29}},
        events=[{'fail': 'c1', 'for_s': 60}],
        orders=[move(f'o{n}', 's1', 's2', at_s=60) for n in range(4)],
        expect=[{'robot': 'r001', 'why_contains': 'is charging at c2', 'by_s': 70},
                {'robot': 'r001', 'why_contains': 'charger c1 gives no current', 'by_s': 70},
                {'robot': 'r001', 'why_contains': 'is charging at c1', 'from_s': 120}])
    assert run.fleet.replicas['c1'].doors()[1] == []


def test_a_slow_charger_fills_a_small_battery():
    passes(hall(c='b1'), {'r001': {'at': 'c', 'battery': 0.25}}, world={}, step_s=0.05,
           expect=[{'robot': 'r001', 'battery_above': 0.26, 'by_s': 40}])


@pytest.mark.parametrize('drive_h', [0.6, pytest.param(8, marks=slow)])
def test_a_loaded_robot_above_its_reserve_delivers_before_it_queues_for_a_charger(drive_h):
    passes(hall(c='b1', p1='b0', p2='b2', p3='b3', s1='t4', s2='t0'), {
        'r1': {'at': 's1', 'battery': 0.14}, 'r2': {'at': 'c', 'battery': 0.12},
        'r3': {'at': 'p1', 'battery': 0.13}, 'r4': {'at': 'p2', 'battery': 0.13}},
        drive_h=drive_h, world={'pick_s': 1}, step_s=0.1, duration_s=60,
        events=[{'at_s': 2, 'for_s': 10, 'block': 't3'}],
        orders=[move('o', 's1', 's2', robot='r1')])


def test_the_next_leader_knows_of_a_dead_charger():
    run, _ = passes(
        hall(ca='b1', cb='b3'), {'r001': {'at': 'ca', 'battery': 0.29}}, coordinators=3,
        events=[{'fail': 'ca'}, {'at_s': 42, 'kill': 'leader'}],
        expect=[{'robot': 'r001', 'at': 'cb', 'from_s': 50}])
    assert run.fleet.replicas[run.fleet.leader()].doors()[1] == ['charger ca gives no current']


@slow
def test_a_robot_at_a_dead_dispenser_charges_and_its_order_is_done_once_afterwards():
    _, result = passes(
        hall({'feeder': {'kind': 'dispenser', 'place': 's1'}}, c='t3', s1='b3', s2='t1'),
        {'r001': {'at': 'b2', 'battery': 0.45}}, orders=[move('o', 's1', 's2')],
        events=[{'fail': 'feeder', 'for_s': 150}],
        expect=[{'robot': 'r001', 'at': 'c', 'by_s': 150}, {'battery_never_below': 0.08}])
    assert robots_of(result) == ['r001']


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('trouble, more', [
    ({'block': ['t1']}, UNRELIABLE), pytest.param({'fail': 'belt'}, {}, marks=slow)])
def test_a_loaded_robot_that_has_to_wait_charges_with_its_load_and_then_delivers(trouble, more):
    kills = [{'at_s': at_s, 'kill': 'leader', 'for_s': 5} for at_s in range(30, 200, 25) if more]
    site = hall({'belt': {'kind': 'conveyor', 'place': 's2'}}, c='t3', s1='b3', s2='t1')
    site['edges'].append(['t2', 'b2'])
    _, result = passes(
        site, {'r001': {'at': 'b2', 'battery': 0.5}}, orders=[move('o', 's1', 's2')],
        events=[{'at_s': 12, 'for_s': 160, **trouble}, *kills], **more,
        expect=[{'robot': 'r001', 'at': 'c', 'by_s': 170}, {'battery_never_below': 0.05}])
    assert robots_of(result) == ['r001']


def test_an_order_moves_to_another_robot_when_its_own_is_cut_off():
    site = hall(p1='b0', p2='t3', s1='b3', s2='b4')
    site['edges'] = [edge[:2] for edge in site['edges']]
    _, result = passes(
        site, {'r001': {'at': 'p1'}, 'r002': {'at': 'p2'}}, 8.0,
        orders=[move('o', 's1', 's2', at_s=2)],
        events=[{'drain': 'r002', 'for_s': 3}, {'at_s': 2.6, 'block': ['b2', 't1']}])
    assert 'r001' in [robot for _, _, robot in result.orders[0].history]
    assert robots_of(result) == ['r002']


@slow
def test_a_robot_charges_beyond_the_usual_level_for_a_long_order():
    passes(hall(scale=3.0, c='b1', s1='b0', s2='t0'), {'r001': {'at': 'c', 'battery': 0.5}}, 0.1,
           orders=[move('o', 's1', 's2')], expect=[{'battery_never_below': 0.1}])


@slow
def test_a_patrol_that_outlasts_the_battery_is_done_with_stops_at_the_charger():
    legs = [{'kind': 'go', 'drop': place} for place in ['s1', 's2'] * 5]
    passes(hall(c='b2', s1='b4', s2='t0'), {'r001': {'at': 'c'}}, duration_s=1500,
           orders=[{'order_id': 'patrol', 'kind': 'sequence', 'legs': legs}])


@slow
@pytest.mark.parametrize('believed_h, robot', [(0.3, {}), (0.033, {}), (0.3, {'vda5050': True})])
def test_a_wrong_configuration_empties_no_battery_and_blocks_no_order(believed_h, robot):
    passes(hall(scale=2.0, c='b1', s1='b4', s2='t1'), {'r001': {'at': 'c', **robot}}, believed_h,
           world={'charge_hours': 0.01, 'drive_hours': 0.1},
           orders=[move(f'o{n}', 's1', 's2') for n in range(5)])


@slow
def test_many_low_robots_take_turns_at_one_charger_without_any_parking_place():
    places = {f's{n}': at for n, at in enumerate(RING[2:9])}
    passes(hall(c='b0', **places), {
        f'r{n + 1:03d}': {'at': f's{n}', 'battery': 0.15} for n in range(4)}, 0.15,
        world={'charge_hours': 0.06},
        expect=[{'battery_never_below': 0.01}, {'battery_above': 0.03, 'from_s': 480}])
