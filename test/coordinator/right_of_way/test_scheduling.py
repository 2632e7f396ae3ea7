# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets under the leader's schedule, and what happens when it has to end."""

from collections import Counter
from itertools import count, pairwise, permutations

import pytest
from robot_swarm_orch.coordinator.right_of_way import deadlock_resolution
from robot_swarm_orch.coordinator.right_of_way.plan_requests import PlanRequests
from robot_swarm_orch.coordinator.right_of_way.running_plan import RunningPlan
from robot_swarm_orch.coordinator.right_of_way.schedule_policy import SchedulePolicy
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.edge.routes.advice import Advice
from robot_swarm_orch.routing.schedule.runner import InlinePlanner
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.verification.generated_trial import run_seed

# A corridor with a bay in its middle, and a station at each end.
CORRIDOR = {
    'name': 'corridor', 'nodes': {**{f'n{i}': [5 * i, 0] for i in range(7)}, 'side': [15, 3]},
    'edges': [*([f'n{i}', f'n{i + 1}'] for i in range(6)), ['n3', 'side']],
    'places': {'w': ['station', 'n0'], 'e': ['station', 'n6']}}
SWAP = {'robots': {'r001': {'at': 'w'}, 'r002': {'at': 'e'}},
        'orders': [{'order_id': 'east', 'kind': 'go', 'drop': 'e', 'robot': 'r001', 'at_s': 2},
                   {'order_id': 'west', 'kind': 'go', 'drop': 'w', 'robot': 'r002', 'at_s': 2}]}
NO_SCHEDULE = {'coordinator': {'schedule_robots_max': 0}}


def run(site=CORRIDOR, **more):
    result = run_scenario(load_scenario({'site': site, 'duration_s': 200, 'step_s': 0.05, **more}))
    assert result.passed, result.summary()
    return result


def ended_s(result):
    return {order.order_id: order.ended_s for order in result.orders}


@pytest.fixture
def solver_plans(monkeypatch):
    """List the robots for which the deadlock solver has begun a plan."""
    plans = []

    def begin(now_s, plan, first, *more):
        plans.append(first)
        return RunningPlan(now_s, plan, first, *more)
    monkeypatch.setattr(deadlock_resolution, 'RunningPlan', begin)
    return plans


@pytest.fixture
def in_force(monkeypatch):
    """List (time, whether a schedule is in force) whenever that changes."""
    changes, advance = [(0.0, False)], Scheduling.advance

    def noted(self, now_s):
        advance(self, now_s)
        if self.is_in_force != changes[-1][1]:
            changes.append((now_s, self.is_in_force))
    monkeypatch.setattr(Scheduling, 'advance', noted)
    return changes


@pytest.mark.tier('commit')
def test_robots_pass_at_the_bay_without_a_deadlock_or_backing_out(solver_plans, in_force):
    assert run(**SWAP).driven_m == pytest.approx(66.0, abs=1.0)
    assert not solver_plans and [state for _, state in in_force] == [False, True]


@pytest.mark.tier('rotation')
def test_a_fleet_between_three_dead_ends_is_a_fifth_faster_than_without_a_schedule():
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'a': [5, -3], 'b': [25, -3]},
            'edges': [*CORRIDOR['edges'], ['n1', 'a'], ['n5', 'b']],
            'places': {**CORRIDOR['places'], 'mid': ['station', 'side']}}
    work = {'robots': {**SWAP['robots'], 'r003': {'at': 'mid'}}, 'duration_s': 900, 'orders': [
        {'kind': 'move', 'pick': pick, 'drop': drop}
        for pick, drop in permutations(('w', 'mid', 'e'), 2)] * 2}
    assert run(site, **work).time_s < 0.8 * run(site, **work, **NO_SCHEDULE).time_s


