# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The schedule without robots: its routes never conflict, and run in any order of arrivals."""

from functools import partial
from itertools import combinations, pairwise
from math import cos, inf, sin, tau
from random import Random

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.schedule import kernel
from robot_swarm_orch.routing.schedule.errands import DEPART, Errand, Floor, Plan, Snapshot, Stop
from robot_swarm_orch.routing.schedule.estimates import Estimates
from robot_swarm_orch.routing.schedule.fleet import Fleet
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.planner import _Improvement, plan
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.routing.schedule.timed_moves import (
    LANES_MAX, suits, TimedMoves, why_unsuited)
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.site import load_site

CORRIDOR = {
    'name': 'corridor', 'nodes': {**{f'n{i}': [5 * i, 0] for i in range(7)}, 'bay': [15, 3]},
    'edges': [*([f'n{i}', f'n{i + 1}'] for i in range(6)), ['n3', 'bay']]}


def errand(node, *goals, **more):
    return Errand(node, **more).with_stops(tuple(Stop(goal, 5.0) for goal in goals))


def planned(moves, errands, seed=0, rounds=12, after=None, closed=(), attempts=4):
    """Return the last of some plans, each of which begins with the one before."""
    made, open_moves = after or Plan(), OpenMoves(moves)
    for count in range(rounds):
        made = plan(open_moves, Snapshot(errands, Floor(frozenset(closed)), made.steps,
                                         made.tried, 100 * seed + count, attempts))
    return made


def estimates_of(moves, errands):
    estimates = Estimates(OpenMoves(moves))
    estimates.update(Snapshot(errands), planned(moves, errands))
    return estimates


@pytest.fixture(scope='module')
def corridor():
    site = load_site(CORRIDOR)
    return TimedMoves(site, RobotConfig()), site.node_names.index


def route_of(schedule, moves, robot):
    return [moves.site.node_names[move.end]
            for move in Schedule(moves, schedule.steps).route(robot)]


def test_one_of_two_robots_that_meet_head_on_waits_in_the_bay(corridor):
    moves, at = corridor
    schedule = planned(moves, {0: errand(at('n0'), at('n6')), 1: errand(at('n6'), at('n0'))})
    routes = sorted((route_of(schedule, moves, robot) for robot in (0, 1)), key=len)
    assert not schedule.without_route
    assert (len(routes[0]), routes[1][2:5]) == (6, ['n3', 'bay', 'n3'])


@pytest.mark.parametrize('leaves_s, waits', [(8.0, True), (30.0, False)])
def test_a_detour_has_to_save_clearly_more_than_it_costs(leaves_s, waits):
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [5, 0], 'c': [10, 0], 'bay': [5, -5], 'd': [0, 3],
                  'e': [10, 3]},
        'edges': [['a', 'b'], ['b', 'c'], ['b', 'bay'], ['a', 'd'], ['d', 'e'], ['e', 'c']]})
    moves, at = TimedMoves(site, RobotConfig()), site.node_names.index
    made = planned(moves, {0: errand(at('a'), at('c')),
                           1: errand(at('b'), at('bay'), ready_s=leaves_s)})
    assert route_of(made, moves, 0) == (['b', 'c'] if waits else ['d', 'e', 'c'])


def test_a_robot_that_leaves_late_makes_way_just_before_it_would_delay_another(corridor):
    moves, at = corridor

    def plan_with(**resting):
        return planned(moves, {0: errand(at('n0'), at('n6'), ready_s=100.0),
                               1: errand(at('n3'), **resting)})

    def arrival_s(made):
        return Schedule(moves, made.steps).timed_route(0)[-1].depart_s
    early = plan_with(leaves_late=True)
    leaves_s, = early.leaves_s.values()
    assert not plan_with().leaves_s and leaves_s > 100.0
    assert arrival_s(plan_with(ready_s=leaves_s)) == pytest.approx(arrival_s(early))
    assert arrival_s(plan_with(ready_s=leaves_s + 3.0)) > arrival_s(early) + 1.0


@pytest.mark.parametrize('urgent', [0, 1])
def test_the_robot_with_the_larger_weight_keeps_its_lane(corridor, urgent):
    moves, at = corridor
    schedule = planned(moves, {
        robot: errand(at(start), at(goal), weight=1 + 7 * (robot == urgent))
        for robot, (start, goal) in enumerate([('n0', 'n6'), ('n6', 'n0')])})
    assert 'bay' not in route_of(schedule, moves, urgent)
    assert 'bay' in route_of(schedule, moves, 1 - urgent)


