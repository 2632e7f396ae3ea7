# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells a covered lidar from open floor, where the driver reports both as "no echo".

Beams without an echo are not trusted if there are too many, if they form too wide a sector, or if
their sector has lost its echoes at once: walls leave a lidar's range gradually.
"""

from math import degrees, exp, inf, pi
from typing import List, NamedTuple, Optional

import numpy as np
from robot_swarm_orch.edge.ranging.model import SensorModel

# The history is kept by direction, because some drivers vary their beams from scan to scan.
_BINS = 180
_BIN_DEG = 360.0 / _BINS
_DIRECTIONS = np.exp(2j * pi * np.arange(_BINS) / _BINS)
_MEMORY_S = 0.5
_STEADY = 0.6  # share of the recent scans in which a direction must have had an echo
_RELIABLE = 0.7  # share of the lidar's range within which echoes do not fade
_LOST_DEG = 24.0
# Something this small can really leave at once, so its sector is trusted again after a while.
_MOVABLE_M, _MOVABLE_S = 1.0, 2.0


class _Loss(NamedTuple):
    sector: np.ndarray  # bins without an echo
    lost: np.ndarray    # those of them that had one
    until_s: float


def circular_runs(is_set: np.ndarray, length_min: float) -> List[np.ndarray]:
    """Return the indices of each long run of True, where the last item adjoins the first."""
    breaks, count = np.flatnonzero(~is_set), len(is_set)
    if not len(breaks):
        return [np.arange(count)]
    ends = np.append(breaks[1:], breaks[0] + count)
    is_long = ends - breaks > max(1.0, length_min)
    return [np.arange(before + 1, end) % count
            for before, end in zip(breaks[is_long], ends[is_long])]


class CoverMonitor:
    """Watches one lidar. `fault` says why a part of its latest scan is not trusted."""

    def __init__(self, model: SensorModel):
        """Start without a history."""
        self._model = model
        self._echo_share, self._echo_m = np.zeros(_BINS), np.zeros(_BINS)
        self._losses: List[_Loss] = []
        self._now_s = 0.0
        self.fault: Optional[str] = None

    def covered(self, ranges: np.ndarray, angles_rad: np.ndarray, range_m: float,
                passed_s: float, yaw_rate_radps: float) -> np.ndarray:
        """Take a scan, `passed_s` after the last; return which of its beams are not trusted."""
        model, is_silent, is_echo = self._model, ranges == inf, np.isfinite(ranges)
        bins = np.floor(angles_rad * (_BINS / (2.0 * pi))).astype(int) % _BINS
        has_echo = np.zeros(_BINS, bool)
        has_echo[bins[is_echo]] = True
        self._now_s += passed_s
        self._losses = [loss for loss in self._losses
                        if self._now_s < loss.until_s and has_echo[loss.lost].mean() < 0.3]
        is_covered, self.fault = np.zeros(_BINS, bool), None
        beam_deg = degrees(abs(angles_rad[-1] - angles_rad[0])) / max(1, len(ranges) - 1)
        silent_deg = np.bincount(bins[is_silent], minlength=_BINS) * beam_deg
        for sector in circular_runs(~has_echo, min(_LOST_DEG, model.no_echo_max_deg) / _BIN_DEG):
            self._note_loss(sector, range_m, yaw_rate_radps)
            if (width_deg := silent_deg[sector].sum()) > model.no_echo_max_deg:
                is_covered[sector] = True
                self.fault = (f'{width_deg:.0f} degrees have no echo, more than '
                              'laser_no_echo_max_deg')
        for loss in self._losses:
            is_covered[loss.sector] = True
            self.fault = f'{len(loss.lost) * _BIN_DEG:.0f} degrees have lost their echoes at once'
        self._echo_share += (has_echo - self._echo_share) * (1.0 - exp(-passed_s / _MEMORY_S))
        self._echo_m[bins[is_echo]] = ranges[is_echo]
        share = np.count_nonzero(is_silent) / max(1, np.count_nonzero(is_silent | is_echo))
        if share > model.no_echo_max:
            self.fault = f'{share:.0%} of the beams have no echo, more than laser_no_echo_max'
            return np.asarray(is_silent)
        return np.asarray(is_silent & is_covered[bins])

    def _note_loss(self, sector: np.ndarray, range_m: float, yaw_rate_radps: float) -> None:
        """Remember a sector without echoes if it has lost more than the robot's turn explains."""
        lost = sector[(self._echo_share[sector] > _STEADY)
                      & (self._echo_m[sector] < _RELIABLE * range_m)]
        if len(lost) * _BIN_DEG >= _LOST_DEG + degrees(abs(yaw_rate_radps)) * _MEMORY_S:
            points = self._echo_m[lost] * _DIRECTIONS[lost]
            is_movable = np.abs(points[:, None] - points).max() < _MOVABLE_M
            self._losses.append(
                _Loss(sector, lost, self._now_s + _MOVABLE_S if is_movable else inf))
            self._echo_share[lost] = 0.0