@pytest.mark.tier('commit')
@pytest.mark.parametrize('first, second', [('east', 'west'), ('west', 'east')])
def test_the_order_with_the_higher_priority_does_not_step_aside(first, second, monkeypatch):
    orders = [{**order, 'priority': 250 if order['order_id'] == first else 50}
              for order in SWAP['orders']]
    granted, moves = PlanRequests.granted, Counter()

    def counted(self, robot):
        moves[orders[robot]['order_id']] += 1
        return granted(self, robot)
    monkeypatch.setattr(PlanRequests, 'granted', counted)
    times_s = ended_s(run(**{**SWAP, 'orders': orders}))
    assert moves == {first: 6, second: 8} and times_s[first] < 31.0 < times_s[second]


@pytest.mark.tier('commit')
def test_a_robot_on_its_way_to_charge_waits_for_an_order_in_a_single_lane():
    # Letting the order wait would cost it less than the other robot loses.
    site = {'nodes': {**{f'n{i}': [5 * i, 0] for i in range(7)}, 'w': [0, 3], 'c': [0, -3],
                      'e': [30, 3], 'p': [30, -3], 'far': [-11, 0]},
            'edges': [*([f'n{i}', f'n{i + 1}'] for i in range(6)), ['n0', 'w'], ['n0', 'c'],
                      ['n6', 'e'], ['n6', 'p'], ['n0', 'far']],
            'places': {'w': ['station', 'w'], 'e': ['station', 'e'], 'c': ['charger', 'c'],
                       'p': ['parking', 'p'], 'far': ['parking', 'far']}}
    work = {'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'w', 'drop': 'e'}],
            'world': {'pick_s': 5}}
    alone, together = (ended_s(run(site, robots={'r001': {'at': 'far'}, **others}, **work))['o']
                       for others in ({}, {'r002': {'at': 'p', 'battery': 0.28}}))
    assert together < alone + 2.0


@pytest.mark.tier('commit')
def test_the_lift_is_called_for_the_robot_that_is_scheduled_next(monkeypatch):
    site = {'nodes': {'low': [0, 0], 'l0': [3, 0], 'l1': [3, 20], 'p': [-3, 0],
                      **{f'n{i}': [-4 * i, 20] for i in range(8)}},
            'edges': [['p', 'low'], ['low', 'l0'], ['l1', 'n0'],
                      *([f'n{i}', f'n{i + 1}'] for i in range(7))],
            'places': {'low': ['station', 'low'], 'p': ['parking', 'p'], 'up': ['parking', 'n7']},
            'devices': {'lift': {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'},
                                 'rides_s': 10.0}}}
    work = {'robots': {'r001': {'at': 'up'}, 'r002': {'at': 'p'}},
            'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'low', 'robot': 'r001'}]}
    called_s = ended_s(run(site, **work))['o']
    monkeypatch.setattr(SchedulePolicy, 'lift_calls', lambda self: {})
    assert called_s < ended_s(run(site, **work))['o'] - 7.0


@pytest.mark.tier('commit')
def test_a_schedule_outlasts_message_loss_and_a_new_leader_makes_its_own(solver_plans, in_force):
    run(**SWAP, coordinators=3, step_s=0.01, network={'loss_ratio': 0.3},
        events=[{'at_s': 4, 'for_s': 10, 'kill': 'leader'}])
    assert [state for _, state in in_force] == [False, True, False, True] and not solver_plans


@pytest.mark.tier('commit')
def test_robots_of_releases_without_advised_routes_end_the_schedule_and_still_arrive(
        monkeypatch, in_force):
    hear = Advice.hear
    monkeypatch.setattr(Advice, 'hear', lambda self, now_s, node, route: hear(self, now_s, node))
    run(robots={**SWAP['robots'], 'r002': {'at': 'n4'}}, orders=SWAP['orders'][:1])
    assert [state for _, state in in_force[:3]] == [False, True, False]


@pytest.mark.tier('commit')
def test_a_larger_fleet_than_the_limit_plans_for_itself(in_force):
    run(**SWAP, coordinator={'schedule_robots_max': 1})
    assert in_force == [(0.0, False)]


@pytest.mark.tier('commit')
def test_the_schedule_goes_on_around_a_paused_robot(solver_plans, in_force):
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'other': [15, -3]},
            'edges': [*CORRIDOR['edges'], ['n3', 'other']]}
    run(site, robots={**SWAP['robots'], 'r003': {'at': 'side'}},
        orders=[{**order, 'at_s': 8} for order in SWAP['orders']],
        events=[{'at_s': 2, 'pause': 'r003'}], expect=[{'state': 'done'},
                                                       {'robot': 'r003', 'at': 'side'}])
    assert in_force[-1][0] < 8 and in_force[-1][1] and not solver_plans


