# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A tracking system for the manual forklifts of a simulated world."""

from math import cos, sin
from typing import Dict, Iterable, Tuple

from robot_swarm_orch.domain.tracked_vehicles import SPEED_MAX_MPS, TrackedVehicle, VEHICLES_MAX
from robot_swarm_orch.sim.hardware.obstacles import Obstacle

_PERIOD_S = 0.5


class ForkliftTracker:
    """Measures positions and headings, and derives speeds. It knows nothing of their plans."""

    def __init__(self) -> None:
        """Start with nothing seen."""
        self._seen: Dict[str, Obstacle] = {}
        self._seen_s = -_PERIOD_S

    def positions(self, now_s: float, things: Iterable[Obstacle]) -> Tuple[TrackedVehicle, ...]:
        """Return the positions to send now; none between two measurements."""
        before, passed_s = self._seen, now_s - self._seen_s
        if 0.0 <= passed_s < _PERIOD_S:
            return ()
        self._seen_s, self._seen = now_s, {
            f'forklift_{one.visit}' if one.visit else f'placed_forklift_{index}': one
            for index, one in enumerate(things, 1)
            if one.kind == 'forklift' and one.is_there(now_s)}
        return tuple(TrackedVehicle(name, one.x_m, one.y_m, one.yaw_rad,
                                    _speed_mps(before.get(name, one), one, passed_s), one.radius_m)
                     for name, one in self._seen.items())[:VEHICLES_MAX]


def _speed_mps(before: Obstacle, now: Obstacle, passed_s: float) -> float:
    ahead_m = (now.x_m - before.x_m) * cos(now.yaw_rad) + (now.y_m - before.y_m) * sin(now.yaw_rad)
    return max(-SPEED_MAX_MPS, min(SPEED_MAX_MPS, ahead_m / passed_s))
