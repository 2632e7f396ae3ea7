# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Detects lidar faults: blind sectors and frozen scans.

By REP-117 a beam of NaN measured nothing: nobody knows what is there. A lone one passes, since a
beam is lost now and then. Several in a row are a *blind sector*: the wider it is, the nearer
something small could stand unseen in it.
"""

from math import cos, inf, pi, sin, sqrt
from typing import Iterable, Optional, Tuple

import numpy as np

BlindSector = Tuple[float, float, float]
"""First and last angle [rad], and from where on something small could hide [m]."""

# As wide is the smallest thing that must be seen: a leg [m].
SMALL_M = 0.1


def blind_sectors(lost: np.ndarray, first_rad: float, step_rad: float) -> Tuple[BlindSector, ...]:
    """Return the sectors in which two or more neighbouring beams measured nothing."""
    count, step = len(lost), abs(step_rad)
    goes_round = count * step > 2.0 * pi - step
    if not ((lost[1:] & lost[:-1]).any() or goes_round and lost[0] and lost[-1]):
        return ()
    edges = np.flatnonzero(np.diff(np.concatenate(([False], lost, [False]))))
    begins, ends = edges[::2], edges[1::2]
    if goes_round and len(begins) > 1 and begins[0] == 0 and ends[-1] == count:
        begins, ends = begins[1:], np.append(ends[1:-1], count + ends[0])
    wide = ends - begins > 1
    return tuple(
        (*sorted((first_rad + step_rad * begin, first_rad + step_rad * (end - 1))),
         SMALL_M / (step * (end - 1 - begin)))
        for begin, end in zip(begins[wide].tolist(), ends[wide].tolist()))


def beams_within(sectors_deg: Iterable[str], first_rad: float, step_rad: float,
                 count: int) -> np.ndarray:
    """Return the indices of a scan's beams in some sectors, each given as 'FROM:TO'."""
    angles_deg = np.degrees(first_rad + step_rad * np.arange(count))
    is_within = np.zeros(count, bool)
    for sector in sectors_deg:
        first_deg, last_deg = map(float, sector.split(':'))
        is_within |= (angles_deg - first_deg) % 360.0 <= (last_deg - first_deg) % 360.0
    return np.flatnonzero(is_within)


def unscanned(first_rad: float, width_rad: float) -> BlindSector:
    """Return the sector outside a field of view."""
    return (first_rad + width_rad, first_rad + 2.0 * pi,
            SMALL_M / max(2.0 * pi - width_rad, 1e-9))


def hidden_ahead_m(sectors: Iterable[BlindSector], way_rad: float, radius_m: float,
                   half_width_m: float) -> float:
    """
    Return how far a body may go before it meets what a blind sector could hide.

    way_rad: the direction of driving, in the frame of the sectors. The body is a circle, its
    corridor `half_width_m` wide to each side.
    """
    best = inf
    for first, last, hides_m in sectors:
        # The angle between the way and the nearest beam of the sector.
        behind = (way_rad - first) % (2.0 * pi)
        off = 0.0 if behind <= last - first else min(behind - (last - first), 2.0 * pi - behind)
        if off >= 0.5 * pi:
            continue
        distance = max(hides_m, radius_m / cos(off))  # nothing can stand inside the body
        left = distance * sin(off)
        if left < half_width_m:
            best = min(best, distance * cos(off) - sqrt(max(radius_m ** 2 - left * left, 0.0)))
    return best


class FrozenScanMonitor:
    """
    Finds a laser that says the same for ever, though with new stamps.

    A robot that stands in a still hall may see the same again and again, in a simulation at least;
    one that moves does not. So only motion convicts, and only another scan acquits. Where hardly
    anything is in range, or all at one distance, as a made-up laser has it, nothing could change.
    """

    def __init__(self, patience_s: float):
        """Convict after so long in motion [s; by the scans' stamps]."""
        self._patience_s = patience_s
        self._known: Optional[np.ndarray] = None
        self._seen_s = self._moved_s = 0.0
        self.frozen = False

    def look(self, told: np.ndarray, taken_s: float, moves: bool) -> bool:
        """Take in the ranges of one more scan; return whether the laser is frozen."""
        known, self._known = self._known, told
        passed_s, self._seen_s = taken_s - self._seen_s, taken_s
        if known is None or told.tobytes() != known.tobytes():
            self._moved_s, self.frozen = 0.0, False
        elif moves and passed_s > 0.0:
            self._moved_s += passed_s
            self.frozen |= self._moved_s > self._patience_s and _could_change(told)
        return self.frozen


def _could_change(told: np.ndarray) -> bool:
    """Return whether a scan holds so much that a robot which moves must see it change."""
    met = told[np.isfinite(told)]
    return 3 * len(met) >= max(1, len(told)) and met.min() + 1e-3 < met.max()