@pytest.mark.tier('commit')
@pytest.mark.parametrize('event', [{'pause': 'r003'}, {'kill': 'r003'}, {'block': 's2'}])
def test_a_robot_that_cannot_go_on_leaves_the_others_their_schedule(event, solver_plans, in_force):
    site = {**CORRIDOR, 'places': {**CORRIDOR['places'], 'south': ['station', 's3']},
            'nodes': {**CORRIDOR['nodes'], **{f's{i}': [5, -9 - 9 * i] for i in range(4)}},
            'edges': [*CORRIDOR['edges'], ['n1', 's0'], ['s0', 's1'], ['s1', 's2'], ['s2', 's3']]}
    result = run_scenario(load_scenario({
        'site': site, 'duration_s': 45, 'step_s': 0.05, 'events': [{'at_s': 3, **event}],
        'robots': {**SWAP['robots'], 'r003': {'at': 's0'}},
        'orders': [*SWAP['orders'], {'kind': 'go', 'drop': 'south', 'robot': 'r003'}]}))
    assert ended_s(result)['east'] and ended_s(result)['west']
    assert not solver_plans and [state for _, state in in_force] == [False, True]


YARD = {'free_zones': {'yard': {'polygon': [[-12, -5], [-0.9, -5], [-0.9, 5], [-12, 5]],
                                'doors': ['n0']}},
        'places': {'w': ['station', 'yard', -9, 2], 'w2': ['station', 'yard', -9, -2],
                   'e': ['station', 'n6']}}


@pytest.mark.tier('rotation', only='free_zone')
@pytest.mark.tier('commit')
@pytest.mark.parametrize('rule', [YARD, {'escape': {'keep_clear': ['n1', 'n2']}}],
                         ids=['free_zone', 'escape_route'])
def test_robots_keep_their_schedule_through_a_site_rule(rule, solver_plans, in_force):
    run({**CORRIDOR, **rule}, **SWAP)
    assert not solver_plans and [state for _, state in in_force] == [False, True]


@pytest.mark.tier('commit')
def test_a_robot_that_is_cut_off_in_an_escape_route_drives_out_of_it():
    site = {'nodes': {f'n{i}': [3 * i, 0] for i in range(13)},
            'edges': [[f'n{i}', f'n{i + 1}'] for i in range(12)],
            'places': {'p': ['parking', 'n0'], 'e': ['station', 'n12']},
            'escape': {'keep_clear': [f'n{i}' for i in range(2, 9)]},
            'areas': {'east': {'nodes': ['n11', 'n12']}}}
    result = run_scenario(load_scenario({
        'site': site, 'duration_s': 35, 'step_s': 0.05,
        'robots': {'r001': {'at': 'n1'}, 'r002': {'at': 'p'}},
        'events': [{'at_s': 4, 'pause': 'east'}],
        'orders': [{'kind': 'go', 'drop': 'e', 'robot': 'r001'}]}))
    assert result.robots[0].near in ('n9', 'n10')


