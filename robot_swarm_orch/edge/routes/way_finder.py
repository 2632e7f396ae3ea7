# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which way one robot wants to go: to its goal, round what is blocked and whom it has waited for.

It changes what the robot wants, never what it may do. Routes come from `navigator.py`, the
leader's word to make way from `advice.py`.
"""

from math import inf, pi
from random import Random
from typing import Container, Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.routes.advice import Advice
from robot_swarm_orch.edge.routes.detours import BLOCKED_COST_S, Detours
from robot_swarm_orch.edge.routes.navigator import Navigator
from robot_swarm_orch.edge.routes.obstacles import Obstacles
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard, OwnObstacles
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.routing.route_search import OBSTRUCTED_S
from robot_swarm_orch.types import FleetView, Odometry, Reason, Safety

# What driving into a node costs while somebody stands in it [s].
_HELD_COST_S = 20.0
# A robot that found no way to its goal looks again after this long [s].
_NO_WAY_RETRY_S = 1.0
# In a knot of robots some queue always moves: who has stood for so long looks ahead anew [s].
_STUCK_S = 8.0
# Who stands for one of these for long looks for another way.
_IN_THE_WAY = frozenset((Reason.AUTHORITY, Reason.SCAN, Reason.PEER, Reason.DETECTION))


class WayFinder:
    """Leads the track of one robot."""

    def __init__(self, robot: str, config: RobotConfig, planner: Planner, peers: PeerTable,
                 rng: Random, notes: Optional[OwnObstacles] = None):
        """
        Know of nothing that is blocked; `rng` spreads the patience of robots that wait.

        notes: what this robot and others have seen on the floor; None: nothing.
        """
        self.advice = Advice()
        self.obstacles = Obstacles(robot, config, peers, notes
                                   or OwnObstacles(robot, ObstacleBoard()))
        self.no_way = False
        self.looks_ahead = False   # whether it drives its own route around those of others
        self.closed = frozenset()  # lanes that it cannot drive as it is loaded
        self.is_back = False       # whether its back leads
        self._robot, self._config = robot, config
        self._navigator, self._peers, self._rng = Navigator(robot, planner), peers, rng
        self._blocked = self._blocked_edges = self._obstructed = frozenset()
        self._is_outdated = False  # obstructions have changed since the way was found
        self._is_closing = False  # more may be blocked than at the last tick
        self._told_edges = ()
        self._stuck_s = inf  # from when on it has waited for too long
        self._passed = -1  # the node at which it last thought of a better way
        self._planned_around = None  # what was in the way when the way was found
        self._avoided = frozenset()  # the lanes with obstacles at that time
        self._waiting_since_s = self._look_again_s = None
        self._patience_s = config.replan_after_s

    def hear(self, view: FleetView, now_s: float = -inf) -> None:
        """Take in what the leader says is blocked; with a time also where others drive."""
        edges = view.closed_edges
        self._is_closing |= not (self._blocked.issuperset(view.blocked)
                                 and self._told_edges == edges)
        self._blocked = frozenset(view.blocked)
        obstructed = frozenset(view.obstructed)
        self._is_outdated |= obstructed != self._obstructed
        self._obstructed = obstructed
        self._navigator.hear(now_s, view)
        self._told_edges = edges
        self._note_edges()

    def set_bound(self, is_bound: bool) -> None:
        """Note whether a vehicle has an order; plan anew when one ends before an obstacle."""
        obstacles = self.obstacles
        if obstacles.is_bound and not is_bound and obstacles.stopped_on is not None:
            self._is_outdated, self.no_way = True, False
        obstacles.is_bound = is_bound

    def be_patient(self) -> None:
        """Begin anew to count how long the robot waits: its queue moves."""
        self._waiting_since_s = None

    def change_planner(self, planner: Planner) -> None:
        """Plan on another version of the site."""
        self._navigator = Navigator(self._robot, planner)
        self.closed = frozenset(lane for lane in self.closed if planner.site.is_edge(*lane))
        self._note_edges()

    def _note_edges(self) -> None:
        """Keep those blocked edges that the site has: the leader's may be another version."""
        is_edge = self._navigator.planner.site.is_edge
        self._blocked_edges = frozenset(edge for edge in self._told_edges if is_edge(*edge))

    def lead(self, now_s: float, body: Odometry, track: Track, committed: int, standing_at: int,
             held, goal: int, safety: Safety, awaited: Container[int] = ()) -> None:
        """
        Lead the track to the goal, from the first node at which the robot can still stop.

        committed: index of that node. standing_at: the node that it stands at, -1 if none. held:
        the nodes that it holds. goal: a node, -1 for none. safety: the limiter's last word.
        awaited: the nodes whose heir it is.
        """
        if not self._obstructed.isdisjoint(held):
            self._obstructed = self._obstructed.difference(held)  # it is not in its own way
        self.obstacles.look_out(now_s, body, track, safety)
        if self._is_closing and self.is_blocked(track.nodes[committed:]):
            self.advice.forget()  # or it would keep the closed nodes that it can still give back
        self._is_closing = False
        is_advised = self.advice.lead(now_s, track, committed, standing_at, held)
        self.looks_ahead = self._navigator.looks_ahead and not is_advised
        if is_advised:
            self.no_way = self.no_way and track.nodes[-1] != goal
            return
        if self.obstacles.edges and self.obstacles.turn_back(
                now_s, body, track, committed, held,
                lambda watches: self._detours(goal).turning_back_pays(body, track, watches)):
            return
        if goal < 0:
            track.nodes = track.nodes[:committed + 1]
            self._waiting_since_s = None
            self._navigator.rest()
            return
        if (self.no_way and now_s < self._look_again_s
                and self._in_the_way() == self._planned_around):
            return
        waited = self._has_waited(now_s, standing_at, safety)
        if not (waited or self._is_outdated) and self._leads_there(track.nodes[committed:], goal):
            if track.nodes[0] != self._passed and body.motion.speed_mps >= STILL_MPS:
                self._revise(now_s, body, track, committed, held, awaited)
            elif self._is_stuck(now_s, standing_at, safety) and len(held) == 1 and not awaited:
                self._tell_navigator(goal, standing_at, body.pose.yaw_rad)
                track.nodes = self._navigator.revised_at_rest(now_s, body, track)
            return
        costs = self._blocked_costs(goal)
        if waited:
            for other, cost_s in self._held_by_others(now_s, body, track, held, safety).items():
                costs[other] = max(cost_s, costs.get(other, 0.0))
        node, yaw_rad = self.set_out(body, track, committed)
        if self.is_back and node in track.roadmap.site.driving_of(self._robot).either_way:
            yaw_rad += pi  # what it costs to drive on depends on where the front points
        detours = self._detours(goal)
        way_out = detours.way_out(track.roadmap, node)
        route = () if way_out >= 0 else self._navigator.route(
            now_s, body, track, committed, yaw_rad, goal, costs, detours.lane_costs(node, yaw_rad))
        self.no_way, self._is_outdated = not route, False
        self._planned_around, self._avoided = self._in_the_way(), self.obstacles.edges
        if way_out >= 0 and standing_at >= 0:
            route = node, way_out
        track.nodes = (track.nodes[:committed] + tuple(route) if route
                       else track.nodes[:committed + 1])
        self._waiting_since_s, self._look_again_s = None, now_s + _NO_WAY_RETRY_S

    def is_blocked(self, ahead):
        """Return whether a route enters a node or a lane that is closed."""
        return not (self._blocked.isdisjoint(ahead[1:])
                    and self._blocked_edges.isdisjoint(zip(ahead, ahead[1:])))

    def _revise(self, now_s, body, track, committed, held, awaited):
        """Think of a better way behind what the robot has been given."""
        nodes, given = track.nodes, committed
        while given + 1 < len(nodes) and (nodes[given + 1] in held or nodes[given + 1] in awaited):
            given += 1
        self._tell_navigator(nodes[-1], *self.set_out(body, track, given))
        self._passed, track.nodes = nodes[0], self._navigator.revised(now_s, body, track, given)

    def _tell_navigator(self, goal, node, yaw_rad):
        """Let no better way lead through what has come into the way since the route was found."""
        if self._in_the_way() != self._planned_around:
            self._planned_around = self._in_the_way()
            if self._navigator.looks_ahead:
                self._navigator.avoid(self._blocked_costs(goal),
                                      self._detours(goal).lane_costs(node, yaw_rad))

    def _is_stuck(self, now_s, standing_at, safety):
        """Return, now and then, that the robot has long waited at one node, whatever its queue."""
        if standing_at < 0 or safety.reason != Reason.AUTHORITY:
            self._stuck_s = inf
        elif now_s < self._stuck_s:
            self._stuck_s = min(self._stuck_s, now_s + _STUCK_S)
        else:
            self._stuck_s = inf
            return True
        return False

    def _detours(self, goal):
        """Return the routes to a goal, with all that is in the way now."""
        return Detours(self._navigator.planner, self.obstacles, goal, self._blocked_costs(goal),
                       self._blocked_edges | self.closed)

    def cost_s(self, node: int, yaw_rad: float, goal: int) -> float:
        """Return the travel time from a node and heading [s], inf if there is no way."""
        return self._detours(goal).cost_s(node, yaw_rad)

    @staticmethod
    def set_out(body: Odometry, track: Track, committed: int):
        """Return the node and the heading [rad] with which a new way begins."""
        nodes = track.nodes
        return nodes[committed], (
            track.roadmap.edge(nodes[committed - 1], nodes[committed]).yaw_rad if committed
            else body.pose.yaw_rad)

    def _leads_there(self, ahead, goal):
        """Return whether the way ahead still is the one to the goal."""
        return ahead[-1] == goal and (
            self._in_the_way() == self._planned_around
            or self._avoided <= self.obstacles.edges
            and self._blocked_costs(goal).keys().isdisjoint(ahead[1:])
            and self._blocked_edges.union(self.closed, self.obstacles.delays).isdisjoint(
                zip(ahead, ahead[1:])))

    def _in_the_way(self):
        """Return all that a way goes round."""
        obstacles = self.obstacles
        return (self._blocked, self._blocked_edges, obstacles.delays, obstacles.closed,
                obstacles.people, self.closed)

    def _blocked_costs(self, goal):
        """Return the cost of driving into blocked nodes [s]; the goal may be one."""
        costs = {**self.obstacles.people, **dict.fromkeys(self._blocked, BLOCKED_COST_S),
                 **dict.fromkeys(self._obstructed, OBSTRUCTED_S)}
        costs.pop(goal, None)
        return costs

    def _has_waited(self, now_s, standing_at, safety):
        """Return whether the robot has stood on its way for so long that it looks for another."""
        if standing_at < 0 or safety.reason not in _IN_THE_WAY:
            self._waiting_since_s = None
            return False
        if self._waiting_since_s is None:
            spread = 1.0 + 0.5 * self._rng.random()
            self._waiting_since_s = now_s
            self._patience_s = self._config.replan_after_s * spread
        return now_s - self._waiting_since_s >= self._patience_s

    def _held_by_others(self, now_s, body, track, held, safety):
        """Return the cost of nodes that standing neighbours hold, or where an obstacle is."""
        pose, is_point = body.pose, track.roadmap.site.is_point
        near = self._peers.near(
            pose.x_m, pose.y_m, self._config.peer_radius_m, now_s, self._robot)
        costs = {node: _HELD_COST_S for peer in near
                 if abs(peer.motion.speed_mps) < STILL_MPS for node in peer.held
                 if is_point(node) and node not in held}
        if safety.reason in (Reason.SCAN, Reason.DETECTION) and len(track.nodes) > 1:
            costs[track.nodes[1]] = _HELD_COST_S
        return dict(sorted(costs.items()))
