# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The nodes that a robot keeps, releases and requests, which determine where it may drive.

Here geometry (`edge/track/track_geometry.py`) meets the rules of movement authority
(`authority.py`).
"""

from typing import FrozenSet, List, NamedTuple, Optional, Sequence

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.doorways import shut_ahead
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.reservation.moving_block import MovingBlock
from robot_swarm_orch.edge.reservation.roadmap_position import RoadmapPosition
from robot_swarm_orch.edge.track.track_geometry import Base, Track, until_return
from robot_swarm_orch.types import Nodes, Odometry

_SLOW_MPS = 0.4
"""A faster robot cannot come to rest just beyond the point where it releases a node [m/s]."""


class PassingRequest(NamedTuple):
    """All nodes that a robot needs to pass an obstacle, and that part of its route."""

    nodes: Nodes
    route: Nodes


def _with_whole_cabin(track: Track, held: FrozenSet[int], ahead: List[int]) -> List[int]:
    """
    Return a horizon with the other levels of a reserved lift cabin in which it ends.

    The lane into a cabin locks all levels, but only the way out requests them. Without them, a
    robot that is told to stop in the cabin could not enter it.
    """
    guards = track.roadmap.site.guards
    if not ahead or ahead[-1] not in guards or ahead[-1] not in held:
        return ahead
    *before, end = ahead
    return [*before, *sorted(guards[end].cabin - {end}), end]


class ReservedNodes:
    """Keeps one robot's book in step with where it is and where it goes."""

    def __init__(self, config: RobotConfig, book: AuthorityBook, where: RoadmapPosition,
                 following: MovingBlock, clock: LeaseClock, guide: Optional[DriverLimits]):
        """Work with the parts of a robot; guide: of a motion driver that is not our own."""
        self._config, self._book, self._where = config, book, where
        self._following, self._clock, self._guide = following, clock, guide
        self._settled: Optional[tuple] = None  # `_keep` changes nothing while this is the same
        self._ahead: List[int] = []  # the horizon that it was given
        self._passing: Optional[PassingRequest] = None
        self._beside: Nodes = ()

    @property
    def passing_nodes(self) -> Nodes:
        """Return the reserved and requested nodes that are only for passing."""
        return self._beside and tuple(
            node for node in self._beside if node in self._book.held or node in self._book.wanted)

    @property
    def passing_ahead(self) -> int:
        """Return how many of the first requested nodes a pass needs."""
        if self._passing is None:
            return 0
        return max((count for count, node in enumerate(self._book.wanted, 1)
                    if node in self._passing.nodes and node not in self._beside), default=0)

    def hold_beside(self, track: Track, locked: Sequence[int], passing: PassingRequest) -> None:
        """Keep the nodes of a robot that has left its lanes, which lock some; request the next."""
        book, self._passing, self._settled = self._book, passing, None
        needed = [node for node in locked if node in book.held and node in passing.nodes]
        ahead = self._following.to_want(track, until_return(
            [node for node in track.horizon(len(passing.route) + self._config.horizon)
             if node not in locked], book.held, passing.nodes))
        in_order = self._with_passing([*needed, *ahead])
        book.drop(left=set(book.held).difference(in_order),
                  stoppable=book.heir_of.keys() - (in_order if book.is_willing else ()))
        book.order(in_order)
        book.want([*ahead, *self._beside])

    def _with_passing(self, on_route: List[int]) -> List[int]:
        """Return some nodes of the route, and then the others that a pass needs."""
        passing = self._passing
        self._beside = () if passing is None else tuple(
            node for node in dict.fromkeys(passing.nodes) if node not in on_route
            and (node in self._book.held or node not in passing.route[1:]))
        return [*on_route, *self._beside]

    def hold(self, now_s: float, track: Track, seen: Odometry, body: Odometry, asked_mps: float,
             instead: Optional[Sequence[int]], looks_ahead: bool = False,
             passing: Optional[PassingRequest] = None) -> Base:
        """
        Give back what is not needed, ask for what comes next; return where the robot may go.

        seen, body, asked_mps: as in `RoadmapPosition.sense`. instead: the nodes to ask for, None
        for those that come next on the track. looks_ahead: whether others plan by these nodes.
        """
        book, where, x, y = self._book, self._where, seen.pose.x_m, seen.pose.y_m
        zone, held = where.zone(), frozenset(book.held)
        speed = max(abs(seen.motion.speed_mps), asked_mps)
        self._passing = passing
        if where.is_inside:
            needed = (track.needed(x, y, where.committed) if zone is None
                      else where.zone_floor.needed(track, held, (seen.pose, body.pose), speed))
            start = track.nodes[0]
            if start in held and start not in needed and track.is_near_fork(x, y):
                needed = [start, *needed]
            if speed < _SLOW_MPS and where.committed and zone is None:
                needed = [*(node for node in track.just_left(x, y)
                            if node in held and node not in needed), *needed]
            given = (track, track.nodes, needed, instead, book.is_willing, tuple(book.heir_of),
                     tuple(book.vows.followed), looks_ahead, passing)
            if self._settled != (given, book.held, book.wanted):
                awaited, config = len(book.heir_of), self._config
                count = max(config.horizon, looks_ahead * config.forecast_horizon)
                if passing is not None and passing.route[-1] in track.nodes:
                    count = max(count, track.nodes.index(passing.route[-1]))
                self._ahead = self._following.to_want(track, until_return(
                    track.horizon(count), book.held, needed)
                    if instead is None else list(instead))
                keeps_all = self._keep(track, seen, speed, held, needed, self._ahead)
                self._settled = (given, book.held, book.wanted) if (
                    keeps_all and self._guide is None and len(book.heir_of) == awaited) else None
                held = frozenset(book.held)
            if book.vows.followed and passing is None:
                self._following.vow(track, seen, self._ahead)
        else:
            self._beside, self._settled = (), None
            book.want(() if zone is not None else track.missing(book.held, x, y))
        if zone is not None:
            return where.zone_floor.base(track, held, seen, bool(book.wanted))
        if track.roadmap.site.devices:
            is_led = now_s < self._clock.until_s
            held -= shut_ahead(track, held, self._clock.open_nodes if is_led else frozenset(),
                               body.pose, speed)
        return self._following.base(now_s, track, held, seen)

    def _keep(self, track: Track, seen: Odometry, speed_mps: float, held: FrozenSet[int],
              needed: List[int], ahead: List[int]) -> bool:
        """Keep what is needed or lies ahead, and let go of the rest; return whether none was."""
        book, where = self._book, self._where
        in_order = self._with_passing([*self._following.kept(track), *needed,
                                       *_with_whole_cabin(track, held, ahead)])
        keep = set(in_order)
        if self._guide is not None:
            keep |= track.roadmap.locked_on(self._guide.committed, seen.pose.x_m, seen.pose.y_m)
        left = held - keep
        if left and (where.zone() is not None
                     or where.would_be_inside(track, held - left, seen, speed_mps)):
            book.drop(left=left)  # who strayed keeps what others would come too near by
        if book.heir_of:
            book.drop(stoppable=book.heir_of.keys() - (keep if book.is_willing else needed))
        book.order(in_order)
        book.want([*ahead, *self._beside])
        return not left