def slow_down_planner(monkeypatch, answers):
    """Let the planner answer only in the traffic decisions for whose number `answers` is true."""
    take, decisions = InlinePlanner.take, count()
    monkeypatch.setattr(InlinePlanner, 'take',
                        lambda self: take(self) if answers(next(decisions)) else None)


@pytest.mark.tier('commit')
def test_plans_that_come_late_still_lead_the_fleet(monkeypatch, solver_plans, in_force):
    slow_down_planner(monkeypatch, lambda decision: decision % 7 == 0)
    assert run(**SWAP).driven_m == pytest.approx(66.0, abs=1.0)
    assert not solver_plans and [state for _, state in in_force] == [False, True]


@pytest.mark.tier('commit')
def test_late_plans_take_over_a_moving_fleet_and_never_miss_twice(monkeypatch, in_force):
    slow_down_planner(monkeypatch, lambda decision: decision > 40 and decision % 9 == 0)
    monkeypatch.setattr(Schedule, 'is_next', lambda *_: False)  # any grant contradicts a plan
    fits, adopt = [], PlanRequests._adopt
    monkeypatch.setattr(PlanRequests, '_adopt',
                        lambda *more: fits.append(adopt(*more)) or fits[-1])
    cells = {(x, y): f'n{x}_{y}' for x in range(14) for y in range(4)}
    ends = [name for (x, _), name in cells.items() if x in (0, 13)]
    run({'nodes': {name: [2 * x, 2 * y] for (x, y), name in cells.items()},
         'edges': [[name, cells[other]] for (x, y), name in cells.items()
                   for other in ((x + 1, y), (x, y + 1)) if other in cells],
         'places': {name.upper(): ['station', name] for name in ends}},
        robots={f'r{name}': {'at': name.upper()} for name in ends},
        orders=[{'kind': 'go', 'drop': goal.upper(), 'robot': f'r{name}'}
                for name, goal in zip(ends, reversed(ends))])
    assert in_force[-1] == (pytest.approx(6.0, abs=2.0), True)
    assert not all(fits) and all(map(any, pairwise(fits)))


@pytest.mark.tier('commit')
@pytest.mark.parametrize('every', [40, 10_000])
def test_robots_drive_by_the_rules_while_the_planner_is_too_slow(every, monkeypatch, in_force):
    slow_down_planner(monkeypatch, lambda decision: decision < 10 or decision % every == 0)
    run(**SWAP)
    assert [state for _, state in in_force] == [False, True, False]


@pytest.mark.tier('commit')
def test_a_charging_robot_is_not_moved_to_make_a_passing_bay_of_its_charger():
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'far': [5, 3]},
            'edges': [*CORRIDOR['edges'], ['n1', 'far']],
            'places': {**CORRIDOR['places'], 'dock': ['charger', 'side']}}
    result = run(site, robots={**SWAP['robots'], 'r003': {'at': 'dock', 'battery': 0.2}},
                 orders=SWAP['orders'])
    assert result.driven_m == pytest.approx(66.0, abs=1.0)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('step_s', [0.01, 0.05, 0.1])
def test_the_schedule_keeps_the_drop_while_the_pick_command_is_under_way(step_s, monkeypatch):
    """Otherwise the robot counts as idle for a moment, and others are sent into its way."""
    detained, advance = [], Scheduling.advance

    def noted(self, now_s):
        advance(self, now_s)
        if self.leads(0) and self._requests[0].goal < 0 and self.bases[0].node == 0:
            detained.append(self.bases[0].is_detained(now_s, self._requests[0]))
    monkeypatch.setattr(Scheduling, 'advance', noted)
    run(robots={'r001': {'at': 'n1'}, 'r002': {'at': 'side'}}, step_s=step_s,
        orders=[{'kind': 'move', 'pick': 'w', 'drop': 'e'}])
    assert detained and all(detained)


