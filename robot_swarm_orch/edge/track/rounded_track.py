# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A track with rounded corners, used where the lock sets of both edges are reserved.

Between the begin of a curve and its end the body is on neither edge. So there the curve says how
far the robot is, which nodes it touches and whether it is inside; the node of the corner counts as
passed at the end. Who has stood in a curve for a moment leaves it: that robot strayed beside one
of the two edges, and goes on by that. So it gets to the node, if the way behind that is barred.
"""

from math import cos, inf, nan, sin
from typing import FrozenSet, Iterable, List, Optional, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m, stoppable_speed_mps, wrap_rad
from robot_swarm_orch.edge.track.corners import Corner, corners_of, LOOKS_M
from robot_swarm_orch.edge.track.roadmap import Roadmap, Spot
from robot_swarm_orch.edge.track.track_geometry import Base, straight_section, Track
from robot_swarm_orch.routing.corner_curves import BRAKE_SHARE
from robot_swarm_orch.types import Nodes, Pose

# No robot begins a curve that is faster than this above the speed for it [m/s].
_BEGINS_MPS = 0.05
# Who stands in a curve for so long leaves it [s].
_STANDS_S = 1.0
# A robot that faces along a curve within this angle has come by it [rad].
_ALONG_RAD = 1.0
_IN_LINE_M = 0.001

_ON_CURVE_M = 0.02
"""The gaps that robots keep in a curve allow for this much deviation from it."""


class RoundBase(Base):
    """A run whose first bend is driven round; its straight part reaches on to the next one."""

    __slots__ = ('corner', 'lead_m', '_bent_lead', '_asked', '_told')

    def __init__(self, run: Base, corner: Corner, number: int):
        """Go on from a run that was to end at the corner after its edge `number`."""
        super().__init__(run.node, run.edges[number + 1:], run.next_edge, run.slack_m)
        self.edges = run.edges
        self.corner: Corner = corner
        self.lead_m = straight_section(run.edges[:number])[1]
        # The corner takes the way to it for a straight line, which gentle bends leave.
        self._bent_lead = run.edges[:number] if any(
            abs(corner.before.left_m(edge.x_m, edge.y_m)) > _IN_LINE_M
            for edge in run.edges[:number]) else ()
        self.straight_m += self.lead_m + corner.before.length_m - corner.shorter_m
        self._asked = (nan, nan)  # the last point: most are asked about several times in a row

    def spot(self, x_m: float, y_m: float) -> Spot:
        """Return where a point is beside the way, which counts from the corner's first edge."""
        if self._asked != (x_m, y_m):
            self._asked = (x_m, y_m)
            if self.lead_m > 0.0:
                edge = self.edges[0]
                self._told = Spot(edge.along_m(x_m, y_m) - self.lead_m, edge.left_m(x_m, y_m),
                                  edge.yaw_rad, 0.0)
            else:
                self._told = self.corner.spot(x_m, y_m)
        return self._told

    def to_stop_m(self, x_m: float, y_m: float) -> float:
        """Return the way left until the robot must stop [m]."""
        return self.straight_m - self.lead_m - self.spot(x_m, y_m).way_m

    def limit_mps(self, x_m: float, y_m: float, config: RobotConfig) -> float:
        """
        Return the highest speed from which a base whose computer dies rests inside what it holds.

        Before the curve it would go straight on, to the node of the corner at most.
        """
        way_m, corner = self.spot(x_m, y_m).way_m, self.corner
        limit = min(corner.speed_mps(way_m), stoppable_speed_mps(
            self.straight_m - self.lead_m - way_m + self.slack_m, config.react_s,
            BRAKE_SHARE * config.brake_mps2))
        if way_m < corner.start_m:
            limit = min(limit, stoppable_speed_mps(
                corner.before.length_m - way_m + self.slack_m, config.react_s, config.brake_mps2))
        return limit

    def turns_soon(self, pose: Pose) -> bool:
        """Return whether the curve is so near that `room_m` knows the way to it."""
        return self.spot(pose.x_m, pose.y_m).way_m > self.corner.start_m - LOOKS_M

    def room_m(self, pose: Pose, x_m: np.ndarray, y_m: np.ndarray, gap_m: float) -> float:
        """
        Return how far to go until one of some points, given from here, is nearer than a gap.

        A robot that is beside its curve may get back onto it, or stay beside it.
        """
        spot, x_m, y_m = self.spot(pose.x_m, pose.y_m), x_m + pose.x_m, y_m + pose.y_m
        room_m = self._room_on_curve_m(spot.way_m, x_m, y_m, gap_m)
        if abs(spot.left_m) <= _ON_CURVE_M:
            return room_m
        return min(room_m, self._room_on_curve_m(
            spot.way_m, x_m + spot.left_m * sin(spot.yaw_rad),
            y_m - spot.left_m * cos(spot.yaw_rad), gap_m))

    def _room_on_curve_m(self, way_m: float, x_m: np.ndarray, y_m: np.ndarray,
                         gap_m: float) -> float:
        if not self._bent_lead:
            return self.corner.room_m(way_m, x_m, y_m, gap_m)
        here_m = way_m + self.lead_m  # from the start of each edge in turn
        for edge in self._bent_lead:
            x, y = x_m - edge.x_m, y_m - edge.y_m
            along, left = x * edge.ux + y * edge.uy, y * edge.ux - x * edge.uy
            hit = (np.abs(left) < gap_m) & (along > max(here_m, 0.0))
            meets_m = float((along[hit] - np.sqrt(gap_m ** 2 - left[hit] ** 2)).min(initial=inf))
            if meets_m <= edge.length_m:
                return meets_m - here_m
            here_m -= edge.length_m
        return self.corner.room_m(0.0, x_m, y_m, gap_m) - way_m


