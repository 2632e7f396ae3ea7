# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simulated lifts: a cabin that opens, closes and carries a robot between levels.

All levels lie in one plane, so a body in the cabin is set down elsewhere when the ride ends. Like
a real one it does not begin to shut while somebody is in its door, or moves towards it, and rides
only when it is shut.
"""

from dataclasses import dataclass
from typing import Dict, List, Optional, Tuple

import numpy as np

from robot_swarm_orch.sim.hardware.faults import DoorDrive
from robot_swarm_orch.types import DeviceState, SHUT

IN_IT_M = 0.3
"""Whose middle is nearer than this to that of the cabin is clear of its door [m]."""

_STILL_M = 1e-3

Ride = Tuple[int, float, float]
"""Which body a lift has taken along, and how far in x and y [m]."""


@dataclass
class Lift(DoorDrive):
    """
    One lift. ridden: how much of the ride is done, 0 to 1.

    stops: where the middle of the cabin is at each level [m]. at: the level, or the one that it
    left last. door_m: so near to the middle a body may be in its door. sees_m: and so near it may
    be unable to stop before it.
    """

    stops: Dict[str, np.ndarray]
    rides_s: float
    door_m: float
    sees_m: float
    at: str = ''
    to: str = ''
    ridden: float = 0.0
    in_it_m: float = IN_IT_M
    _before: Optional[np.ndarray] = None

    def __post_init__(self) -> None:
        """Begin at the first level."""
        self.at = self.to = self.at or next(iter(self.stops))

    def step(self, now_s: float, step_s: float, bodies: np.ndarray) -> List[Ride]:
        """
        Move on; return whom a ride that ended has taken along.

        bodies: where they truly are, (n, 2) [m].
        """
        before, self._before = self._before, bodies.copy()
        asked = self._asked
        if now_s < self.faults.sticks_until_s:
            return []
        if self.ridden > 0.0:
            return self._ride(step_s, bodies)
        goal = float(asked == self.at and now_s >= self.faults.shuts_until_s)
        if goal < self.opened and self._is_seen(bodies, bodies if before is None else before):
            goal = 1.0
        self._move(goal, step_s)
        if self.opened == 0.0 and asked in self.stops and asked != self.at:
            self.to = asked
            return self._ride(step_s, bodies)
        return []

    def _ride(self, step_s: float, bodies: np.ndarray) -> List[Ride]:
        """Ride on; at the end of the ride the cabin is elsewhere, and so is who stands in it."""
        levels = list(self.stops)
        time_s = self.rides_s * abs(levels.index(self.to) - levels.index(self.at))
        self.ridden += step_s / time_s if time_s else 1.0
        if self.ridden < 1.0:
            return []
        way = self.stops[self.to] - self.stops[self.at]
        inside = self._away_m(bodies) < self.in_it_m
        self.at, self.ridden = self.to, 0.0
        x_m, y_m = way.tolist()
        return [(index, x_m, y_m) for index in np.flatnonzero(inside).tolist()]

    def _away_m(self, bodies: np.ndarray) -> np.ndarray:
        return np.hypot(*(bodies - self.stops[self.at]).T)

    def _is_seen(self, bodies: np.ndarray, before: np.ndarray) -> bool:
        """Return whether somebody is in the door, or moves near it, by the lift's own sensors."""
        away, moves = self._away_m(bodies), (np.abs(bodies - before) > _STILL_M).any(axis=1)
        return bool(((away >= self.in_it_m) & (
            (away < self.door_m) | (away < self.sees_m) & moves)).any())

    def tell(self, now_s: float) -> Optional[DeviceState]:
        """Return what the lift says now, None for nothing."""
        return self._report(now_s, self.at,
                            self.ridden > 0.0 or self._asked not in (SHUT, self.at))
