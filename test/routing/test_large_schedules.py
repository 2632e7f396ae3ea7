# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The planner's work stays bounded in a large fleet, and its plans stay free of conflicts."""

from itertools import pairwise
from math import inf
from random import Random

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.schedule import open_moves, planner
from robot_swarm_orch.routing.schedule.errands import Errand, Floor, SINCE, Snapshot, Stop
from robot_swarm_orch.routing.schedule.fleet import Fleet
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.reservations import keeping_out, rows_of, sorted_holds
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

SIDE, ROBOTS = 32, 80


@pytest.fixture(scope='module')
def moves():
    cells = {(x, y): f'n{x}_{y}' for x in range(SIDE) for y in range(SIDE)}
    return TimedMoves(load_site({
        'nodes': {name: [2 * x, 2 * y] for (x, y), name in cells.items()},
        'edges': [[name, cells[other]] for (x, y), name in cells.items()
                  for other in ((x + 1, y), (x, y + 1)) if other in cells]}), RobotConfig())


@pytest.fixture(scope='module', params=range(2))
def first(request, moves):
    """Return a snapshot with the steps of a first plan that had no time at all."""
    nodes = Random(request.param).sample(range(SIDE * SIDE), 2 * ROBOTS)
    snapshot = Snapshot({robot: Errand(nodes.pop(), stops=(Stop(nodes.pop()),))
                         for robot in range(ROBOTS)})
    return snapshot._replace(steps=planner.plan(OpenMoves(moves), snapshot, lambda: False).steps)


def fleet_of(moves, snapshot):
    return Fleet(OpenMoves(moves), list(snapshot.errands.values()), snapshot.floor)


def test_less_budget_gives_a_slightly_worse_plan_for_every_robot(moves, first):
    fleet = fleet_of(moves, first)
    better = planner.plan(OpenMoves(moves), first._replace(attempts=200))
    assert 1.0 < fleet.costs_s(first.steps).sum() / fleet.costs_s(better.steps).sum() < 1.1


def test_robots_that_share_their_goals_get_first_routes_too(moves, first):
    errands = {robot: one._replace(stops=first.errands[robot % 10].stops)
               for robot, one in first.errands.items()}
    made = planner.plan(OpenMoves(moves), Snapshot(errands), lambda: False)
    assert len(made.without_route) <= 0.08 * ROBOTS


def test_routes_are_free_of_conflicts_beyond_the_time_window_too(moves, first):
    made = planner.plan(OpenMoves(moves), first._replace(attempts=60))
    holds = fleet_of(moves, first).holds(made.steps)
    assert made.holds[:, SINCE].max() < 0.8 * holds[:, SINCE].max()
    for one, later in pairwise(sorted(holds.tolist(), key=lambda hold: hold[1:])):
        assert one[0] == later[0] or one[1] != later[1] or one[3] < later[2] + 1e-6


def test_moves_that_may_be_granted_meanwhile_are_kept(moves, first):
    def first_moves(steps):
        return [Schedule(moves, steps).route(robot)[0] for robot in range(ROBOTS)]
    free, kept = (planner.plan(OpenMoves(moves), first._replace(attempts=100, committed_s=until_s))
                  for until_s in (-inf, inf))
    assert kept.has_improved
    assert first_moves(kept.steps) == first_moves(first.steps) != first_moves(free.steps)


def test_a_search_does_not_depend_on_which_table_has_a_hold(moves, first):
    fleet, rng = fleet_of(moves, first), np.random.default_rng(1)
    holds = fleet.holds(first.steps)
    for robot in range(ROBOTS):
        is_other = np.arange(ROBOTS) != robot
        is_kept = is_other & (rng.random(ROBOTS) < 0.5)
        two = sorted_holds(moves, holds).traffic(moves, is_kept,
                                                 rows_of(holds, is_other & ~is_kept))
        one = keeping_out(moves, rows_of(holds, is_other))
        assert fleet.search(robot, two).steps.tolist() == fleet.search(robot, one).steps.tolist()


def test_a_closure_costs_new_tables_only_for_the_robots_that_meet_it(moves, first, monkeypatch):
    tables, searches, dijkstra = OpenMoves(moves), [], open_moves.dijkstra
    planner.plan(tables, first)
    monkeypatch.setattr(open_moves, 'dijkstra',
                        lambda graph, **more: searches.append(more) or dijkstra(graph, **more))
    closed = first.errands[0].last_stop
    made = planner.plan(tables, first._replace(floor=Floor(frozenset([closed]))))
    assert 0 < len(searches) <= ROBOTS / 10
    assert (set(made.cut_off), made.without_route) == ({0}, set())
    assert not Schedule(moves, made.steps).queue(closed)