class RoundTrack(Track):
    """Where a robot is that drives round corners."""

    __slots__ = ('_corners', '_corner', '_speed_mps', '_stands_s', '_way_back')

    def __init__(self, roadmap: Roadmap, config: RobotConfig, nodes: Iterable[int]):
        """Start as any track, in no corner."""
        super().__init__(roadmap, config, nodes)
        self._corners = corners_of(roadmap, config)
        self._speed_mps = self._stands_s = 0.0
        self._corner: Optional[Corner] = None  # the one that the robot drives round, or will next
        self._way_back: Optional[Tuple[int, int]] = None

    def configure(self, config: RobotConfig) -> None:
        """Use settings with another braking rate, and the speeds in curves that it allows."""
        self.config, self._corners = config, corners_of(self.roadmap, config)
        if self._corner is not None:
            self._corner = self._corners.at(*self._corner.nodes)

    def _found(self, x_m: float, y_m: float) -> Optional[Tuple[Corner, Spot]]:
        """Return the corner that a robot is in, and where; None before the curve begins."""
        corner = self._corner
        if corner is None or self.nodes[:3] != corner.nodes:
            return None
        spot = corner.spot(x_m, y_m)
        return (corner, spot) if spot.way_m > corner.start_m else None

    def is_in_curve(self, pose: Pose) -> bool:
        """Return whether the robot follows a curve, which a new track would not know of."""
        return self._found(pose.x_m, pose.y_m) is not None

    def pass_nodes(self, x_m: float, y_m: float, at_rest: bool, region_m: float = 0.0) -> bool:
        """Move `nodes[0]` on; past a corner where its curve ends, for who stands in the middle."""
        found = self._found(x_m, y_m)
        if found is None:
            return Track.pass_nodes(self, x_m, y_m, at_rest, region_m)
        corner, spot = found
        self._stands_s = self._stands_s + self.config.tick_s if at_rest else 0.0
        if self._stands_s < _STANDS_S and spot.way_m < corner.end_m:
            return False
        self._corner = None
        if spot.way_m < corner.end_m:
            self._way_back = corner.nodes[1], corner.nodes[0]
        if spot.way_m < corner.middle_m:
            return False
        self.nodes = self.nodes[1:]
        super().pass_nodes(x_m, y_m, at_rest, region_m)
        return True

    def left_behind_m(self, x_m: float, y_m: float, tolerance_m: float) -> float:
        """Return from where on the lanes ahead sweep all of the body: in a curve, its begin."""
        found = self._found(x_m, y_m)
        return super().left_behind_m(x_m, y_m, tolerance_m) if found is None else found[0].start_m

    def committed(self, x_m: float, y_m: float, speed_mps: float) -> int:
        """Return the index of the first node at which the robot can still stop."""
        self._speed_mps, found = speed_mps, self._found(x_m, y_m)
        if found is None:
            return Track.committed(self, x_m, y_m, speed_mps)
        corner, spot = found
        room = corner.before.length_m + corner.after.length_m - corner.shorter_m - spot.way_m
        return self._stops_at(2, room + self.slack_m, stop_distance_m(
            speed_mps, self.config.react_s, BRAKE_SHARE * self.config.brake_mps2))

    def touched(self, x_m: float, y_m: float) -> Nodes:
        """Return the nodes of the edge ahead that the body has not left yet."""
        found = self._found(x_m, y_m)
        return Track.touched(self, x_m, y_m) if found is None else found[0].touched

    def just_left(self, x_m: float, y_m: float) -> List[int]:
        """Add the node before a curve in which the robot stopped, until it is back on its lane."""
        nodes = Track.just_left(self, x_m, y_m)
        if (self._way_back is not None and self._way_back[1] not in nodes
                and self.is_marginal(x_m, y_m)):
            return [self._way_back[1], *nodes]
        return nodes

    def inside(self, held: FrozenSet[int], x_m: float, y_m: float, tolerance_m: float,
               speed_mps: float = inf) -> bool:
        """Return whether a body centred here is inside the nodes held."""
        if self._way_back is not None and self._way_back[0] not in held:
            self._way_back = None  # others may enter that lane from now on
        found = self._found(x_m, y_m)
        if found is None:
            return Track.inside(self, held, x_m, y_m, tolerance_m, speed_mps)
        corner, spot = found
        return abs(spot.left_m) <= tolerance_m and corner.needs <= held

    def stands_in_curve(self, held: Iterable[int], pose: Pose, tolerance_m: float) -> None:
        """Note by which lane a robot came that has come to rest in a curve, if it has."""
        corner = _corner_at(self.roadmap, self.config, held, pose, tolerance_m)
        if corner is not None and abs(wrap_rad(
                corner.spot(pose.x_m, pose.y_m).yaw_rad - pose.yaw_rad)) < _ALONG_RAD:
            self._way_back = corner.nodes[1], corner.nodes[0]

    def empty_lane(self, held: FrozenSet[int]) -> Optional[Tuple[int, int]]:
        """
        Return the way back from the corner in which the robot stopped, while it holds that corner.

        It held both ends of that lane when it entered it, and nobody can have entered since.
        """
        way_back = self._way_back
        return way_back if way_back is not None and way_back[0] in held else None

    def take_over(self, before: Track) -> None:
        """Keep what the robot's previous track knew of the way back."""
        if isinstance(before, RoundTrack):
            self._way_back = before._way_back

    def base(self, held: FrozenSet[int], x_m: float, y_m: float, leaving: Nodes = ()) -> Base:
        """Return the run under the nodes held, round its first bend if that is a corner."""
        run = Track.base(self, held, x_m, y_m, leaving)
        before, self._corner = self._corner, None
        if run.turn_edge is None or (
                number := straight_section(run.edges)[0] - 1) == len(run.edges) - 1:
            return run
        edge, after = run.edges[number:number + 2]
        corner = self._corners.at(edge.a, edge.b, after.b)
        narrow, lead = self.roadmap.site.narrow, run.edges[:number]
        if corner is None or narrow and any((one.a, one.b) in narrow for one in lead):
            return run
        around = RoundBase(run, corner, number)
        if corner is not before:
            way_m = around.spot(x_m, y_m).way_m
            if not (way_m <= corner.start_m
                    and self._speed_mps <= corner.speed_mps(way_m) + _BEGINS_MPS):
                return run
        self._corner = corner
        return around


