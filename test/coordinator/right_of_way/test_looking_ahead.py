# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that are told each other's ways keep out of each other's, and all arrive."""

from dataclasses import replace

from grid_fleet import Fleet, street
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.right_of_way.grant_filter import GrantFilter
from robot_swarm_orch.coordinator.right_of_way.planned_routes import PlannedRoutes
from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.pushing import Pusher
from robot_swarm_orch.coordinator.right_of_way.queues import Queues
from robot_swarm_orch.coordinator.right_of_way.reservation_request import Obstacle
from robot_swarm_orch.edge.routes import navigator, way_finder
from robot_swarm_orch.edge.routes.navigator import Navigator
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.look_ahead import LookAhead
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Blockage, FleetView, Odometry, Pose, STANDSTILL, Ways

LONG = 30
HALL = [cell for y in range(4) for cell in street(LONG, y)]


def hall(ways, **more):
    return Fleet(HALL, ways, against_cost_s=20, **more)


def node(fleet, x, y):
    return fleet.site.node_named(f'{x}_{y}')


def views_of(fleet):
    views = []
    fleet.listeners.append(lambda _, outputs: outputs.view and views.append(outputs.view))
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


@pytest.mark.parametrize('against_cost_s, horizon', [(0.1, 18), (0, 8)])
def test_the_horizon_is_long_only_where_robots_plan_around_each_other(against_cost_s, horizon):
    fleet = Fleet(HALL, [((0, 0), (LONG - 1, 0))], against_cost_s=against_cost_s)
    fleet.until(lambda: fleet.world.x[0] > 5.0)
    agent = fleet.robots['r0'].agent
    assert agent.track.nodes.index(agent.book.wanted[-1]) == horizon


def test_no_ways_are_told_where_streets_have_no_derived_directions():
    fleet = Fleet(street(5), [((0, 0), (4, 0))])
    views = views_of(fleet)
    fleet.arrive()
    assert {view.ways for view in views} == {Ways()}


def pushes(monkeypatch):
    """Return how often one of two robots that set out towards each other is told to make way."""
    told, push = [], Pusher.push
    monkeypatch.setattr(Pusher, 'push', lambda *words, **more: (
        push(*words, **more) and not told.append(words)))
    Fleet(HALL, [((0, 1), (LONG - 1, 1)), ((LONG - 1, 1), (0, 1))], against_cost_s=0.01).arrive()
    return len(told)


@pytest.mark.tier('commit')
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
    monkeypatch.setattr(PlannedRoutes, 'of', towards_it)
    return fleet


@pytest.mark.tier('rotation')
def test_a_robot_changes_its_mind_only_when_it_has_got_nearer_and_so_arrives(monkeypatch):
    fleet, way, left_s = haunted(monkeypatch), LookAhead.way, []

    def watched(self, table, outlook, first, after_s, known=()):
        if known:
            nodes = fleet.robots['r0'].agent.track.nodes
            left_s.append(table.to_go_s[fleet.planner.graph.arc(nodes[-len(known) - 1], known[0])])
        return way(self, table, outlook, first, after_s, known)
    monkeypatch.setattr(LookAhead, 'way', watched)
    fleet.until(lambda: fleet.errands.reached, 150.0)
    assert len(left_s) > 5
    assert all(before - after > 2.0 for before, after in zip(left_s, left_s[1:]))


@pytest.mark.tier('rotation')
def test_no_better_way_leads_over_streets_that_were_blocked_meanwhile(monkeypatch):
    fleet, sideways = haunted(monkeypatch), set()
    fleet.until(lambda: fleet.world.x[0] > 3.0)
    agent = fleet.robots['r0'].agent
    route = agent.track.nodes
    shut = {(a, b) for a in range(len(HALL)) for b in fleet.site.successors[a]
            if 22 <= HALL[a][0] == HALL[b][0] < 28} - set(zip(route, route[1:]))
    monkeypatch.setattr(PlannedRoutes, 'of', lambda *_, of=PlannedRoutes.of: (
        of(*_) if agent.way._blocked_edges else Ways((), bytes(1), (0.0,))))
    fleet.operate(Blockage((), tuple(sorted(shut)), True))
    fleet.until(lambda: agent.way._blocked_edges)
    fleet.until(lambda: sideways.update(zip(agent.track.nodes, agent.track.nodes[1:]))
                or fleet.errands.reached, 150.0)
    assert len(sideways) > LONG + 10 and not sideways & shut


