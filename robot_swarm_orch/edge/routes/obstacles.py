# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tracks the obstacles that a robot detects itself or that other robots report.

Who stands before something for long goes back to the node behind it, so that those can pass who
cross here, and goes round it from there. Who finds no way round waits, and looks by its laser
whether the way is clear again.
"""

from collections import deque
from typing import Callable, Collection, FrozenSet, Iterator, Mapping, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.robot_reasons import BLIND, SafetyDetail
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.track.roadmap import Edge, Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.obstacle_reports import OwnObstacles
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Odometry, Reason, Safety

_NOWHERE = (-1, -1)
_SEES = (Reason.SCAN, Reason.DETECTION)

_SURE_S = 1.5
"""Who stands before an obstacle for so long tells the others [s]."""

_NEAR_M = 0.6
"""Nobody may be this near to what a robot takes for an obstacle, beside a footprint [m]."""

_SOMETHING = 'something'
"""What a laser saw, which cannot name it."""


_TRAP_MAX = 30
"""A robot looks so many nodes back for a way out."""


class Obstacles:
    """What one robot knows to lie in the way."""

    def __init__(self, robot: str, config: RobotConfig, peers: PeerTable, notes: OwnObstacles):
        """Know of nothing; `notes` is what this robot and others have seen on the floor."""
        self.edges: FrozenSet[Tuple[int, int]] = frozenset()
        """Ways that are barred, each in both directions."""
        self.people: Mapping[int, float] = {}
        """Node -> what driving into it costs, since people are there [s]."""
        self._robot, self._config, self._peers, self._notes = robot, config, peers, notes
        self._before, self._before_s = _NOWHERE, 0.0  # the way that something bars, and since when
        self.behind: Tuple[int, ...] = ()
        """What the robot has to be given so that it can turn back."""
        self._at, self._left = -1, _NOWHERE  # the last node passed; the way that it turns back on
        self._known: Tuple[object, Optional[Site]] = (None, None)

    def look_out(self, now_s: float, body: Odometry, track: Track, safety: Safety) -> None:
        """Note what lies on the way to the next node, or that it is gone; take in the others'."""
        nodes, site, self.behind = track.nodes, track.roadmap.site, ()
        way = (nodes[0], nodes[1]) if len(nodes) > 1 else _NOWHERE
        bars = (safety.reason in _SEES and way != _NOWHERE and site.is_street(*way)
                and abs(body.motion.speed_mps) < STILL_MPS
                and SafetyDetail.read(safety.detail).code not in BLIND)
        if not bars or way != self._before:
            self._before, self._before_s = way if bars else _NOWHERE, now_s
        elif now_s - self._before_s >= _SURE_S and not self._is_a_robot(now_s, body, track):
            what = SafetyDetail.read(safety.detail).args.get('what', _SOMETHING)
            self._notes.note(now_s, way[1], what, way[0])
        if nodes[0] != self._at:
            if self._left != (nodes[0], self._at):
                self.see_clear(now_s, (self._at, nodes[0]))
            self._at, self._left = nodes[0], _NOWHERE
        self._take_in(now_s, site)

    def _take_in(self, now_s: float, site: Site) -> None:
        """Take in what is known; who saw it may go by another version of the site."""
        blocked = self._notes.board.blocked(now_s)
        if self._known[0] is blocked and self._known[1] is site:
            return
        self._known, self.edges = (blocked, site), self._notes.board.barred(now_s, site)
        self.people = self._notes.board.people(now_s, site)

    def _is_a_robot(self, now_s: float, body: Odometry, track: Track) -> bool:
        """Return whether what bars the way may be a neighbour."""
        edge, ahead_m = track.roadmap.edge(*track.nodes[:2]), self._config.footprint_radius_m
        x_m, y_m = body.pose.x_m + ahead_m * edge.ux, body.pose.y_m + ahead_m * edge.uy
        return bool(self._peers.near(x_m, y_m, ahead_m + _NEAR_M, now_s, self._robot))

    def turn_back(self, now_s: float, body: Odometry, track: Track, committed: int,
                  held: Collection[int]) -> bool:
        """
        Lead the track back to the node behind, if something has barred the way for long.

        Returns whether the robot has to be given the way back first; until then it keeps its
        track, and wants what is `behind`.
        """
        way = track.nodes[:2]
        gives_up = way == self._left or (
            way == self._before and now_s - self._before_s >= self._config.replan_after_s)
        if not gives_up or committed != 1 or way not in self.edges:
            return False
        if not track.roadmap.site.driving_of(self._robot).speed_mps(way[1], way[0]):
            return False  # it may not turn here, and cannot reverse
        self._left = way
        back = track.roadmap.edge(way[1], way[0])
        self.behind = tuple(node for node in back.touched(
            back.along_m(body.pose.x_m, body.pose.y_m)) if node not in held)
        if not self.behind:
            track.nodes, self._at = way[::-1], way[1]
        return bool(self.behind)

    def step_out(self, roadmap: Roadmap, node: int, leads_on: Callable[[int], bool]) -> int:
        """
        Return the next node on the way back to where a way leads on, -1 if there is none near.

        What bars a one-way street makes a trap of it: out of that robots drive against it.
        """
        found, queue = {node: -1}, deque([node])
        while queue and len(found) <= _TRAP_MAX:
            here = queue.popleft()
            for before in roadmap.into(here):
                if before in found or (before, here) in self.edges:
                    continue
                found[before] = before if here == node else found[here]
                if leads_on(before):
                    return found[before]
                queue.append(before)
        return -1

    def to_look_at(self, now_s: float, node: int) -> Iterator[Tuple[int, int]]:
        """Yield the barred ways out of a node on which a laser may see what is there."""
        for (start, end), (what, _, _) in list(self._notes.board.blocked(now_s).items()):
            if what == _SOMETHING and node in (start, end) and not self.edges.isdisjoint(
                    ((start, end), (end, start))):
                yield (start, end) if node == start else (end, start)

    def see(self, now_s: float, edge: Edge, room_m: float) -> None:
        """
        Take in how far the laser sees the way clear from the start of an edge [m].

        A robot that stands there is no obstacle: two that waited for each other would see one for
        ever, each in the other.
        """
        radius_m = self._config.footprint_radius_m
        needed_m = edge.length_m + self._config.scan_margin_m
        for peer in self._peers.near(edge.x_m, edge.y_m, edge.length_m + 2.0 * radius_m, now_s,
                                     self._robot):
            gap_m, x_m, y_m = radius_m + peer.footprint_radius_m, peer.pose.x_m, peer.pose.y_m
            if edge.along_m(x_m, y_m) > 0.0 and abs(edge.left_m(x_m, y_m)) < gap_m:
                needed_m = min(needed_m, edge.along_m(x_m, y_m) - gap_m - _NEAR_M)
        if room_m > needed_m:
            self.see_clear(now_s, (edge.a, edge.b))
        else:
            self._notes.note(now_s, edge.b, _SOMETHING, edge.a)

    def see_clear(self, now_s: float, way: Tuple[int, int]) -> None:
        """Tell that a way is clear, if it was barred."""
        for start, node in (way, way[::-1]):
            if (start, node) in self._notes.board.blocked(now_s):
                self._notes.note(now_s, node, '', start)
