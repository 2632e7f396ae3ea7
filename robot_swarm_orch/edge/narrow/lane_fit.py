# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moves the lanes ahead of a robot to where its scan shows room for them.

The localizer's error makes a lane seem to run into the door frame. The robot therefore follows
the lane shifted: sideways by the walls along it, and lengthwise so that it stops in line with the
next lane, and clear of the wall ahead. Each fit stands on one scan, so a jump of the pose is
undone at once. The shift stays within the tracking error that the reservation allows anyway.
"""

from cmath import phase, rect
from itertools import pairwise
from math import copysign, inf, pi, sqrt
from typing import List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.edge.narrow.openings import Opening, opening_in, Section
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import straight_section, Track
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules
from robot_swarm_orch.site.vehicles.outlines import Outline

LOOK_M = 1.5
"""The walls up to this far ahead of the robot's front decide where it drives [m]."""

_GAP_RANGE_M = (0.12, 0.2)  # it keeps the gap that the map shows, within these limits
_NEXT_LANE_M = (0.1, 1.5)   # the part of the next lane that it lines up with
_CROSSES = 0.3              # the least sine of a bend at which stopping elsewhere helps with that
_MAP_ERROR_M = 0.08         # a wall may be this much nearer than on the map
_TURN_GAP_M = 0.07
_SLACK_SHARE = 0.8          # of the allowed overshoot; the rest is room to brake


class LaneFit(NamedTuple):
    """
    Where a robot drives: its lanes plus `shift`, as x + iy in the map frame.

    gap_m: to the nearest wall beside it there. room_m: from its front to where it does not fit,
    or inf. free_m, needed_m: the width that is free there, and the least that it needs.
    ends_at_wall: it is about to stop at the end of a narrow lane, where a wall may be near.
    """

    shift: complex = 0j
    gap_m: float = inf
    room_m: float = inf
    free_m: float = inf
    needed_m: float = 0.0
    ends_at_wall: bool = False


class Robot(NamedTuple):
    """is_back: its back leads. reach_m: its longest shift. pose_error_m: the localizer's."""

    outline: Outline
    rules: DrivingRules
    is_back: bool
    reach_m: float
    pose_error_m: float