@pytest.mark.tier('commit')
@pytest.mark.parametrize('thinks_again', [True, False])
def test_who_stands_in_a_queue_that_moves_takes_a_way_that_is_better(monkeypatch, thinks_again):
    fleet = Fleet(street(12) + street(12, 1), [((0, 0), (11, 0))], against_cost_s=0.01)
    others = []
    monkeypatch.setattr(PlannedRoutes, 'of', lambda *_: Ways(
        tuple(others), bytes((0, len(others))), (0.0, 0.0)))
    monkeypatch.setattr(Queues, 'to_tell', lambda self, now_s: [0])
    obstacle = GrantFilter.obstacle
    monkeypatch.setattr(GrantFilter, 'obstacle', lambda self, request, policy: (
        Obstacle(0, 'ring') if node(fleet, 1, 0) in request.next_unit
        else obstacle(self, request, policy)))
    monkeypatch.setattr(ProgressWatch, 'stalled', lambda *_, **__: [])  # the obstacle is made up
    if not thinks_again:
        monkeypatch.setattr(way_finder, '_STUCK_S', 1e9)
    fleet.run(5.0)
    others += [node(fleet, x, 0) for x in range(6, -1, -1)]
    fleet.run(10.0)
    assert (fleet.world.y[0] > 1.0) == thinks_again


def test_a_robot_avoids_one_that_it_would_meet_in_the_middle_of_a_long_lane():
    """They would pass each end of the lane 12 s apart."""
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [18, 0], 'c': [21, 0], 'd': [21, 3], 'e': [0, 3]},
        'edges': [list(pair) for pair in ('ab', 'bc', 'ae', 'ed', 'dc')], 'against_cost_s': 0.01})
    planner = Planner(site, RobotConfig())
    guide, body = Navigator('r0', planner), Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0)
    guide.hear(0.0, FleetView(1, 'c1', 1, site.hash, (), ('r0', 'r1'), (), (), 0, 0, 0,
                              ways=Ways((1, 0), bytes((0, 2)), (0.0, 0.0))))
    track = Track(roadmap_of(site), planner.robot, (0,))
    assert guide.route(0.0, body, track, 0, 0.0, 2, {}, ()) == (0, 4, 3, 2)


def test_a_better_way_adds_no_doorway():
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0], 'd': [3, 3], 'e': [0, 3], 'f': [6, 3]},
        'edges': [list(pair) for pair in ('ab', 'bc', 'ae', 'ed', 'df', 'fc')],
        'devices': {'gate': {'nodes': ['d']}}, 'against_cost_s': 0.01})
    planner = Planner(site, RobotConfig())
    guide, body = Navigator('r0', planner), Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0)
    guide.hear(0.0, FleetView(1, 'c1', 1, site.hash, (), ('r0', 'r1', 'r2'), (), (), 0, 0, 0,
                              ways=Ways((2, 1, 0) * 2, bytes((0, 3, 3)), (0.0, 0.0, 3.0))))
    track = Track(roadmap_of(site), planner.robot, (0,))
    track.nodes = guide.route(0.0, body, track, 0, 0.0, 2, {}, ())
    assert track.nodes == guide.revised_at_rest(0.0, body, track) == (0, 1, 2)
    assert 3 in planner.look_ahead.way(guide._table, guide._outlook(0.0),
                                       planner.ways_out(0, 0.0), 0.0), 'though it is quicker'


@pytest.mark.tier('commit')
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
