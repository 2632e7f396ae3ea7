# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds returns that are no obstacles: the robot's own body, and stray returns.

Their beams become unseen, never free, so the limiter still allows for what they could hide.
"""

from math import radians
from typing import Iterable

import numpy as np
from robot_swarm_orch.edge.ranging.model import SensorModel, Sweep

_EDGE_DEG = 3.0  # by so much the edge of a part of the body moves from scan to scan
_SURFACE_M = 0.05  # neighboring ranges that differ by less are of one surface
_STRAY_MAX_RAD = radians(6.0)  # no wider object is a stray return, however near it is


def in_sectors(sectors_deg: Iterable[str], angles_rad: np.ndarray,
               margin_deg: float = 0.0) -> np.ndarray:
    """Return which angles are in any of some sectors, each given as 'FROM:TO'."""
    angles_deg, is_within = np.degrees(angles_rad), np.zeros(len(angles_rad), bool)
    for sector in sectors_deg:
        first, last = map(float, sector.split(':'))
        is_within |= ((angles_deg - first + margin_deg) % 360.0
                      <= (last - first) % 360.0 + 2.0 * margin_deg)
    return is_within


def on_body(ranges: np.ndarray, angles_rad: np.ndarray, model: SensorModel) -> np.ndarray:
    """Return which beams the robot blocks, including the flickering edges of its parts."""
    is_body = (ranges > 0.0) & (ranges < model.body_range_m)
    for sector in model.body_deg:
        is_within = in_sectors((sector,), angles_rad)
        echoes = ranges[is_within & np.isfinite(ranges) & (ranges > 0.0)]
        is_body |= is_within
        if len(echoes):
            is_body |= (in_sectors((sector,), angles_rad, _EDGE_DEG)
                        & (np.abs(ranges - echoes.min()) < _SURFACE_M))
    return np.asarray(is_body)


class StrayFilter:
    """Holds back a very narrow return for one scan. A wider object is never delayed."""

    def __init__(self, width_m: float):
        """Doubt the returns of objects that must be narrower than `width_m`."""
        self._width_m = width_m
        self._last = np.zeros(0, complex)

    def strays(self, ranges: np.ndarray, sweep: Sweep, moved_m: float,
               turned_rad: float) -> np.ndarray:
        """Return the beams to ignore, given how far the sensor has moved since its last scan."""
        beams = np.flatnonzero(np.isfinite(ranges) & (ranges > 0.0))
        echoes, step = ranges[beams], abs(sweep.angle_step_rad)
        last, self._last = self._last, echoes * np.exp(1j * sweep.angles_rad()[beams])
        if not (len(beams) and len(last)):
            return beams[:0]
        # An object can extend over beams without an echo, and behind a nearer object.
        jumps = np.diff(echoes)
        edges = np.flatnonzero(np.abs(jumps) > _SURFACE_M)
        before, ends = edges[:-1], edges[1:]
        width_rad = (beams[ends + 1] - beams[before]) * step
        is_narrow = ((jumps[before] < 0.0) & (jumps[ends] > 0.0) & (width_rad < _STRAY_MAX_RAD)
                     & (width_rad * echoes[ends] < self._width_m))
        found = [beams[:0]]
        for first, end in zip(before[is_narrow] + 1, ends[is_narrow]):
            if np.abs(last - self._last[end]).min() > (
                    _SURFACE_M + moved_m + turned_rad * echoes[end]):
                found.append(beams[first:end + 1])
        return np.concatenate(found)