@pytest.mark.parametrize('seed', range(4))
def test_robots_of_equal_weight_get_the_same_routes_however_low_it_is(corridor, seed):
    moves, at = corridor
    usual, light = (planned(moves, {
        robot: errand(at(start), at(goal), weight=weight)
        for robot, (start, goal) in enumerate([('n0', 'n6'), ('n5', 'n0')])},
        seed).steps.tolist() for weight in (1.0, 2.0 ** -6))
    assert light == usual


def test_an_idle_robot_steps_aside_and_returns_to_rest_when_nobody_comes(corridor):
    moves, at = corridor
    schedule = planned(moves, {0: errand(at('n0'), at('n6')), 1: errand(at('n3'))})
    assert route_of(schedule, moves, 1) == ['bay']
    schedule = planned(moves, {0: errand(at('n0'), at('n1')), 1: errand(at('n3'))}, rounds=4,
                       after=schedule._replace(tried={}))
    assert (route_of(schedule, moves, 0), route_of(schedule, moves, 1)) == (['n1'], [])


def test_a_robot_that_is_early_waits_instead_of_driving_around(corridor):
    moves, at = corridor
    late = errand(at('n6'), at('bay'))._replace(ready_s=60.0)
    schedule = planned(moves, {0: errand(at('n0'), at('n6')), 1: late})
    assert route_of(schedule, moves, 0) == [f'n{i}' for i in range(1, 7)]
    assert route_of(schedule, moves, 1) == ['n5', 'n4', 'n3', 'bay']


def test_a_closure_ends_the_routes_through_it_and_those_that_wait_for_them(corridor):
    moves, at = corridor
    errands = {0: errand(at('n0'), at('n6')), 1: errand(at('n6'), at('n0'))}
    schedule = plan(OpenMoves(moves), Snapshot(
        errands, Floor(frozenset([at('bay')])), planned(moves, errands).steps), lambda: False)
    assert schedule.without_route == {0, 1} and not schedule.cut_off
    assert drive(moves, schedule, {robot: one.node for robot, one in errands.items()}, Random(0))
    assert planned(moves, errands, after=schedule, closed=[at('n3')]).cut_off.keys() == {0, 1}


def test_a_robot_that_is_cut_off_makes_way_for_one_that_is_not(corridor):
    moves, at = corridor
    schedule = planned(moves, {0: errand(at('n0'), at('n4')), 1: errand(at('n3'), at('n6'))},
                       closed=[at('n5')])
    assert (schedule.cut_off, schedule.without_route) == ({1: (at('n4'), at('n5'))}, set())
    assert route_of(schedule, moves, 1) == ['bay']


def with_escape_route(*names):
    site = load_site({**CORRIDOR, 'escape': {'keep_clear': list(names)}})
    return TimedMoves(site, RobotConfig()), site.node_names.index


@pytest.mark.parametrize('inside, goal, stops', [
    (['n2', 'n3'], 'n5', ['n1', 'n4', 'n5']), (['n2', 'n3'], 'n3', ['n1', 'n3']),
    (['n1', 'n2', 'n3', 'n4', 'n5'], 'n6', ['n5', 'n6'])])
def test_an_escape_route_is_crossed_in_one_move_unless_it_is_long(inside, goal, stops):
    moves, at = with_escape_route(*inside)
    assert route_of(planned(moves, {0: errand(at('n0'), at(goal))}), moves, 0) == stops


def test_an_idle_robot_does_not_make_way_into_an_escape_route():
    moves, at = with_escape_route('bay')
    schedule = planned(moves, {0: errand(at('n0'), at('n5')), 1: errand(at('n3'))})
    assert route_of(schedule, moves, 1) == ['n4', 'n5', 'n6']


def test_the_expected_wait_is_that_for_oncoming_traffic(corridor):
    moves, at = corridor
    schedule = estimates_of(moves, {0: errand(at('n1'), at('n6')), 1: errand(at('bay'))})
    delays = [schedule.expected_delay(1, (Stop(at(goal)),)) for goal in ('bay', 'n0', 'n6')]
    assert 0.0 == delays[0].wait_s < delays[1].wait_s < delays[2].wait_s
    assert [delay.behind for delay in delays] == [(), (0,), (0,)]


def test_announced_stops_count_until_the_robot_should_have_set_out(corridor):
    moves, at = corridor
    errands = {0: errand(at('n1')), 1: errand(at('bay'))}
    schedule, east = estimates_of(moves, errands), (Stop(at('n6')),)
    assert not schedule.expected_delay(1, east).wait_s
    schedule.announce(0, east)
    for now_s, behind in ((1.0, (0,)), (3.0, ())):
        later = {robot: one._replace(ready_s=now_s) for robot, one in errands.items()}
        schedule.update(Snapshot(later), planned(moves, later))
        assert schedule.expected_delay(1, east).behind == behind