def locate_round(roadmap: Roadmap, config: RobotConfig, held: Iterable[int], pose: Pose,
                 tolerance_m: float) -> Nodes:
    """Return the edge beside which a robot stands in a corner that it holds; () if in none."""
    corner = _corner_at(roadmap, config, held, pose, tolerance_m)
    if corner is None:
        return ()
    is_before = corner.spot(pose.x_m, pose.y_m).way_m < corner.middle_m
    return corner.nodes[:2] if is_before else corner.nodes[1:]


def _corner_at(roadmap: Roadmap, config: RobotConfig, held: Iterable[int], pose: Pose,
               tolerance_m: float) -> Optional[Corner]:
    """Return the held corner in whose curve a robot stands, by its heading if there are two."""
    owned, site, corners = frozenset(held), roadmap.site, corners_of(roadmap, config)
    best, chosen = -inf, None
    for a, b in sorted((a, b) for b in owned for a in roadmap.into(b)):
        for corner in (corners.at(a, b, c) for c in owned.intersection(site.successors[b])):
            if corner is None:
                continue
            spot = corner.spot(pose.x_m, pose.y_m)
            rank = -abs(wrap_rad(spot.yaw_rad - pose.yaw_rad))
            if (corner.start_m < spot.way_m < corner.end_m and abs(spot.left_m) <= tolerance_m
                    and corner.needs <= owned and rank > best):
                best, chosen = rank, corner
    return chosen
