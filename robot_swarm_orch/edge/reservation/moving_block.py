# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moving block: a robot advances into a node as far as the robot ahead has cleared it.

The log names an *heir* of a node that is being left (`coordinator/state/keeper.py`). Nobody else
can get that node, so towards all others the heir is as one who holds it. Its owner *vows* how far
it has got, from robot to robot (`clearance_guarantees.py`). The heir drives up to where it still
keeps the clearance to all that is left of the owner's street. No vow, no move; an old one allows
less.

An heir keeps the node that it came from until it inherits. If the owner does not get on, the heir
goes back there and declines, which sets the owner free to turn back, too.
"""

from math import inf
from typing import Dict, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.track.roadmap import Edge, Roadmap
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.types import Grant, Nodes, Odometry, Reason, Safety, Vow

_OFF_NODE_ERRORS = 2.0
"""So many error bounds from a node a robot is surely not at it."""

_DECLINES_S = 4.0
"""An heir that has not left its node declines after so long; the owner may have to turn [s]."""

_FURTHEST_CLEARANCES = 2.0
"""Nobody moves up by more than so many clearances: it may have to go all the way back."""

_HELD_UP = frozenset((Reason.AUTHORITY, Reason.SCAN, Reason.PEER, Reason.DETECTION))


def room_behind_m(roadmap: Roadmap, edge: Edge, vow: Vow) -> float:
    """Return how far along an edge a robot keeps clear of who leaves its end by a vow [m]."""
    site = roadmap.site
    if vow.along_m == inf:
        return edge.length_m
    if not (site.is_point(vow.to) and site.joins(vow.node, vow.to) and vow.along_m >= 0.0):
        return 0.0
    return edge.clear_of_m(roadmap.edge(vow.node, vow.to), vow.along_m,
                           site.room_m(edge.a, edge.b) + site.room_m(vow.node, vow.to))


class MovingBlock:
    """One robot between the one that it follows and the one that follows it."""

    def __init__(self, config: RobotConfig, book: AuthorityBook, peers: PeerTable, is_able: bool):
        """is_able: whether the robot can stop anywhere on a street, and is meant to follow."""
        self._config, self._book, self._peers, self._is_able = config, book, peers, is_able
        self._off_m = _OFF_NODE_ERRORS * config.position_error_m
        self._moved_s = -inf
        self._room_m: Dict[Tuple[int, int, int], float] = {}  # of one street, and its succession
        self._vowed: List[int] = []  # the nodes of which it has just vowed
        book.is_willing = is_able

    def disable(self) -> None:
        """Follow no robot closely from now on."""
        self._is_able = self._book.is_willing = False

    def is_inside(self, track: Track, held: FrozenSet[int], seen: Odometry) -> bool:
        """Return whether the body is between a node that is held and one whose heir it is."""
        ends = self._ends(track)
        return (ends is not None and ends[0] in held
                and self._is_on(track.roadmap.edge(*ends), seen))

    def place(self, roadmap: Roadmap, grant: Grant, seen: Odometry) -> Nodes:
        """Return the track of a robot that joins where it had moved up; () if it is elsewhere."""
        return next(((a, b) for a in filter(roadmap.site.is_point, grant.nodes)
                     for b, _ in grant.successions
                     if roadmap.site.is_point(b) and roadmap.site.may_move_up(a, b)
                     and self._is_on(roadmap.edge(a, b), seen)), ())

    def _is_on(self, edge: Edge, seen: Odometry) -> bool:
        """Return whether the body is on an edge, short of its end."""
        x, y, error_m = seen.pose.x_m, seen.pose.y_m, self._config.position_error_m
        return (abs(edge.left_m(x, y)) <= error_m - seen.pose_error_m
                and 0.0 <= edge.along_m(x, y) < edge.length_m - error_m)

    def _ends(self, track: Track) -> Optional[Tuple[int, int]]:
        """Return the track's first street, towards the end whose heir the robot is, or None."""
        heir_of, nodes = self._book.heir_of, track.nodes
        if heir_of and len(nodes) > 1:
            for a, b in (nodes[:2], nodes[1::-1]):
                if b in heir_of and track.roadmap.site.may_move_up(a, b):
                    return a, b
        return None

    def lead(self, now_s: float, body: Odometry, track: Track, committed: int,
             safety: Safety) -> None:
        """Decline when the robot ahead does not get on; lead the track back, if it moved up."""
        book, moves = self._book, abs(body.motion.speed_mps) >= STILL_MPS
        if not moves:
            self._room_m = {}  # by now a person may have moved the owner: it has to vow again
        if moves and not book.heir_of and committed and track.nodes[0] in book.held:
            book.is_willing = self._is_able
        if moves or not book.heir_of or safety.reason not in _HELD_UP:
            self._moved_s = now_s
            return
        has_moved_up = committed == 1 and track.nodes[1] in book.heir_of
        if now_s - self._moved_s >= (self._config.replan_after_s if has_moved_up else _DECLINES_S):
            book.is_willing = False
            if has_moved_up:
                track.nodes = track.nodes[1::-1]

    def kept(self, track: Track) -> Nodes:
        """Return the node that an heir may have to go back to."""
        ends = self._ends(track)
        return () if ends is None else ends[:1]

    def to_want(self, track: Track, ahead: List[int]) -> List[int]:
        """Return a horizon up to the first node that was left to an heir; none on the way back."""
        book = self._book
        if track.nodes[0] in book.heir_of:
            return []
        for node in book.vows.followed:
            if node in ahead and node not in book.held:
                ahead = ahead[:ahead.index(node)]
        return ahead

    def vow(self, track: Track, seen: Odometry, ahead: List[int]) -> None:
        """Vow how far the body, which is inside, has left nodes that it does not need `ahead`."""
        vows = self._book.vows
        for node in vows.followed if self._is_able else ():
            if node not in self._book.held:
                vows.vow(node, node, inf)
                self._vowed.append(node)
            elif node == track.nodes[0] and len(track.nodes) > 1 and node not in ahead:
                to = track.nodes[1]
                along_m = track.left_behind_m(seen.pose.x_m, seen.pose.y_m,
                                              self._config.position_error_m - seen.pose_error_m)
                if along_m > self._off_m and to in self._book.held and vows.may_leave(node, to):
                    vows.vow(node, to, along_m)
                    self._vowed.append(node)

    def take_vows(self) -> Tuple[Vow, ...]:
        """Return the vows of this tick; none is repeated by who cannot see that it still holds."""
        vowed, self._vowed = self._vowed, []
        return tuple(vow for vow in self._book.vows.told() if vow.node in vowed) if vowed else ()

    def base(self, now_s: float, track: Track, held: FrozenSet[int], seen: Odometry) -> Base:
        """Return the run under the nodes held: less what vows bind, and on by those of others."""
        book, x, y = self._book, seen.pose.x_m, seen.pose.y_m
        if not (book.heir_of or book.vows.bound):
            return track.base(held, x, y)
        here, usable = track.nodes[0], held.difference(book.vows.bound)
        leaves = len(track.nodes) > 1 and (
            book.vows.may_leave(*track.nodes[:2]) if here in held
            else self.is_inside(track, held, seen))
        base = track.base(usable, x, y, (here,) if leaves else ())
        edge = base.next_edge
        if (edge is not None and edge.b in book.heir_of and edge.a in usable and self._is_able
                and track.roadmap.site.may_move_up(edge.a, edge.b)):
            room_m = min(self._vowed_m(now_s, track.roadmap, edge), edge.length_m - self._off_m,
                         _FURTHEST_CLEARANCES * track.roadmap.site.clearance_m)
            if room_m > self._off_m:
                base.move_up(room_m)
        return base

    def _vowed_m(self, now_s: float, roadmap: Roadmap, edge: Edge) -> float:
        """Return the most room on a street that the owner of its end has vowed so far [m]."""
        key = (edge.a, edge.b, self._book.heir_of[edge.b])
        x_m, y_m = roadmap.points[edge.b]
        near = self._peers.near(x_m, y_m, 2.0 * roadmap.site.clearance_m, now_s)
        self._room_m = {key: max([self._room_m.get(key, 0.0), *(
            room_behind_m(roadmap, edge, vow) for peer in near for vow in peer.vows
            if vow.node == edge.b and self._book.is_meant(vow))])}
        return self._room_m[key]
