# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The solver and the guarantee, checked on all small roadmaps against brute force."""

import inspect
import random
import re
import sys
from types import ModuleType
from unittest.mock import patch

import pytest
from robot_swarm_orch.routing import (
    deadlock_solver, joint_plan, progress_guarantee, puzzle_solver, sidings, trips)
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.site import load_site
from small_graphs import one_way_graphs, Reference, restricted_site, site_of, two_way_graphs

pytestmark = pytest.mark.tier('commit')


def finish(work):
    """Run a search to its end, and return its result."""
    try:
        while True:
            next(work)
    except StopIteration as end:
        return end.value


def plain_cases(counts, graphs=two_way_graphs):
    """Yield (site, robots) of all graphs with so many nodes, with every fleet that fits."""
    for count in counts:
        for arcs in graphs(count):
            site = site_of(count, arcs)
            for robots in range(2, count):
                yield site, ('r',) * robots


def restricted_cases(seeds):
    for seed in seeds:
        site = restricted_site(seed)
        for robots in ('rr', 'rrr', 'rrrr') + ('rs', 'sr', 'rrs', 'srs') * bool(site.only):
            yield site, tuple(robots)


def check_guarantee(cases):
    """Assert that wherever the guarantee holds, any robot can get anywhere; return how often."""
    held = 0
    for site, robots in cases:
        if progress_guarantee.check_progress(site, len(robots)).holds:
            reference = Reference(site, robots)
            wanted = set(reference.nodes) - reference.barred[0]
            assert all(goals == wanted for goals in reference.reachable().values()), (
                site.successors, robots)
            held += 1
    return held


def check_solver(cases, most=None):
    """Assert that the solver finds a plan exactly if there is one; return how many it found."""
    rng, found = random.Random(1), 0
    for site, robots in cases:
        reference, graph = Reference(site, robots), MoveGraph(site)
        questions = [(nodes, goal, goal in goals) for nodes, goals in reference.reachable().items()
                     for goal in reference.nodes if goal != nodes[0]]
        if most is not None and len(questions) > most:
            questions = rng.sample(questions, most)
        for nodes, goal, is_possible in questions:
            positions = dict(enumerate(nodes))
            answers = both_plans(graph, deadlock_solver.Problem(
                positions, 0, goal, dict(enumerate(reference.barred))))
            for moves in dict.fromkeys(answers):
                assert (moves is not None) == is_possible, (site.successors, nodes, goal)
                if moves is not None:
                    plan = joint_plan.JointPlan(graph, trips.trips_of(graph, positions, moves))
                    assert execute(reference, plan, list(nodes), rng)[0] == goal
            if is_possible:
                assert time_s(answers[0]) <= time_s(answers[1]) + 1e-9
                found += 1
    return found


def both_plans(graph, problem):
    """Return the solver's plan, and the one that it would find on a large site."""
    plan = finish(deadlock_solver.solve(graph, problem))
    with patch.object(puzzle_solver, 'STATES_MAX', 0):
        return plan, finish(deadlock_solver.solve(graph, problem))


def time_s(moves):
    return sum(move.time_s for move in moves)


def execute(reference, plan, nodes, rng):
    """Let the robots of a plan drive in a random order, as it allows; return where they end."""
    while plan.robots:
        for robot in list(plan.robots):
            assert plan.update(robot, (nodes[robot],), nodes[robot])
        steps = []
        for robot in plan.robots:
            route = plan.route(robot)
            path = route[:route.index(plan.next_stop(robot, route[:1])) + 1]
            locks = {node for lane in zip(path, path[1:])
                     for node in reference.site.lock_set(*lane)} - {nodes[robot]}
            if all(plan.allows(robot, node) for node in locks):
                assert reference.may_drive(nodes, robot, path), 'a move is allowed too early'
                steps.append((robot, path[-1]))
        if plan.robots:
            assert steps, 'the plan is stuck'
            robot, node = rng.choice(steps)
            nodes[robot] = node
    return nodes


def test_all_graphs_are_enumerated():
    """The counts are sequences A001349 and A035512 of the OEIS."""
    assert [len(two_way_graphs(count)) for count in range(1, 7)] == [1, 1, 2, 6, 21, 112]
    assert [len(one_way_graphs(count)) + len(two_way_graphs(count)) for count in (3, 4)] == [5, 83]


def test_the_guarantee_is_true_on_all_two_way_roadmaps_of_up_to_six_nodes():
    assert check_guarantee(plain_cases(range(3, 7))) > 300


def test_the_guarantee_is_true_on_all_one_way_roadmaps_of_up_to_four_nodes():
    assert check_guarantee(plain_cases((3, 4), one_way_graphs)) > 50


def test_the_guarantee_is_true_with_close_lanes_areas_robot_types_and_doors():
    assert check_guarantee(restricted_cases(range(100))) > 80


def test_the_solver_answers_every_question_on_all_roadmaps_of_up_to_five_nodes():
    assert check_solver(plain_cases(range(3, 6))) > 5000


def test_the_solver_answers_on_one_way_roadmaps():
    assert check_solver(plain_cases((3, 4), one_way_graphs), most=12) > 1500


@pytest.mark.tier('rotation')
def test_the_solver_answers_with_close_lanes_areas_robot_types_and_doors():
    assert check_solver(restricted_cases(range(40)), most=8) > 600


@pytest.mark.tier('rotation')
def test_the_guarantee_is_true_on_larger_roadmaps():
    assert check_guarantee(plain_cases((5,), one_way_graphs))
    assert check_guarantee(restricted_cases(range(100, 1000)))


