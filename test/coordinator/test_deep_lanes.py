# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fleets fill and empty deep lanes in a possible order, and drive through no pallet."""

from lane_hall import lane_hall, LaneRun
import pytest
from ring_hall import move
from robot_swarm_orch.coordinator.state.slots import Slots
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.maps.report import hints
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

FULL = {'A1': 'P', 'A2': 'Q', 'A3': 'R'}


def store(load, drop, pick='dock_1', **more):
    return move(f'store_{load}', pick, drop, load_id=load, **more)


def ship(load, pick, drop='dock_2', **more):
    return move(f'ship_{load}', pick, drop, load_id=load, **more)


@pytest.mark.parametrize('lane', 'AF')
def test_a_lane_fills_from_its_far_end(lane):
    run = LaneRun([store(load, lane) for load in 'PQR']).passed()
    assert [place for _, place in run.drops] == [lane + depth for depth in '321']


def test_the_robot_that_arrives_first_takes_the_deepest_place():
    run = LaneRun([store('P', 'A', 'dock_3', robot='r1'), store('Q', 'A', robot='r2', at_s=2)],
                  robots={'r1': {'at': 'dock_3'}, 'r2': {'at': 'dock_1'}},
                  expect=[{'order': 'store_P', 'why_contains': 'A3'}]).passed()
    assert run.drops == [('Q', 'A3'), ('P', 'A2')]


def test_drops_that_name_their_places_run_deepest_first():
    run = LaneRun([store(load, place) for place, load in FULL.items()]).passed()
    assert [load for load, _ in run.drops] == list('RQP')


@pytest.mark.parametrize('lane, loads', [('A', 'PQR'), ('F', 'RQP')])
def test_a_lane_is_emptied_from_its_pick_end(lane, loads):
    run = LaneRun([move(f'o{one}', lane, 'dock_2') for one in range(3)],
                  {lane + place[1]: load for place, load in FULL.items()},
                  coordinator={'drop_wait_s': 2}).passed()
    assert [load for load, _ in run.picks] == list(loads)


def test_an_order_for_a_buried_load_waits_for_the_orders_in_front_without_a_time_limit():
    run = LaneRun([ship('R', 'A3', priority=200), ship('Q', 'A'), ship('P', 'A1', 'block')], FULL,
                  robots=1, coordinator={'drop_wait_s': 2}, expect=[{
                      'order': 'ship_R',
                      'why_contains': 'A3 is behind P at A1, Q at A2; order ship_P goes first'}])
    assert run.passed().drops == [('P', 'B3'), ('Q', 'dock_2'), ('R', 'dock_2')]


@pytest.mark.parametrize('others', [[], [ship('P', 'A1', after=['ship_Q'])]])
def test_an_order_fails_if_no_order_can_uncover_its_load(others):
    run = LaneRun([ship('Q', 'A2'), *others], FULL, coordinator={'drop_wait_s': 2},
                  expect=[{'state': ['failed', 'cancelled']}]).passed()
    assert 'A2 is behind P at A1, which no order can remove now' in run.fleet.why('ship_Q')


def test_a_drop_does_not_wait_for_a_deeper_one_that_depends_on_it():
    LaneRun([store('P', 'A1'), move('out', 'A1', 'dock_2', after=['store_P']),
             store('Q', 'A3', after=['out'])], robots=1).passed()


@pytest.mark.parametrize('orders', [[ship('P', 'A3', 'B'), ship('Q', 'B3', 'A')],
                                    [move('a', 'A', 'B'), move('b', 'B', 'A')]],
                         ids=['by_id', 'any_load'])
def test_two_lanes_exchange_their_loads(orders):
    run = LaneRun(orders, {'A3': 'P', 'B3': 'Q'}).passed()
    assert run.fleet.world.pallets.stock == {'A3': 'Q', 'B3': 'P'}


@pytest.mark.parametrize('robots', [1, 2])
def test_a_fifo_lane_is_no_short_cut(robots):
    run = LaneRun([{'kind': 'go', 'drop': 'dock_3', 'robot': 'r1'}], {'F3': 'P'},
                  dict([('r1', {'at': 'park_2'}), ('r2', {'at': 'park_4'})][:robots])).passed()
    assert run.result.driven_m > 24


def test_a_cancelled_load_goes_back_before_its_lane_is_filled():
    run = LaneRun([ship('R', 'A3', 'dock_3'), store('P', 'A', at_s=3)], {'A3': 'R'},
                  events=[{'at_s': 14, 'cancel': 'ship_R'}]).passed()
    assert run.drops == [('R', 'A3'), ('P', 'A2')]


def test_a_robot_leaves_a_lane_on_a_site_without_parking():
    site = lane_hall()
    site['places'] = {name: one for name, one in site['places'].items() if one[0] != 'parking'}
    run = LaneRun([store('P', 'A')], robots={'r1': {'at': 'dock_1'}}, site=site, duration_s=25)
    assert run.run.finish(full=True).passed
    assert not any(map(run.fleet.world.site.deep_lane_at,
                       run.fleet.replicas['c1'].state.keeper.owner))


def test_a_load_waits_outside_instead_of_burying_one_that_was_ordered_later():
    run = LaneRun([store('P', 'A'), ship('R', 'A3', 'dock_1', at_s=2)], {'A3': 'R'}, 1).passed()
    assert run.drops == [('P', 'rack_1'), ('R', 'dock_1'), ('P', 'A3')]


