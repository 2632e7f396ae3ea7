# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tracks are straight lines along the building's axes, on which lanes may be laid."""

from math import sqrt
from typing import Iterator, List, NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.maps.lane_extraction import runs_in
from robot_swarm_orch.maps.roadmap.space import Space

_CROSSINGS_MAX = 5000  # of the tracks that fill open floor
_LONG_TRACKS_MAX = 40  # with more places than this, the tracks through them are short


class _Track(NamedTuple):
    """A line at `across_m` on one axis, from `start_m` to `end_m` on the other."""

    across_m: float
    start_m: float
    end_m: float


def track_points(space: Space, through: np.ndarray, anchors: np.ndarray) -> np.ndarray:
    """
    Return the crossings of all tracks, and points between them, (N, 2).

    through: the cells where through lanes may run. anchors: points that get tracks of their own.
    """
    free = space.grid >= space.side_m
    rows = _tracks(space, free, through, anchors)
    columns = _tracks(space, free.T, np.ascontiguousarray(through.T), anchors[:, ::-1])
    return np.concatenate([_points(rows, columns, space.gap_m),
                           _points(columns, rows, space.gap_m)[:, ::-1]])


def _tracks(space: Space, free: np.ndarray, through: np.ndarray,
            anchors: np.ndarray) -> List[_Track]:
    """Return tracks along the rows of `free`: in aisles, through anchors, and over open floor."""
    step_m, gap_m = space.step_m, space.gap_m
    gap = max(2, round(gap_m / step_m))
    covered, tracks = np.zeros(free.shape, bool), []

    def lay(line: _Track, reach_m: float = np.inf, covered_max: float = 1.0) -> None:
        """Lay tracks on the free stretches that overlap a line, up to `reach_m` beyond it."""
        row = round(line.across_m / step_m)
        for _, start, end in runs_in(free[row:row + 1], gap) if 0 <= row < len(free) else ():
            if (start * step_m <= line.end_m and line.start_m <= end * step_m
                    and covered[row, start:end].mean() <= covered_max):
                tracks.append(_Track(line.across_m, max(start * step_m, line.start_m - reach_m),
                                     min((end - 1) * step_m, line.end_m + reach_m)))
                if reach_m == np.inf:
                    covered[max(0, row - gap // 3):row + gap // 3 + 1, start:end] = True

    for row, start, end, width in _aisles(through, gap):
        half_m = float(np.clip(width * step_m / 3.0, 0.501 * gap_m, 0.6 * gap_m))
        for offset_m in (-half_m, half_m) if width > gap else (0.0,):
            lay(_Track(row * step_m + offset_m, start * step_m, end * step_m))
    for x, y in anchors:
        lay(_Track(y, x, x), (12.0 if len(anchors) <= _LONG_TRACKS_MAX else 3.0) * gap_m)
    pitch_m = max(1.1 * gap_m, sqrt(space.area_m2 / _CROSSINGS_MAX))
    for across_m in np.arange(0.0, len(free) * step_m, pitch_m):
        lay(_Track(float(across_m), 0.0, np.inf), covered_max=0.7)
    return tracks


def _aisles(free: np.ndarray, gap: int) -> Iterator[Tuple[int, int, int, float]]:
    """Yield row, start, end and width of center lines; each cut across an aisle votes for one."""
    import cv2
    long = cv2.morphologyEx(free.view(np.uint8), cv2.MORPH_OPEN, np.ones((1, 2 * gap + 1), 'u1'))
    widths = np.zeros(free.shape, np.float32)
    for column, low, high in runs_in(long.T, 1):
        widths[(low + high - 1) // 2, column] = high - low
    blur = max(1, gap // 8)
    kernel = 1.0 - abs(np.arange(-blur, blur + 1.0)) / (blur + 1)
    votes = cv2.filter2D(np.sign(widths), -1, kernel[:, None])
    for row, start, end in sorted(runs_in(free, 2 * gap),
                                  key=lambda run: -votes[run[0], run[1]:run[2]].sum()):
        if votes[row, start:end].sum() >= 0.7 * gap:
            near = widths[max(0, row - blur):row + blur + 1, start:end]
            yield row, start, end, float(np.median(near[near > 0]))
            votes[max(0, row - gap // 2):row + gap // 2 + 1, start:end] = 0.0


def _points(tracks: List[_Track], crossing: List[_Track], gap_m: float) -> np.ndarray:
    """Return (along, across) of the ends and crossings of tracks, at most a gap apart."""
    across, starts, ends = np.reshape(crossing, (-1, 3)).T
    found: List[np.ndarray] = [np.zeros((0, 2))]
    for at, start, end in tracks:
        stops = np.unique([start, end, *across[
            (starts <= at) & (at <= ends) & (start <= across) & (across <= end)]])
        index = np.cumsum([0, *np.ceil(np.diff(stops) / (1.11 * gap_m))])
        along = np.interp(np.arange(index[-1] + 1), index, stops)
        found.append(np.column_stack([along, np.full_like(along, at)]))
    return np.concatenate(found)
