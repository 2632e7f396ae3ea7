# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The safety limiter's rules for a robot's outline during a docking maneuver."""

from math import inf
from typing import Optional

import numpy as np
from robot_swarm_orch.domain.kinematics import stoppable_speed_mps
from robot_swarm_orch.edge.polygon_safety import MEASURED_SHARE, PolygonLimiter
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.site.vehicles.docks import docking_yaws
from robot_swarm_orch.types import Motion, Scan


class DockingLimiter(PolygonLimiter):
    """Keeps a polygon robot in the yaws for which its docking space was reserved."""

    _dock: Optional[Dock] = None
    may_turn = True

    def enter(self, dock: Dock, is_empty: bool) -> None:
        """Note the dock and the body for this tick."""
        self._polygon = self._footprint.polygon(not is_empty) if self._footprint else ()
        if dock is not self._dock:
            yaws = docking_yaws(self._site, dock, self._kind) if self._kind else None
            self._dock, self._envelope, self.may_turn = dock, yaws or (), yaws is None

    def admits(self, yaw_rad: float, rate_radps: float = 0.0) -> bool:
        """Return whether a robot that is told to stop now ends its turn within the envelope."""
        return self.may_turn or self._fits(
            self._envelope, self._rest_yaw_rad(yaw_rad, rate_radps, self.react_s), MEASURED_SHARE)

    def steer(self, motion: Motion, yaw_rad: float, scan: Optional[Scan]) -> Motion:
        """Return a motion that turns within the envelope, and only where a scan shows room."""
        self._rates = [inf, inf]
        if not self.may_turn:
            self._rates = [stoppable_speed_mps(
                self._room_rad(yaw_rad, sign), self.config.react_s,
                self.config.yaw_acceleration_radps2) for sign in (1.0, -1.0)]
        if scan is not None and self._polygon:
            x, y = self._points(scan, np.asarray(scan.ranges_m))
            self._avoid_turning_into(x + 1j * y)
            if self.may_turn and not motion.speed_mps and self._blind_from_m(scan) < inf:
                self._rates = [0.0, 0.0]
        return self.limit_turn(motion)