@pytest.mark.tier('commit')
def test_the_parts_of_a_split_inspection_are_allocated_under_a_schedule():
    result = run(robots={'r001': {'at': 'n1'}, 'r002': {'at': 'n5'}},
                 coordinator={'inspect_places_max': 1},
                 orders=[{'kind': 'inspect', 'places': ['w', 'e'], 'at_s': 2}])
    assert result.driven_m == pytest.approx(10.0, abs=0.5)


@pytest.mark.tier('commit')
def test_swarm_why_names_the_robot_that_is_scheduled_first():
    run(robots={'r001': {'at': 'side'}, 'r002': {'at': 'e'}}, orders=SWAP['orders'], expect=[
        {'robot': 'r001', 'by_s': 12,
         'why_contains': 'waiting for r002, which is scheduled to pass n3 first'}])


@pytest.mark.tier('commit')
def test_swarm_why_says_when_a_robot_waits_for_the_planner(monkeypatch):
    slow_down_planner(monkeypatch, lambda decision: not 18 < decision < 36)
    run(**SWAP, expect=[
        {'robot': 'r001', 'from_s': 3.2, 'by_s': 3.6, 'why_contains': 'the traffic planner'}])


@pytest.mark.tier('commit')
def test_a_site_change_may_remove_the_goal_that_a_robot_still_reports():
    site = {**CORRIDOR, 'places': {**CORRIDOR['places'], 'bay': ['parking', 'side']}}
    without_bay = {**CORRIDOR, 'edges': CORRIDOR['edges'][:-1],
                   'nodes': {f'n{i}': [5 * i, 0] for i in range(7)}}
    result = run(site, robots=SWAP['robots'], duration_s=30, events=[
        {'at_s': 5, 'change_site': without_bay}, {'at_s': 29, 'pause': 'r001'}])
    assert all(robot.near != 'bay' for robot in result.robots)


@pytest.mark.tier('commit')
def test_of_two_equal_orders_a_robot_first_takes_the_one_without_oncoming_traffic():
    """r002 stands between two corridors, and r001 comes down the eastern one."""
    site = {'name': 'two_ways', 'places': {'w': ['station', 'n0'], 'e': ['station', 'n8'],
                                           'mid': ['station', 'top'], 'p': ['parking', 'low']},
            'nodes': {**{f'n{i}': [5 * i, 0] for i in range(9)}, 'top': [20, 3], 'low': [20, -3]},
            'edges': [*([f'n{i}', f'n{i + 1}'] for i in range(8)), ['n4', 'top'], ['n4', 'low']]}
    times_s = ended_s(run(site, robots={'r001': {'at': 'e'}, 'r002': {'at': 'mid'}}, orders=[
        {'order_id': 'park', 'kind': 'go', 'drop': 'p', 'robot': 'r001', 'at_s': 2},
        {'order_id': 'a_east', 'kind': 'go', 'drop': 'e', 'robot': 'r002', 'at_s': 3},
        {'order_id': 'b_west', 'kind': 'go', 'drop': 'w', 'robot': 'r002', 'at_s': 3}]))
    assert times_s['b_west'] < times_s['a_east']


def test_an_order_goes_to_the_nearest_robot_although_its_route_passes_a_station():
    site = {**CORRIDOR, 'nodes': {**CORRIDOR['nodes'], 'far': [15, 25]},
            'edges': [*CORRIDOR['edges'], ['side', 'far']],
            'places': {'w': ['parking', 'n0'], 'passed': ['station', 'n1'],
                       'goal': ['station', 'n2'], 'north': ['parking', 'far']}}
    result = run(site, robots={'r001': {'at': 'north'}, 'r002': {'at': 'w'}},
                 orders=[{'kind': 'go', 'drop': 'goal'}])
    assert result.driven_m == pytest.approx(10.0, abs=0.5)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', [23, 65, 169])
def test_fleets_on_the_tightest_sites_beat_one_robot(seed):
    outcome = run_seed(seed)
    assert outcome.record.is_at_limit and not outcome.record.failure, outcome.explanation
