# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that are told each other's ways keep out of each other's, and all arrive."""

from dataclasses import replace

from grid_fleet import Fleet, street
import pytest
from robot_swarm_orch.coordinator.right_of_way.advice import Advisor
from robot_swarm_orch.coordinator.right_of_way.ways import WayBook
from robot_swarm_orch.edge.routes import navigator
from robot_swarm_orch.edge.routes.navigator import Navigator
from robot_swarm_orch.types import Ways

LONG = 30
HALL = [cell for y in range(4) for cell in street(LONG, y)]


def hall(ways, **more):
    return Fleet(HALL, ways, against_cost_s=20, **more)


def node(fleet, x, y):
    return fleet.site.node_named(f'{x}_{y}')


def views_of(fleet):
    views = []
    fleet.overhear = lambda _, outputs: outputs.view and views.append(outputs.view)
    return views


def test_the_leader_tells_where_each_robot_goes_next_and_who_stays():
    fleet = Fleet(HALL, [((0, 0), (LONG - 1, 0)), ((5, 3),)], against_cost_s=0.1)
    views = views_of(fleet)
    fleet.until(lambda: views and fleet.world.x[0] > 10.0)
    del views[:]
    fleet.until(lambda: views)
    (nodes, counts, starts_s), passed = views[0].ways, int(fleet.world.x[0] / 1.75)
    first = fleet.site.xy[nodes[0]][0] / 1.75
    assert counts[0] >= 9 and first in (passed - 1, passed)
    assert nodes[:counts[0]] == tuple(node(fleet, int(first) + x, 0) for x in range(counts[0]))
    assert starts_s[0] == pytest.approx((1.75 * first - fleet.world.x[0]) / 1.5, abs=0.3)
    assert nodes[counts[0]:] == (node(fleet, 5, 3),) * 2


def test_no_ways_are_told_where_streets_have_no_derived_directions():
    fleet = Fleet(street(5), [((0, 0), (4, 0))])
    views = views_of(fleet)
    fleet.arrive()
    assert {view.ways for view in views} == {Ways()}


def pushes(monkeypatch):
    """Return how often one of two robots that set out towards each other is told to make way."""
    told, tell = [], Advisor._tell
    monkeypatch.setattr(Advisor, '_tell', lambda *words: told.append(words) or tell(*words))
    Fleet(HALL, [((0, 1), (LONG - 1, 1)), ((LONG - 1, 1), (0, 1))], against_cost_s=0.01).arrive()
    return len(told)


def test_robots_that_would_meet_head_on_pass_each_other_without_being_pushed(monkeypatch):
    assert pushes(monkeypatch) == 0
    monkeypatch.setattr(Navigator, 'revised', lambda self, now_s, body, track, given: track.nodes)
    assert pushes(monkeypatch) > 0


def haunted(monkeypatch):
    """Return a fleet of one robot, which is told that its whole way is about to come at it."""
    fleet = hall([((0, 1), (LONG - 1, 2))])

    def towards_it(self, numbers):
        ahead = fleet.robots['r0'].agent.track
        ahead = () if ahead is None else ahead.nodes[2:12][::-1]
        return Ways(ahead * 3, bytes((0, *[len(ahead)] * 3)), (0.0,) * 4)
    monkeypatch.setattr(WayBook, 'of', towards_it)
    return fleet


def test_a_robot_arrives_though_it_hears_of_somebody_on_whichever_way_it_takes(monkeypatch):
    fleet, routes = haunted(monkeypatch), set()
    fleet.until(lambda: routes.add(getattr(fleet.robots['r0'].outputs, 'route', ())[-12:])
                or fleet.errands.reached, 150.0)
    assert len(routes) > 15, 'it did change its mind'


def test_what_a_robot_holds_stays_part_of_its_way(monkeypatch):
    fleet, revised, changes = haunted(monkeypatch), Navigator.revised, []

    def watched(self, now_s, body, track, given):
        held, nodes = fleet.robots['r0'].agent.book.held, revised(self, now_s, body, track, given)
        changes.append(nodes != track.nodes)
        assert nodes[:given + 1] == track.nodes[:given + 1]
        assert set(held) & set(track.nodes[:4]) <= set(nodes[:given + 1])
        return nodes
    monkeypatch.setattr(Navigator, 'revised', watched)
    fleet.until(lambda: sum(changes) >= 3)


@pytest.mark.parametrize('age_s, looks', [(1.0, True), (navigator._WAYS_LAST_S + 0.1, False)])
def test_old_ways_do_not_pass_for_empty_streets(age_s, looks):
    fleet = hall([((5, 1),)])
    views = views_of(fleet)
    fleet.run(3.0)
    agent, here = fleet.robots['r0'].agent, node(fleet, 5, 1)
    goal = next(after for after in fleet.site.successors[here]
                if (here, after) in fleet.site.against)
    fresh = Navigator('r0', fleet.planner)
    fresh.hear(0.0, replace(views[-1], street_loads=b''))
    route = fresh.route(age_s, fleet.world.odometry(0), agent.track, 0, 0.0, goal, {}, ())
    assert (route == (here, goal)) == looks
