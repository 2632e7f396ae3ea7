# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds returns that say nothing of the floor: the robot's body, stray returns and frozen sectors.

Their beams become unseen, never free, so the limiter still allows for what they could hide.
"""

from functools import lru_cache
from math import radians
from typing import Iterable, List, Tuple

import numpy as np
from robot_swarm_orch.edge.ranging.coverage import points_at
from robot_swarm_orch.edge.ranging.covers import circular_runs
from robot_swarm_orch.edge.ranging.model import SensorModel, Sweep

_EDGE_DEG = 3.0  # by so much the edge of a part of the body moves from scan to scan
_SURFACE_M = 0.05  # neighboring ranges that differ by less are of one surface
_STRAY_MAX_RAD = radians(6.0)  # no wider object is a stray return, however near it is
_STRAYS_MAX = 12  # the nearest so many are examined; the others count as obstacles
_FROZEN_RAD, _FROZEN_VALUES = radians(20.0), 8  # so much never stays the same by chance


def in_sectors(sectors_deg: Iterable[str], angles_rad: np.ndarray,
               margin_deg: float = 0.0) -> np.ndarray:
    """Return which angles are in any of some sectors, each given as 'FROM:TO'."""
    angles_deg, is_within = np.degrees(angles_rad), np.zeros(len(angles_rad), bool)
    for sector in sectors_deg:
        first, last = map(float, sector.split(':'))
        is_within |= ((angles_deg - first + margin_deg) % 360.0
                      <= (last - first) % 360.0 + 2.0 * margin_deg)
    return is_within


@lru_cache(maxsize=64)
def _beams_of(sector: str, first_rad: float, step_rad: float,
              count: int) -> Tuple[np.ndarray, ...]:
    """Return the indices of the beams in a sector, without and with its edges."""
    angles = first_rad + step_rad * np.arange(count)
    return tuple(np.flatnonzero(in_sectors((sector,), angles, edge)) for edge in (0.0, _EDGE_DEG))


def on_body(ranges: np.ndarray, sweep: Sweep, model: SensorModel) -> np.ndarray:
    """Return which beams the robot blocks, including the flickering edges of its parts."""
    is_body = (ranges > 0.0) & (ranges < model.body_range_m)
    for sector in model.body_deg:
        within, around = _beams_of(sector, sweep.angle_min_rad, sweep.angle_step_rad, len(ranges))
        is_body[within] = True
        part_m = ranges[within].min(initial=np.inf, where=ranges[within] > 0.0)
        if part_m < np.inf:
            is_body[around] |= np.abs(ranges[around] - part_m) < _SURFACE_M
    return np.asarray(is_body)


class StrayFilter:
    """Ignores a very narrow return unless two of the last three scans had it too."""

    def __init__(self, width_m: float):
        """Doubt only the returns of objects that must be narrower than `width_m`."""
        self._width_m = width_m
        self._earlier: List[np.ndarray] = []  # points of the last scans, the newest first

    def strays(self, ranges: np.ndarray, sweep: Sweep, moved_m: float,
               turned_rad: float) -> np.ndarray:
        """Return the beams to ignore, given how far the sensor moves from scan to scan."""
        beams = np.flatnonzero(np.isfinite(ranges) & (ranges > 0.0))
        echoes, step = ranges[beams], abs(sweep.angle_step_rad)
        points = points_at(echoes, sweep.angle_min_rad + sweep.angle_step_rad * beams)
        earlier, self._earlier = self._earlier, [points, *self._earlier[:2]]
        if len(earlier) < 2 or not len(beams):
            return beams[:0]
        # An object can extend over beams without an echo, behind a nearer one, and over the seam.
        jumps = np.diff(np.concatenate((echoes[-1:], echoes, echoes[:1])))
        edges = np.flatnonzero(np.abs(jumps) > _SURFACE_M)
        firsts, lasts = edges[:-1], edges[1:] - 1
        width_rad = (beams[lasts] - beams[firsts] + 2) * step
        narrow = np.flatnonzero(
            (jumps[firsts] < 0.0) & (jumps[lasts + 1] > 0.0) & (width_rad < _STRAY_MAX_RAD)
            & (width_rad * echoes[lasts] < self._width_m))
        if not len(narrow):
            return narrow
        narrow = narrow[echoes[lasts[narrow]].argsort()[:_STRAYS_MAX]]
        firsts, lasts, repeats = firsts[narrow], lasts[narrow], np.zeros(len(narrow))
        for age, seen in enumerate(earlier, 1):
            near_m = _SURFACE_M + age * (moved_m + turned_rad * echoes[lasts])
            seen = seen[np.abs(seen) < echoes[lasts[-1]] + near_m[-1]]
            repeats += np.abs(points[lasts, None] - seen).min(axis=1, initial=np.inf) < near_m
        return np.concatenate([beams[:0], *(beams[first:last + 1] for first, last
                                            in zip(firsts[repeats < 2], lasts[repeats < 2]))])


class FrozenSectors:
    """Finds sectors of a real, noisy lidar that stay exactly the same while the robot moves."""

    def __init__(self, patience_s: float):
        """Report a sector after so long in motion, and until it changes."""
        self._patience_s = patience_s
        self._last: np.ndarray = np.zeros(0, np.float32)
        self._same_s = np.zeros(0)
        self.beams: np.ndarray = np.zeros(0, int)

    def update(self, ranges: np.ndarray, step_rad: float, moved_s: float) -> None:
        """Take a scan after `moved_s` of motion, and set the frozen `beams`."""
        echoes, same_s = np.where(np.isfinite(ranges), ranges, 0.0), np.zeros(len(ranges))
        both = min(len(echoes), len(self._last))
        same_s[:both] = (self._same_s[:both] + moved_s) * (echoes[:both] == self._last[:both])
        self._last, self._same_s, self.beams = echoes, same_s, self.beams[:0]
        is_same = same_s > self._patience_s
        if np.count_nonzero(echoes[is_same]) >= _FROZEN_VALUES:
            self.beams = np.concatenate([self.beams, *(
                run for run in circular_runs(is_same, _FROZEN_RAD / abs(step_rad))
                if len(np.unique(echoes[run].round(3))) >= _FROZEN_VALUES)])
