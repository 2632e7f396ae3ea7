# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A bound on the error of a pose that a localizer corrects now and then.

A Kalman filter's covariance is its error. A particle filter's spread is not: AMCL's is ten times
as large. For those the user states the error, and it holds while there is no sign of being lost:

-   The spread is within `spread_max_m`. Any excess is added to the error.
-   The estimates of the last seconds agree with odometry. A larger disagreement is added too.

Either way, odometry's drift since the last estimate comes on top. A localizer is silent while the
robot stands, so nothing grows with time.
"""

from collections import deque
from typing import Deque, Optional, Tuple

from robot_swarm_orch.edge.poses import compose, distance_m
from robot_swarm_orch.types import Odometry, Pose

AGREEMENT_S = 5.0
"""Estimates are compared with those of this much time before, and a disagreement lasts as long."""

_ESTIMATES_MAX = 64


class ErrorBound:
    """Follows one robot's localizer. `is_assumed`: the bound rests on the stated error."""

    def __init__(self, drift: float, error_m: float, spread_max_m: float = 0.0):
        """Add `drift` meters per meter; without `spread_max_m`, a reported spread is the error."""
        self._drift, self._stated_m, self._spread_max_m = drift, error_m, spread_max_m
        self._estimate_m = error_m
        self._driven_m = self._corrected_m = 0.0  # in all, and until the last estimate
        self._last: Optional[Odometry] = None
        # The correction that each estimate made, with its time and the distance driven until then.
        self._corrections: Deque[Tuple[Pose, float, float]] = deque(maxlen=_ESTIMATES_MAX)
        self._disagreement_m = self._disagreed_s = 0.0
        self.is_assumed = True

    def note_spread(self, spread_m: float) -> None:
        """Take three standard deviations of an estimate; 0 is an empty covariance."""
        self.is_assumed = bool(self._spread_max_m) or not spread_m
        self._estimate_m = (self._stated_m + max(0.0, spread_m - self._spread_max_m)
                            if self.is_assumed else spread_m)

    def note_correction(self, correction: Pose) -> None:
        """Take a new estimate, as the pose of the odometry frame on the map."""
        self._corrected_m, last = self._driven_m, self._last
        if last is None or not self._spread_max_m:
            return
        here = compose(correction, last.pose)
        for earlier, taken_s, driven_m in self._corrections:
            gap_m = distance_m(here, compose(earlier, last.pose))
            if abs(last.taken_s - taken_s) <= AGREEMENT_S and (
                    gap_m > 2.0 * self._stated_m + self._drift * (self._driven_m - driven_m)):
                self._disagreement_m = max(self._disagreement_m, gap_m)
                self._disagreed_s = last.taken_s
        if self._disagreed_s == last.taken_s:
            self._corrections.clear()  # each disagreement counts once
        self._corrections.append((correction, last.taken_s, self._driven_m))

    def note_odometry(self, odometry: Odometry) -> None:
        """Take the newest odometry."""
        last, self._last = self._last, odometry
        if last is not None and odometry.taken_s != last.taken_s:
            self._driven_m += distance_m(odometry.pose, last.pose)
        if abs(odometry.taken_s - self._disagreed_s) > AGREEMENT_S:
            self._disagreement_m = 0.0

    @property
    def now_m(self) -> float:
        """Return the bound."""
        return (self._estimate_m + self._disagreement_m
                + self._drift * (self._driven_m - self._corrected_m))
