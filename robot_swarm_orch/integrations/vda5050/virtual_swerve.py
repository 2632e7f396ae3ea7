# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a virtual vehicle uses a corridor: aside, past the obstacles, and back to the edge."""

from cmath import rect
from dataclasses import replace
from typing import List, Optional, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.integrations.vda5050.active_order import ActiveOrder, Leg
from robot_swarm_orch.integrations.vda5050.orders import Waypoint
from robot_swarm_orch.types import Odometry

Disc = Tuple[float, float, float]
"""x, y on the vehicle's map, and the distance that its center must keep from there [m]."""

_SPARE_M = 0.05


class Swerve:
    """Plans once for each edge with a corridor. Its host sets `obstacles`."""

    def __init__(self) -> None:
        """Start without obstacles."""
        self.obstacles: Sequence[Disc] = ()
        self._edge: Optional[Leg] = None
        self._legs: List[Leg] = []

    def base(self, order: ActiveOrder, body: Odometry) -> Optional[Base]:
        """Return what to drive now in place of the edge, if anything."""
        if order.current is None:
            return None
        (edge, end), x_m, y_m = order.current, body.pose.x_m, body.pose.y_m
        if edge is not self._edge:
            self._edge, self._legs = edge, self._plan(edge, end, x_m, y_m)
        while self._legs and abs(body.motion.speed_mps) < STILL_MPS and (
                self._legs[0].along_m(x_m, y_m) >= self._legs[0].length_m - _SPARE_M):
            del self._legs[0]
        if not self._legs:
            return None
        return Base(-1, (self._legs[0],), None, 0.0)

    def _plan(self, edge: Leg, end: Waypoint, x_m: float, y_m: float) -> List[Leg]:
        """Return the legs at the nearest free offset; none if the corridor has no such offset."""
        if end.corridor_m is None:
            return []
        left_m, right_m = end.corridor_m
        from_m, here_m = edge.along_m(x_m, y_m), edge.left_m(x_m, y_m)
        discs = [(edge.along_m(x, y), edge.left_m(x, y), gap_m) for x, y, gap_m in self.obstacles
                 if from_m - gap_m < edge.along_m(x, y) < edge.length_m]
        ahead = [disc for disc in discs if disc[0] > from_m]  # the others only delay its return
        offsets = [here_m, *(at_m + side * (gap_m + 2.0 * _SPARE_M)
                             for _, at_m, gap_m in ahead for side in (1.0, -1.0))]
        free = [one for one in offsets if -right_m <= one <= left_m
                and all(abs(one - at_m) >= gap_m for _, at_m, gap_m in ahead)]
        if not free:
            return []
        offset_m = min(free, key=lambda one: abs(one - here_m))
        to_m = min(edge.length_m - 2.0 * _SPARE_M, max(
            (along_m + gap_m + 2.0 * _SPARE_M for along_m, at_m, gap_m in discs
             if abs(at_m) < gap_m), default=from_m))
        points = [complex(edge.x_m, edge.y_m) + complex(*local) * rect(1.0, edge.yaw_rad)
                  for local in ((from_m, here_m), (from_m, offset_m), (to_m, offset_m), (to_m, 0))]
        return [Leg(a.real, a.imag, replace(end, x_m=b.real, y_m=b.imag), edge.yaw_rad)
                for a, b in zip(points, points[1:])]