class LaneFitter:
    """Fits the track of one robot to one scan. Points are x + iy in the map frame."""

    def __init__(self, track: Track, points: np.ndarray, robot: Robot):
        """Measure the body as it drives along a lane."""
        self._track, self._site, self._points = track, track.roadmap.site, points
        self._robot, self._reach_m = robot, max(0.0, robot.reach_m)
        self._lead_rad, outline = pi * robot.is_back, robot.outline
        front_m, left_m, back_m, right_m = (
            outline.reach_m(self._lead_rad + 0.5 * pi * side) for side in range(4))
        self._body = Section(front_m, back_m if outline.polygon else 0.5 * back_m, left_m, right_m)

    def fit(self, here: complex) -> LaneFit:
        """Return the fit for a robot at a point."""
        straight, after = self._lanes()
        if not straight:
            return LaneFit()
        edge, body = straight[0], self._body
        to_end_m = sum(one.length_m for one in straight) - edge.along_m(here.real, here.imag)
        # A wall beyond the end is not one beside the lane.
        span_m = -body.back_m, min(body.front_m + LOOK_M, to_end_m + 0.5 * body.front_m)
        opening = opening_in(self._beside(straight, here), body, span_m, self._reach_m)
        left_m, on_m = self._offset_m(edge, opening), 0.0
        ends = len(straight) == 1 and to_end_m < LOOK_M
        if ends:
            left_m, on_m = self._at_end(edge, after, opening, left_m)
            off_m = max(abs(left_m), abs(edge.left_m(here.real, here.imag)))
            most_m = sqrt(max(0.0, self._reach_m ** 2 - off_m ** 2))
            on_m = min(max(on_m, -most_m), most_m, _SLACK_SHARE * self._track.slack_m)
        return LaneFit(complex(on_m, left_m) * _way(edge), opening.gap_m(left_m),
                       opening.blocked_m - body.front_m, opening.free_m, body.needed_m,
                       ends and (edge.a, edge.b) in self._site.narrow)

    def _lanes(self) -> Tuple[List[Edge], Optional[Edge]]:
        """Return the next lanes up to a bend, as far as they matter, and the lane after that."""
        edges: List[Edge] = []
        for a, b in pairwise(self._track.nodes):
            if not self._site.is_street(a, b) or sum(
                    one.length_m for one in edges[1:]) > self._body.front_m + LOOK_M:
                break
            edges.append(self._track.roadmap.edge(a, b))
        count = straight_section(tuple(edges))[0]
        return edges[:count], edges[count] if count < len(edges) else None

    def _beside(self, straight: List[Edge], here: complex) -> np.ndarray:
        """Return the points along lanes that bend gently at most, as `opening_in` takes them."""
        start_m = -straight[0].along_m(here.real, here.imag)
        result = _seen_from(straight[0], self._points) + start_m
        for before, edge in pairwise(straight):
            start_m += before.length_m
            local = _seen_from(edge, self._points)
            result = np.where(local.real >= 0.0, local + start_m, result)
        return np.asarray(result)

    def _offset_m(self, edge: Edge, opening: Opening) -> float:
        """Return the least offset that keeps the gap to the walls of a lane."""
        width_m = self._site.narrow.get((edge.a, edge.b), inf)
        on_map_m = 0.5 * (width_m - self._body.left_m - self._body.right_m)
        gap_m = min(max(on_map_m, _GAP_RANGE_M[0]), _GAP_RANGE_M[1])
        return self._within_reach(opening.offset_m(gap_m))

    def _within_reach(self, shift_m: float) -> float:
        return copysign(min(abs(shift_m), self._reach_m), shift_m)

    def _at_end(self, edge: Edge, after: Optional[Edge], opening: Opening,
                left_m: float) -> Tuple[float, float]:
        """Return the shift to the left and onwards with which to stop at the end of a lane."""
        way, end = _way(edge), complex(*self._track.roadmap.points[edge.b])
        wall = self._site.wall_gaps.get(edge.b) if self._track.nodes[-1] == edge.b else None
        on_m, ahead_gap_m = 0.0, _GAP_RANGE_M[0]
        if wall is not None:
            toward = rect(1.0, wall.toward_rad) / way  # in the frame of the lane
            spare_m = self._spare_m(end + 1j * left_m * way, edge, toward, wall.gap_m)
            if spare_m > 2.0 * self._reach_m:  # the wall of the map is not there
                spare_m = 0.0
            if toward.real > 0.5:
                on_m, ahead_gap_m = spare_m / toward.real, min(ahead_gap_m, wall.gap_m)
            elif abs(toward.imag) > 0.5:
                left_m = self._within_reach(opening.offset_m(
                    min(_GAP_RANGE_M[0], wall.gap_m), left_m + spare_m / toward.imag))
        elif after is not None and (after.a, after.b) in self._site.narrow:
            across = 1j * _way(after) / way  # the next lane's left, in the frame of this one
            if abs(across.real) > _CROSSES:
                next_m = self._offset_m(after, opening_in(
                    _seen_from(after, self._points), self._body, _NEXT_LANE_M, self._reach_m))
                on_m = (next_m - left_m * across.imag) / across.real
        return left_m, min(on_m, self._spare_m(end + 1j * left_m * way, edge, 1.0, ahead_gap_m))

    def _spare_m(self, end: complex, edge: Edge, toward: complex, gap_m: float) -> float:
        """
        Return how far a body at the end of a lane may move in a direction of that lane's frame.

        It then has a gap to the wall, and room to turn. What is too near to be that wall is an
        obstacle: the robot must wait for it to go, and not count as arrived in front of it.
        """
        local = (self._points - end) / (_way(edge) * toward)
        outline, direction_rad = self._robot.outline, self._lead_rad + phase(toward)
        left_m, right_m = (outline.reach_m(direction_rad + side * 0.5 * pi) for side in (1, -1))
        local = local[(local.real > 0.0) & (local.imag < left_m) & (local.imag > -right_m)]
        circle_m = np.sqrt(np.maximum(0.0, outline.radius_m ** 2 - local.imag ** 2))
        needed_m = (outline.reach_m(direction_rad) if outline.polygon else circle_m) + gap_m
        if self._robot.rules.may_turn(edge.b):
            needed_m = np.maximum(needed_m, circle_m + _TURN_GAP_M)
        spare_m = float((local.real - needed_m).min(initial=inf))
        return spare_m if spare_m >= -self._robot.pose_error_m - _MAP_ERROR_M else 0.0


def _way(edge: Edge) -> complex:
    return complex(edge.ux, edge.uy)


def _seen_from(edge: Edge, points: np.ndarray) -> np.ndarray:
    """Return points in the frame of a lane's start."""
    return np.asarray((points - complex(edge.x_m, edge.y_m)) / _way(edge))