def test_the_solver_completes_routes_for_which_a_robot_makes_way_twice(corridor, monkeypatch):
    moves, at = corridor
    errands = {0: errand(at('n4'), at('n6'), at('bay'), at('n0'), at('n3')),
               1: errand(at('n5')), 2: errand(at('n6'))}
    schedule = planned(moves, errands)
    assert not schedule.without_route
    visited = iter(drive(moves, schedule, {robot: one.node for robot, one in errands.items()},
                         Random(0))[0])
    assert all(stop.node in visited for stop in errands[0].stops)
    monkeypatch.setattr('robot_swarm_orch.routing.schedule.planner.completed', lambda *_: None)
    assert planned(moves, errands).without_route == {0}


def tight_fleet(seed):
    """Return moves, errands, and the plan from before robot 0 got its urgent errand."""
    site = load_site(generate(9250).scenario['site'])
    moves, at = TimedMoves(site, RobotConfig()), lambda name: site.node_names.index(f'f0{name}')
    errands = {robot: errand(*map(at, nodes.split())) for robot, nodes in enumerate(
        ['x0y1', 'x2y1 x1y2 x2y2', 'x2y2 x1y2', 'x0y4', 'x0y2 x0y4', 'x0y0'])}
    before = planned(moves, errands, seed)
    errands[0] = errand(at('x0y1'), at('x3y2'), weight=8.0)
    return moves, errands, before


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(3))
def test_on_a_tight_site_an_urgent_robot_overtakes_routes_that_the_solver_made(seed, monkeypatch):
    moves, errands, before = tight_fleet(seed)

    def arrival_s():
        made = planned(moves, errands, seed, rounds=30, after=before)
        assert not made.without_route
        assert drive(moves, made, {robot: one.node for robot, one in errands.items()}, Random(0))
        return next(at_s for move, at_s in Schedule(moves, made.steps).timed_route(0)
                    if move.end == errands[0].stops[-1].node)
    with_restarts_s = arrival_s()
    monkeypatch.setattr('robot_swarm_orch.routing.schedule.planner._TIGHT_ROBOTS_MAX', 0)
    assert with_restarts_s < 0.6 * arrival_s()


@pytest.mark.parametrize('name, is_adopted', [('n5', True), ('bay', False)])
def test_a_restart_leaves_no_robot_in_an_escape_route(name, is_adopted):
    moves, at = with_escape_route(name)
    fleet = Fleet(OpenMoves(moves), [errand(at('n2'), at('n4')), errand(at('n3'))], Floor())
    search = _Improvement(fleet, Plan().steps, Random(0), [0, 0])
    search._restart(lambda: False)
    assert route_of(search, moves, 1) == ['bay'] * is_adopted


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', range(3))
def test_a_restart_keeps_the_moves_that_are_about_to_be_granted(seed):
    moves, errands, before = tight_fleet(seed)
    fleet = Fleet(OpenMoves(moves), list(errands.values()), Floor())
    search = _Improvement(fleet, before.steps, Random(seed), [0] * len(errands))
    steps, until_s = search.steps, search.steps[0, DEPART] + 1.0
    due = steps[steps[:, DEPART] < until_s, :DEPART].astype(int).tolist()
    search.commit(until_s)
    search._restart(lambda: True)
    assert search.steps is not steps and not search.without_route
    for robot, number in due:
        assert Schedule(moves, search.steps).is_next(robot, moves.all[number])
    assert drive(moves, search, {robot: one.node for robot, one in errands.items()}, Random(0))


def hall(robots_max):
    """Return the moves of a ring with parking places, which leads through a hall with bays."""
    ring = [(0, 0), (4, 0), (8, 0), (12, 0), (12, 8), (8, 8), (4, 8), (0, 8)]
    site = load_site({
        'nodes': {**{f'n{i}': list(xy) for i, xy in enumerate(ring)},
                  **{f'bay{i}': [x, y + (3 if y else -3)] for i, (x, y) in enumerate(ring)}},
        'edges': [*([f'n{i}', f'n{(i + 1) % 8}'] for i in range(8)),
                  *([f'n{i}', f'bay{i}'] for i in range(8))],
        'areas': {'hall': {'robots_max': robots_max,
                           'nodes': [f'{kind}{i}' for kind in ('n', 'bay') for i in (1, 2, 3)]}}})
    return TimedMoves(site, RobotConfig()), site.node_names.index


