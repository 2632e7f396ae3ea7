# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Places are chosen by what they cost later, and lanes take drops once a load has left."""

from lane_hall import lane_hall, LaneRun
import pytest
from ring_hall import move

pytestmark = pytest.mark.tier('commit')

AT_DOCK = {'r1': {'at': 'dock_1'}}
WAITS = {'confirm': {'at': 'drop', 'timeout_s': 900}}
KINDS = {'beer': {'names': 'beer*'}, 'soap': {'names': 'soap*'}}


def store(load, drop, pick='dock_1', **more):
    return move(f'store_{load}', pick, drop, load_id=load, **more)


def ship(load, pick, drop='dock_2', **more):
    return move(f'ship_{load}', pick, drop, load_id=load, **more)


def hall(**more):
    return {**lane_hall(), **more}


def lane_a_only():
    site = hall(place_groups={})
    site['deep_lanes'] = {'A': site['deep_lanes']['A']}
    site['places'] = {name: place for name, place in site['places'].items()
                      if place[0] != 'storage' or name[0] == 'A'}
    return site


def leader_of(run):
    return run.fleet.replicas['c1']._leader


# Sealed places

@pytest.mark.parametrize('lane', 'AF')
def test_a_robot_waits_for_a_closed_place_instead_of_sealing_it(lane):
    run = LaneRun([store('P', lane)], robots=AT_DOCK,
                  events=[{'at_s': 2, 'for_s': 25, 'block': lane + '2'}], expect=[
        {'order': 'store_P', 'why_contains': f'a drop in front of {lane}3 would seal it'},
        {'state': 'done'}])
    assert run.passed().drops == [('P', lane + '3')]


def test_a_robot_takes_another_lane_instead_of_waiting():
    run = LaneRun([store('P', 'block')], robots=AT_DOCK, events=[{'at_s': 2, 'block': 'A2'}],
                  duration_s=40)
    assert run.passed().drops == [('P', 'B3')]


@pytest.mark.parametrize('at_s', [0, 3], ids=['before_the_pick', 'loaded'])
def test_an_alternate_does_not_seal_the_closed_drop_place(at_s):
    run = LaneRun([store('P', 'A3', alternates=['A1'], at_s=1)], robots=AT_DOCK,
                  events=[{'at_s': at_s, 'for_s': 20, 'block': 'A2'}])
    assert run.passed().drops == [('P', 'A3')]


def test_two_robots_and_a_new_leader_wait_for_the_closed_places():
    run = LaneRun([store('P', 'A'), store('Q', 'A')], check_log=True, events=[
        {'at_s': 2, 'for_s': 30, 'block': 'A2'}, {'at_s': 20, 'for_s': 1, 'kill': 'c1'}]).passed()
    assert [place for _, place in run.drops] == ['A3', 'A2']


def test_the_places_in_front_of_a_lasting_closure_are_used_after_one_wait():
    run = LaneRun([store('P', 'A'), store('Q', 'A')], robots=AT_DOCK, duration_s=70,
                  coordinator={'drop_wait_s': 20}, events=[{'at_s': 0, 'block': 'A3'}])
    assert run.passed().drops == [('P', 'A2'), ('Q', 'A1')]


@pytest.mark.tier('rotation', but='passer_by')
@pytest.mark.parametrize('person, place', [
    ({'at': [1, 4.2], 'walks_to': [3, 4.2], 'trigger_m': 7, 'stay_s': 25}, 'A3'),
    ({'at': [3, 5.6]}, 'A2')], ids=['passer_by', 'for_good'])
def test_an_obstacle_that_a_robot_sees_in_a_lane(person, place):
    run = LaneRun([store('P', 'A')], robots=AT_DOCK, robot={}, lidar=True, people=[person],
                  coordinator={'drop_wait_s': 60})
    assert run.passed().drops == [('P', place)]


# Buried loads

@pytest.mark.parametrize('stock, load, place', [
    ({}, 'beer_2', 'A3'), ({'A3': 'soap_1'}, 'beer_2', 'B3'), ({'B3': 'beer_1'}, 'beer_2', 'B2'),
    ({'A3': 'P'}, 'Q', 'B3')], ids=['nearest', 'other_kind', 'same_kind', 'no_kind'])
def test_a_load_joins_its_kind_and_buries_no_other(stock, load, place):
    run = LaneRun([store(load, 'block')], stock, AT_DOCK, site=hall(loads=KINDS))
    assert run.passed().drops == [(load, place)]


def test_loads_of_two_kinds_that_arrive_together_get_a_lane_each():
    run = LaneRun([store('beer', 'block'), store('soap', 'block')], site=hall(loads=KINDS))
    assert sorted(place for _, place in run.passed().drops) == ['A3', 'B3']


