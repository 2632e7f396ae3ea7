# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tells a covered lidar from open floor, where the driver reports both as "no echo".

Beams without an echo are not trusted if there are too many, if they form too wide a sector, if
their sector has lost its echoes at once (walls leave a lidar's range gradually), or if it stays
without echoes while the robot turns it towards things that other beams have just seen.
"""

from math import degrees, exp, inf, pi
from typing import List, NamedTuple, Optional

import numpy as np
from robot_swarm_orch.edge.ranging.model import SensorModel
from robot_swarm_orch.types import Motion

# The history is kept by direction, because some drivers vary their beams from scan to scan.
_BINS = 180
_BIN_DEG = 360.0 / _BINS
_DIRECTIONS = np.exp(2j * pi * np.arange(_BINS) / _BINS)
_MEMORY_S = 0.5
_LATE_S = 0.3  # the scans of a slow lidar still show a turn so long after it
_STEADY = 0.6  # share of the recent scans in which a direction must have had an echo
_RELIABLE = 0.7  # share of the lidar's range within which echoes do not fade
_LOST_DEG = 24.0  # healthy lidars lose narrower sectors on dark and shiny surfaces
_BACK = 0.3  # share of the lost directions that must have an echo again
_SURFACE_M = 0.15  # echoes this near to each other are of one object
_MOVABLE_M = 1.0  # an object this small can really leave at once
_MOVER_M = 1.5  # from the side of a passing forklift that is lost to the side that is new
_NEW_BINS = 3  # fewer new echoes in a row are flicker
_GONE_S = 2.0  # for so long a loss counts if it has such an explanation
_MISSED_RAD = 0.7  # a direction is covered once it has turned past so much without an echo
_SPARSE = 0.55  # with a larger share of beams without an echo, a missed one proves nothing
_KNOWN_M, _KNOWN_S = 0.5, 10.0  # for so long an echo is expected again at the same bearing


class _Loss(NamedTuple):
    sector: np.ndarray  # bins without an echo
    lost: np.ndarray    # those of them that had one
    until_s: float
    is_back: np.ndarray  # for each of `lost`, whether it has had an echo since
    bins_min: float  # fewer would not have counted as a loss

    def is_over(self) -> bool:
        """Return whether echoes are back, and no part that is a loss by itself remains."""
        return bool(self.is_back.mean() >= _BACK) and not circular_runs(
            np.append(~self.is_back, False), self.bins_min)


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

    # Recordings of 0.4.0 lack these.
    _last_scan = b''
    _frozen_m = np.zeros(_BINS)  # how far the robot has driven while each echo was only repeated

    def __init__(self, model: SensorModel):
        """Start without a history."""
        self._model = model
        self._echo_share, self._echo_m = np.zeros(_BINS), np.zeros(_BINS)
        self._losses: List[_Loss] = []
        self._now_s = self._heading_rad = self._turn_radps = self._fastest_turn_s = 0.0
        self._expected = np.zeros(_BINS)  # by bearing: 1 at an echo, fading to 0
        self._bearings = np.arange(_BINS)  # of each bin, as the robot is turned now
        self._missed_rad = np.zeros(_BINS)
        self.fault: Optional[str] = None

    def covered(self, ranges: np.ndarray, angles_rad: np.ndarray, range_m: float,
                passed_s: float, motion: Motion) -> np.ndarray:
        """Take a scan at angles of the base frame; return which of its beams are not trusted."""
        model, is_silent, is_echo = self._model, ranges == inf, np.isfinite(ranges)
        bins = np.floor(angles_rad * (_BINS / (2.0 * pi))).astype(int) % _BINS
        has_echo, before_m = np.zeros(_BINS, bool), self._echo_m.copy()
        has_echo[bins[is_echo]], self._echo_m[bins[is_echo]] = True, ranges[is_echo]
        is_near = self._echo_m < _RELIABLE * range_m
        share = np.count_nonzero(is_silent) / (np.count_nonzero(is_silent | is_echo) or 1)
        self._advance(has_echo, is_near, bool(share < _SPARSE), passed_s, motion)
        is_covered, self.fault = np.zeros(_BINS, bool), None
        beam_deg = degrees(abs(angles_rad[-1] - angles_rad[0])) / max(1, len(ranges) - 1)
        silent_deg = np.bincount(bins[is_silent], minlength=_BINS) * beam_deg
        for sector in circular_runs(~has_echo, min(_LOST_DEG, model.no_echo_max_deg) / _BIN_DEG):
            lost = sector[(self._echo_share[sector] > _STEADY) & is_near[sector]]
            # Beams that worked a moment ago find nothing there: the thing has moved on, or a late
            # scan of a turn gave it a wrong bearing. Other beams must not be blamed for that.
            self._expected[self._bearings[lost]] = 0.0
            if len(lost) * _BIN_DEG >= _LOST_DEG:
                lost = self._still_due(sector, lost, passed_s, motion.speed_mps)
                self._note_loss(sector, lost, before_m, self._moved_on(lost, has_echo, before_m))
            if fault := self._fault_of(silent_deg[sector], self._missed_rad[sector]):
                is_covered[sector], self.fault = True, fault
        for loss in self._losses:
            is_covered[loss.sector] = True
            self.fault = f'{len(loss.lost) * _BIN_DEG:.0f} degrees have lost their echoes at once'
        self._follow_freeze(ranges, has_echo, motion.speed_mps * passed_s)
        self._echo_share += (has_echo - self._echo_share) * (1.0 - exp(-passed_s / _MEMORY_S))
        if share > model.no_echo_max:
            self.fault = f'{share:.0%} of the beams have no echo, more than laser_no_echo_max'
            return np.asarray(is_silent)
        return np.asarray(is_silent & is_covered[bins])

    def _advance(self, has_echo: np.ndarray, is_near: np.ndarray, is_dense: bool, passed_s: float,
                 motion: Motion) -> None:
        """Follow the robot's turn, and trust the directions again whose echoes are back."""
        self._now_s += passed_s
        for loss in self._losses:
            loss.is_back[has_echo[loss.lost]] = True
        self._losses = [loss for loss in self._losses
                        if self._now_s < loss.until_s and not loss.is_over()]
        turn_rad = motion.yaw_rate_radps * passed_s
        self._heading_rad += turn_rad
        if self._now_s > self._fastest_turn_s + _LATE_S:
            self._turn_radps *= exp(-passed_s / _MEMORY_S)
        if abs(motion.yaw_rate_radps) >= self._turn_radps:
            self._turn_radps, self._fastest_turn_s = abs(motion.yaw_rate_radps), self._now_s
        bearings = (np.arange(_BINS) + round(degrees(self._heading_rad) / _BIN_DEG)) % _BINS
        self._bearings = bearings
        self._expected -= passed_s * (1.0 / _KNOWN_S + abs(motion.speed_mps) / _KNOWN_M)
        if is_dense:
            self._missed_rad += turn_rad * (self._expected[bearings] > 0.0)
        self._missed_rad[has_echo] = 0.0
        self._missed_rad[np.abs(self._missed_rad) > _MISSED_RAD] = inf
        self._expected[bearings[has_echo & is_near & (self._echo_share > _STEADY)]] = 1.0

    def _follow_freeze(self, ranges: np.ndarray, has_echo: np.ndarray, driven_m: float) -> None:
        """Note how outdated the echoes of a frozen scan are; the next real scan lacks some."""
        before, self._last_scan = self._last_scan, ranges.tobytes()
        if self._last_scan == before:
            self._frozen_m = self._frozen_m + driven_m
        else:
            self._frozen_m = np.where(has_echo, 0.0, self._frozen_m)

    def _fault_of(self, silent_deg: np.ndarray, missed_rad: np.ndarray) -> Optional[str]:
        """Return why a sector without echoes is not open floor, if it is not."""
        width_deg = silent_deg.sum()
        if width_deg > self._model.no_echo_max_deg:
            return f'{width_deg:.0f} degrees have no echo, more than laser_no_echo_max_deg'
        if silent_deg[missed_rad == inf].sum() >= _LOST_DEG:
            return f'{width_deg:.0f} degrees have no echo whichever way the robot turns'
        return None

    def _still_due(self, sector: np.ndarray, lost: np.ndarray, passed_s: float,
                   speed_mps: float) -> np.ndarray:
        """Return the lost bins whose echoes the robot has not left behind, outside the sector."""
        ages_s = passed_s - _MEMORY_S * np.log(self._echo_share[lost])
        driven_m = speed_mps * ages_s + self._frozen_m[lost]
        points = self._echo_m[lost] * _DIRECTIONS[lost] - driven_m
        bins = np.round(np.angle(points, deg=True) / _BIN_DEG).astype(int) % _BINS
        return np.asarray(lost[np.isin(bins, sector)])

    def _moved_on(self, lost: np.ndarray, has_echo: np.ndarray, before_m: np.ndarray) -> int:
        """Return how many bins show something new near what was lost; a cover adds no echo."""
        is_new = has_echo & ((self._echo_share < 1.0 - _STEADY)
                             | (self._echo_m < before_m - _MOVABLE_M))
        points = self._echo_m * _DIRECTIONS
        return sum(len(run) for run in circular_runs(is_new, _NEW_BINS)
                   if np.abs(points[run, None] - points[lost]).min(initial=inf) < _MOVER_M)

    def _note_loss(self, sector: np.ndarray, lost: np.ndarray, before_m: np.ndarray,
                   moved_on: int) -> None:
        """Remember a sector without echoes if it has lost more than turns and movers explain."""
        bins_min = (_LOST_DEG + degrees(self._turn_radps) * _MEMORY_S) / _BIN_DEG
        if len(lost) - moved_on < bins_min:
            return
        hold_s = (_GONE_S if self._could_have_gone(sector, lost, before_m)
                  else self._model.lost_echo_s or inf)
        self._losses.append(
            _Loss(sector, lost, self._now_s + hold_s, np.zeros(len(lost), bool), bins_min))
        self._echo_share[lost] = 0.0

    def _could_have_gone(self, sector: np.ndarray, lost: np.ndarray, before_m: np.ndarray) -> bool:
        """Return whether what was lost has uncovered something, or was small and stood free."""
        beside = (sector[[0, -1], None] + np.outer((-1, 1), (1, 2, 3))) % _BINS
        is_farther = (self._echo_m > before_m + _MOVABLE_M) & (self._echo_share > _STEADY)
        if is_farther[beside].all(axis=1).any():
            return True
        points = self._echo_m * _DIRECTIONS
        return bool(np.abs(points[lost[[0, -1]]] - points[beside[:, 0]]).min() > _SURFACE_M
                    and np.abs(points[lost, None] - points[lost]).max() < _MOVABLE_M)