@pytest.mark.parametrize('robots_max, leaving', [(2, 1), (3, 0)])
def test_an_idle_robot_leaves_an_area_only_if_another_needs_its_room(robots_max, leaving):
    moves, at = hall(robots_max)
    errands = {0: errand(at('bay7'), at('bay2')), 1: errand(at('bay1')),
               2: errand(at('bay3'))}
    schedule = planned(moves, errands)
    assert not schedule.without_route
    visited = drive(moves, schedule, {robot: one.node for robot, one in errands.items()},
                    Random(0))
    assert sum(bool(visited[robot]) for robot in (1, 2)) == leaving


@pytest.mark.tier('commit')
@pytest.mark.parametrize('robots_max', [1, 2, 3])
def test_an_area_is_never_overfull_in_the_plan_nor_in_any_order_of_arrivals(robots_max):
    moves, at = hall(robots_max)
    inside = moves.site.areas[0].nodes
    for seed in range(8):
        rng = Random(seed)
        errands = {robot: errand(at(f'bay{robot}'), at(f'bay{rng.randint(1, 3)}'),
                                 at(f'bay{robot}'), pace=rng.choice((1.0, 2.0)))
                   for robot in (0, 4, 5, 6, 7)}
        schedule = planned(moves, errands, seed, rounds=30)
        assert not schedule.without_route, seed
        holds = [(robot, since_s, until_s)
                 for robot, node, since_s, until_s in schedule.holds.tolist() if node in inside]
        assert max(len({robot for robot, since_s, until_s in holds
                        if since_s <= at_s + 1e-6 < until_s})
                   for _, at_s, _ in holds) <= robots_max, seed
        drive(moves, schedule, {robot: one.node for robot, one in errands.items()}, rng)