@pytest.mark.tier('rotation')
def test_the_solver_answers_every_question_on_all_two_way_roadmaps_of_six_nodes():
    assert check_solver(plain_cases((6,)))


def test_plans_on_a_small_crowded_site_are_a_tenth_shorter_than_those_found_first():
    site, rng = load_site(generate(21903).scenario['site']), random.Random(1)
    graph, charger = MoveGraph(site, 2.0), site.places['charger_1'].node
    plans = [both_plans(graph, deadlock_solver.Problem(
        dict(enumerate(rng.sample(site.standing_nodes, 9))), 0, charger)) for _ in range(20)]
    quickest_s, first_s = (sum(map(time_s, some)) for some in zip(*plans))
    assert quickest_s < 0.9 * first_s


def plain_guarantee():
    check_guarantee(plain_cases(range(3, 7)))


def restricted_guarantee():
    check_guarantee(restricted_cases(range(1000)))


def restricted_solver():
    check_solver(restricted_cases(range(200)), most=20)


MUTANTS = {
    'a dead end needs one free node less': (
        progress_guarantee, 'len(lane) + (not dead_ends)', 'len(lane) + 1 - 2 * bool(dead_ends)',
        plain_guarantee),
    'no node to step aside between two junctions': (
        progress_guarantee, 'len(lane) + (not dead_ends)', 'len(lane)', plain_guarantee),
    'one free node is enough where loops meet': (
        progress_guarantee, '1 + has_branches', '1', plain_guarantee),
    'lanes lock nothing beside them': (
        progress_guarantee, 'if beside:', 'if False:', restricted_guarantee),
    'areas do not count': (
        progress_guarantee, 'area.robots_max < min(', 'False and 0 < min(', restricted_guarantee),
    'no spare siding': (
        progress_guarantee, 'len(sidings) > robots', 'len(sidings) >= robots', plain_guarantee),
    'the core need not drain': (
        sidings, 'and self._drains_into_each(sidings)', '', restricted_guarantee),
    'the solver has only its shortcuts': (
        deadlock_solver, ', self._single_moves)', ')', restricted_solver),
    'the solver ignores areas': (
        deadlock_solver, 'self._room(occupancy, area) <= 0 for area', 'False for area',
        restricted_solver),
    'the solver ignores robot types': (
        deadlock_solver, 'self._barred[kind].isdisjoint(move.path)', 'True', restricted_solver),
    'trips are merged across others': (
        trips, 'comes_earlier or between.isdisjoint(', 'True or (', restricted_solver),
    'trips do not wait for areas': (
        trips, 'for area in graph.areas_at(node)', 'for area in ()', restricted_solver),
    'trips do not wait for their turn': (
        joint_plan, 'and queue[0] is runs[0] ', '', restricted_solver),
}


@pytest.mark.parametrize('name', MUTANTS)
def test_a_planted_bug_is_caught(name, monkeypatch):
    module, right, wrong, check = MUTANTS[name]
    source = inspect.getsource(module)
    assert source.count(right) == 1
    mutant = ModuleType('mutant')
    monkeypatch.setitem(sys.modules, 'mutant', mutant)
    exec(source.replace(right, wrong), mutant.__dict__)
    for user in (deadlock_solver, progress_guarantee, trips, joint_plan):
        for attribute, value in list(vars(user).items()):
            if inspect.isfunction(value) or inspect.isclass(value):
                if value.__module__ == module.__name__:
                    monkeypatch.setattr(user, attribute, getattr(mutant, attribute))
    with pytest.raises((AssertionError, KeyError)):
        check()


@pytest.mark.parametrize('robots, warns', [(3, False), (4, True), (5, True)])
def test_a_nearly_full_site_with_chargers_gets_a_warning(robots, warns):
    ring = {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [4, 2], 'e': [2, 2], 'f': [0, 2]}
    site = load_site({'nodes': ring, 'edges': [list(pair) for pair in zip('abcdef', 'bcdefa')],
                      'places': {'plug': ['charger', 'c']}})
    verdict = progress_guarantee.check_progress(site, robots)
    assert verdict.holds and ('use fewer robots' in verdict.reason) == warns


def test_parking_places_where_the_advice_says_make_the_guarantee_hold():
    """The lane from c to d locks x, so places beyond it would not help."""
    drawing = {'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [12, 0], 'e': [16, 0],
                         'x': [10, 1.5]},
               'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'e'], ['c', 'x']]}
    verdict = progress_guarantee.check_progress(load_site(drawing), 2)
    assert not verdict.holds
    count, node = re.match(r'add (\d) parking .* from (\w+)', verdict.advice[0]).groups()
    for number in range(int(count)):
        drawing['nodes'][f'p{number}'] = [drawing['nodes'][node][0], (-4, 4)[number]]
        drawing['edges'].append([node, f'p{number}'])
    assert progress_guarantee.check_progress(load_site(drawing), 2).holds


@pytest.mark.parametrize('seed, points, robots', [(9097, 11, 7), (9079, 14, 8), (9103, 18, 12)])
def test_a_site_is_crowded_by_the_nodes_where_robots_can_wait(seed, points, robots):
    site = load_site(generate(seed).scenario['site'])  # the last two have a lift of two nodes
    assert len(site.points) == points and progress_guarantee.is_crowded(site, robots)
    assert not progress_guarantee.is_crowded(site, robots - 1)
    assert 'so full' in progress_guarantee.check_progress(site, robots).reason