@pytest.mark.parametrize('vda5050', [False, True])
def test_a_robot_backs_out_of_a_fifo_lane_after_a_failover_during_its_drop(vda5050):
    run = LaneRun([store('P', 'F'), {'kind': 'go', 'drop': 'dock_3', 'after': ['store_P']}],
                  robots={'r1': {'at': 'dock_1', 'vda5050': vda5050}},
                  world={'pick_s': 1, 'drop_s': 8},
                  events=[{'at_s': 16, 'for_s': 1, 'kill': 'c1'}], check_log=True,
                  expect=[{'order': 'store_P', 'state': 'dropping', 'from_s': 15, 'by_s': 16},
                          {'state': 'done'}])
    assert run.passed().drops == [('P', 'F3')]


def test_a_robot_that_puts_a_load_back_leaves_by_the_exit_after_a_failover():
    run = LaneRun([ship('P', 'F3'), {'kind': 'go', 'drop': 'park_2', 'at_s': 24}], {'F3': 'P'},
                  {'r1': {'at': 'dock_3'}}, world={'pick_s': 8, 'drop_s': 1}, check_log=True,
                  events=[{'at_s': 12, 'cancel': 'ship_P'},
                          {'at_s': 13, 'for_s': 1, 'kill': 'c1'}]).passed()
    assert run.drops == [('P', 'F3')]
    restored = Slots.from_plain(run.fleet.replicas['c1'].state.slots.to_plain())
    assert restored.ledger.exit_sides == {'F': 1}


def test_a_stock_correction_walls_in_only_a_paused_robot_which_then_says_why():
    run = LaneRun([store('P', 'A')], robots={'r1': {'at': 'dock_1'}},
                  world={'pick_s': 1, 'drop_s': 8}, events=[
        {'at_s': 11, 'occupy': 'A2'}, {'at_s': 12, 'for_s': 2, 'pause': 'r1'},
        {'at_s': 13, 'occupy': 'A1'}, {'at_s': 24, 'vacate': 'A1'}], expect=[
        {'robot': 'r1', 'why_contains': 'a load in that deep lane is in the way'},
        {'robot': 'r1', 'at': 'A3', 'from_s': 23}]).passed()
    assert 'A2' not in run.fleet.replicas['c1'].state.ledger.stock


def test_a_lane_is_filled_in_order_after_the_recovery_of_a_robot_that_died_in_it():
    run = LaneRun([store('P', 'A'), store('Q', 'A', at_s=5)],
                  robots={'r1': {'at': 'dock_1'}, 'r2': {'at': 'park_2'}}, events=[
        {'at_s': 6, 'kill': 'r1'}, {'at_s': 20, 'strand': {'robot': 'r1', 'place': 'rack_1'}},
        {'at_s': 21, 'clear': 'r1'}], expect=[
        {'order': 'store_Q', 'why_contains': 'r1'}, {'state': 'done'}]).passed()
    assert sorted(run.fleet.world.pallets.stock) == ['A2', 'A3']


def test_the_map_check_points_out_undeclared_lanes():
    plain = {**lane_hall(), 'deep_lanes': {}, 'place_groups': {}}
    assert any('2 dead ends' in one and '[A1, A2, A3]' in one for one in hints(load_site(plain)))
    assert not any('deep_lanes' in one for one in hints(load_site(lane_hall())))


def test_the_progress_guarantee_does_not_count_on_deep_lanes():
    plain = {**lane_hall(), 'deep_lanes': {}, 'place_groups': {}}
    assert check_progress(load_site(lane_hall()), 5).holds
    assert check_progress(load_site(plain), 21).holds
    assert not check_progress(load_site(lane_hall()), 21).holds


def test_a_robot_that_is_loaded_by_hand_on_its_way_to_a_lane_gives_its_order_back():
    run = LaneRun([ship('R', 'A3')], {'A3': 'R'}, {'r1': {'at': 'park_1'}, 'r2': {'at': 'park_3'}},
                  events=[{'at_s': 2, 'load': 'r1'}]).passed()
    assert [robot for *_, robot in run.result.orders[0].history if robot][0] == 'r1'
    assert run.result.orders[0].robot == 'r2'


def dropping_at_a3(duration_s, *events):
    run = LaneRun([store('P', 'A')], robots={'r1': {'at': 'dock_1'}}, duration_s=duration_s,
                  world={'pick_s': 1, 'drop_s': 8}, coordinator={'robot_silent_s': 3},
                  events=list(events))
    return run.run.finish(full=True), run.fleet.replicas['c1']


def test_a_load_is_not_stranded_in_front_of_a_working_robot():
    result, leader = dropping_at_a3(12, {'at_s': 11, 'strand': {'robot': 'r1', 'place': 'A1'}})
    assert 'would block it' in result.events[0].rejection and not leader.state.ledger.stock


def test_a_recovery_puts_no_robot_behind_a_load_and_warns_of_a_load_in_front_of_one():
    _, leader = dropping_at_a3(20, {'at_s': 11, 'kill': 'r1'})

    def plan(robot_is, robot_at, load_at):
        found = leader.plan_recovery(PlanRecovery('r1', robot_is, robot_at, 'moved', load_at))
        return found.problem, any('blocks r1' in one for one in found.warnings)
    assert 'A2 is behind a load' in plan('moved', 'A2', 'A1')[0]
    assert plan('unmoved', '', 'A1') == ('', True)
    assert plan('moved', 'A1', 'A2') == plan('removed', '', 'A1') == ('', False)


def test_a_robot_leaves_a_fifo_lane_by_the_exit_if_a_load_is_put_at_the_entry():
    LaneRun([{'kind': 'go', 'drop': 'dock_1', 'at_s': 3}], robots={'r1': {'at': 'F2'}},
            coordinator={'park_after_s': 20}, duration_s=40,
            events=[{'at_s': 0, 'for_s': 2, 'pause': 'r1'}, {'at_s': 1, 'occupy': 'F1'}]).passed()