@pytest.mark.parametrize('changes, why_not', [
    ({}, ''),
    ({'edges': [[f'n{i}', f'n{(i + 1) % 4}', 'oneway'] for i in range(4)],
      'nodes': {'n0': [0, 0], 'n1': [5, 0], 'n2': [5, 5], 'n3': [0, 5]}},
     'most lanes are one-way'),
    ({'nodes': {f'n{i}': [3 * i, 0] for i in range(LANES_MAX // 2 + 2)},
      'edges': [[f'n{i}', f'n{i + 1}'] for i in range(LANES_MAX // 2 + 1)]},
     'the site has 25,002 directed lanes, more than 25,000')])
def test_only_small_sites_with_two_way_lanes_get_a_schedule(changes, why_not):
    site = load_site({**CORRIDOR, **changes})
    assert (suits(site), why_unsuited(site)) == (not why_not, why_not)


@pytest.mark.parametrize('count, expected', [(6, True), (20, True), (21, False)])
def test_a_one_way_loop_with_dead_ends_gets_a_schedule_only_if_it_is_short(count, expected):
    nodes = {f'{name}{i}': [radius * cos(tau * i / count), radius * sin(tau * i / count)]
             for name, radius in (('n', 20), ('end', 25)) for i in range(count)}
    edges = [edge for i in range(count)
             for edge in ([f'n{i}', f'n{(i + 1) % count}', 'oneway'], [f'n{i}', f'end{i}'])]
    assert suits(load_site({**CORRIDOR, 'nodes': nodes, 'edges': edges})) == expected


def drive(moves, made, at, rng):
    """
    Make all steps, each time that of a random robot whose turn it is; return the nodes visited.

    This checks by the site alone that no step meets another robot or overfills an area.
    """
    at, visited = dict(at), {robot: [] for robot in at}
    site, schedule = moves.site, Schedule(moves, made.steps)
    while any(map(schedule.route, at)):
        able = []
        for robot, route in zip(at, map(schedule.route, at)):
            if not route or not schedule.is_next(robot, route[0]):
                continue
            path, others = route[0].path, {at[other] for other in at if other != robot}
            locked = {node for lane in pairwise(path) for node in site.lock_set(*lane)}
            assert path[0] == at[robot]
            if others.isdisjoint(locked) and all(
                    area.nodes.isdisjoint(locked) or len(area.nodes & others) < area.robots_max
                    for area in site.areas if area.robots_max):
                able.append(robot)
        assert able, f'deadlock at {at}'
        robot = rng.choice(able)
        at[robot] = schedule.pop(robot).end
        visited[robot].append(at[robot])
    return visited


def random_fleet(seed):
    """Return the moves of a generated site, and errands of robots with different paces."""
    scenario, rng = generate(seed).scenario, Random(seed)
    site = load_site(scenario['site'])
    moves = TimedMoves(site, RobotConfig())
    nodes = [node for node in site.points if node not in site.guards]
    crowded = {node for area in site.areas if area.robots_max
               for node in sorted(area.nodes)[area.robots_max:]}
    starts = rng.sample(sorted(set(nodes) - crowded), min(len(scenario['robots']), 6))
    return moves, {robot: errand(node, *rng.sample(nodes, rng.randint(0, 2)),
                                 pace=rng.choice((1.0, 1.0, 3.0)))
                   for robot, node in enumerate(starts)}


@pytest.mark.tier('commit')
def test_routes_never_overlap_and_reach_their_stops_in_any_order_of_arrivals():
    complete = 0
    for seed in range(48):
        moves, errands = random_fleet(seed)
        schedule = planned(moves, errands, seed)
        holds = schedule.holds.tolist()
        for (robot, node, since_s, until_s), other in combinations(holds, 2):
            assert (robot == other[0] or node != other[1]
                    or min(until_s, other[3]) - max(since_s, other[2]) < 1e-6), seed
        lost = schedule.without_route
        visited = drive(moves, schedule, {robot: one.node for robot, one in errands.items()},
                        Random(seed))
        for robot in errands.keys() - lost:
            nodes = iter(visited[robot])
            assert all(stop.node in nodes for stop in errands[robot].stops), seed
        complete += not lost
    assert complete >= 36


@pytest.mark.tier('commit')
def test_improving_never_makes_the_weighted_sum_of_arrivals_worse():
    for seed in range(16):
        moves, errands = random_fleet(seed)
        fleet = Fleet(OpenMoves(moves), list(errands.values()), Floor())
        schedule, before = Plan(), (inf, inf)
        for count in range(10):
            schedule = planned(moves, errands, count, rounds=1, after=schedule, attempts=1)
            lost = schedule.without_route
            now = len(lost), fleet.costs_s(schedule.steps).sum()
            assert now[0] <= before[0] and (lost or now <= (before[0], before[1] + 1e-6)), seed
            before = now


@pytest.mark.tier('commit')
def test_without_traffic_the_search_finds_the_cheapest_of_all_short_routes():
    for seed in range(16):
        moves, errands = random_fleet(seed)
        one = errands[0].with_stops((Stop(errands[1].node),))
        fleet = Fleet(OpenMoves(moves), [one], Floor())
        routes, cheapest_s = [[]], inf
        for _ in range(7):
            routes = [[*route, move] for route in routes
                      for move in moves.out_of[route[-1].end if route else one.node]]
            cheapest_s = min([cheapest_s, *(cost_s(moves, route) for route in routes
                                            if route[-1].end == errands[1].node)])
        found = fleet.alone(0)
        found_s = cost_s(moves, Schedule(moves, found).route(0))
        assert fleet.costs_s(found)[0] == pytest.approx(one.pace * found_s, abs=0.01)
        assert fleet.retimed(found) == pytest.approx(found)
        assert found_s <= cheapest_s + 0.01


def cost_s(moves, route):
    """Return the cost of a route from rest, without the kernel."""
    turns_s = moves.turn_s(0.0, route[0], False) + sum(
        moves.turn_s(before.last_yaw_rad, move, True) for before, move in pairwise(route))
    return (1.0 + moves.arrays.penalty_share) * (turns_s + route[-1].drive_s) + sum(
        move.drive_s + move.penalty_s for move in route[:-1])


@pytest.mark.tier('commit')
def test_a_plan_depends_neither_on_cached_tables_nor_on_numba(monkeypatch):
    cases = [(OpenMoves(moves), Snapshot(errands))
             for moves, errands in map(random_fleet, range(8))]
    plans = [plan(*case) for case in cases]
    for name, value in list(vars(kernel).items()):
        if hasattr(value, 'py_func'):
            assert name[0] == '_' or len(value.signatures) == 1, 'warm_up misses a compilation'
            monkeypatch.setattr(kernel, name, value.py_func)
    assert all(np.array_equal(plan(*case).steps, made.steps) for case, made in zip(cases, plans))


@pytest.mark.tier('commit')
@pytest.mark.parametrize('budget', [0, 1, 3, 9])
def test_a_plan_can_be_driven_however_early_the_time_runs_out(budget):
    for seed in range(8):
        moves, errands = random_fleet(seed)
        left = iter(range(budget, 0, -1))
        made = plan(OpenMoves(moves), Snapshot(errands), partial(next, left, False))
        visited = drive(moves, made, {robot: one.node for robot, one in errands.items()},
                        Random(seed))
        assert all(errands[robot].last_stop in (None, *visited[robot])
                   for robot in errands.keys() - made.without_route), seed