@pytest.mark.parametrize('later', [{'not_before': 30}, {'at_s': 3}], ids=['not_due', 'late'])
def test_a_load_that_an_order_wants_is_not_buried(later):
    run = LaneRun([store('P', 'block'), ship('R', 'A3', **later)],
                  {'A3': 'R', 'B3': 'S', 'B2': 'T'}, AT_DOCK)
    assert run.passed().drops == [('P', 'B1'), ('R', 'dock_2')]


def test_a_pick_of_any_load_takes_the_one_in_front_of_a_wanted_load():
    run = LaneRun([move('any', 'block', 'dock_1'), ship('R', 'B3')],
                  {'A3': 'P', 'B2': 'Q', 'B3': 'R'}, AT_DOCK)
    assert [load for load, _ in run.passed().picks] == ['Q', 'R']


def test_a_pick_of_any_load_continues_with_the_fifo_lane_that_is_being_emptied():
    run = LaneRun([move('any', 'all', 'dock_1')], {'A3': 'P', 'F2': 'Q'}, AT_DOCK,
                  site=hall(place_groups={'all': ['A', 'F']}))
    assert run.passed().picks == [('Q', 'F2')]


# Low places

@pytest.mark.parametrize('short, place', [('r2', 'top'), ('absent', 'rack_1')])
def test_a_tall_truck_leaves_the_low_place_to_a_short_one_of_the_fleet(short, place):
    site = hall(place_groups={'rack': ['rack_1', 'top']},
                robots={'short': {'names': short, 'reach_m': 1}})
    site['places'].update(rack_1=['storage', 'n1x', {'height_m': 0}],
                          top=['storage', 'n5x', {'height_m': 3}])
    del site['places']['park_5']
    run = LaneRun([store('P', 'rack', robot='r1')], site=site)
    assert run.passed().drops == [('P', place)]


# A lane whose load is on its way

@pytest.mark.parametrize('lane', 'AF')
def test_a_lane_takes_a_drop_while_its_last_load_waits_and_that_is_still_put_back(lane):
    run = LaneRun([ship('R', lane + '3', **WAITS), store('P', lane, at_s=15)], {lane + '3': 'R'},
                  check_log=True, expect=[{'order': 'store_P', 'state': 'done', 'by_s': 50},
                                          {'order': 'ship_R', 'state': 'cancelled'}],
                  events=[{'at_s': 18, 'for_s': 1, 'kill': 'c1'},
                          {'at_s': 50, 'cancel': 'ship_R'}])
    assert run.passed().drops == [('P', lane + '3'), ('R', 'B3')]


@pytest.mark.parametrize('drop', ['A', 'A1'])
@pytest.mark.parametrize('end, last', [('cancel', 'R'), ('confirm', 'P')])
def test_the_last_free_place_is_kept_for_a_load_on_its_way(drop, end, last):
    run = LaneRun([ship('R', 'A1', **WAITS), store('P', drop, at_s=12)],
                  {'A1': 'R', 'A2': 'S', 'A3': 'T'}, site=lane_a_only(),
                  events=[{'at_s': 25, end: 'ship_R'}])
    run.run.advance(24.0)
    assert 'A1 is kept for the load of order ship_R' in run.fleet.why('store_P')
    run.run.advance(60.0, lambda: run.drops and run.drops[-1][1] == 'A1')
    assert run.fleet.world.pallets.stock['A1'] == last


def test_a_load_that_is_put_back_waits_for_the_drop_behind_it():
    run = LaneRun([ship('R', 'A2', **WAITS), store('P', 'A', 'dock_3', at_s=12)], {'A2': 'R'},
                  site=lane_a_only(), events=[{'at_s': 24, 'cancel': 'ship_R'}])
    assert run.passed().drops == [('P', 'A3'), ('R', 'A2')]


def test_the_pick_place_stays_kept_while_a_coordinator_runs_an_earlier_release():
    run = LaneRun([ship('R', 'A3', **WAITS)], {'A3': 'R'}, 1)
    run.fleet.replicas['c1'].note_releases(frozenset(), frozenset({'c1'}))
    run.run.advance(25.0)
    state = run.fleet.replicas['c1'].state
    assert state.live['ship_R'].wait_ms and state.slots.why_taken('A3')


# A place for a load that is in the way

def test_a_free_place_is_in_another_lane_and_harms_no_order():
    run = LaneRun([ship('S', 'B3', not_before=500)], {'A2': 'Q', 'A3': 'R', 'B3': 'S'}, 1)
    run.run.advance(5.0)
    free_place = leader_of(run).dispatch.fleet.choice.free_place
    found = []
    while place := free_place('Q', 'A2', found):
        found.append(place)
    assert sorted(found) == ['F1', 'F2', 'F3', 'rack_1']
    assert [place for place in found if place[0] == 'F'] == ['F3', 'F2', 'F1']
