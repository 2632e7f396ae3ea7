# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Remembers the obstacles of a point cloud until a beam shows that they are gone.

A low obstacle falls between two rings as the robot comes closer, and then below the lowest one. So
each occupied cell of the floor is kept in the odometry frame, with the height of its top. It is
free again only when a beam has passed through it below that top. Time frees nothing.
"""

from cmath import rect
from math import inf, isfinite, pi
from typing import NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.edge.poses import compose, distance_m, ORIGIN, pose_at, relative
from robot_swarm_orch.edge.ranging.clouds import beams_of, LevelCloud
from robot_swarm_orch.edge.ranging.coverage import Coverage
from robot_swarm_orch.types import Odometry, Pose

RANGE_M = 6.0
"""What is farther from the sensor is not remembered."""

_CELL_M = 0.05
_SIDE = 2 * round(RANGE_M / _CELL_M) + 8  # cells, with a border
_BELOW_TOP_M = 0.03  # a beam that only grazes the top proves nothing
_SAME_VIEW_M, _SAME_BEAM_M = 0.01, 0.002  # without more motion, the beam that hit can also clear
_IN_FULL_VIEW_M = 0.15  # with beams so far below its top, a cell is replaced by what is seen now
_POINTS_MIN = 2  # a single point is dust or noise
_STALE_S = 0.5  # older odometry does not say where a cloud was taken
_JUMP_M, _JUMP_RAD = 0.1, 0.1  # odometry that moves so much more than its speeds has been reset
_SPEED_UP_MPS, _SPEED_UP_RADPS = 1.0, 3.0  # each second, between two measurements of the speeds
_BINS = round(RANGE_M / _CELL_M) + 3


class Vantage(NamedTuple):
    """
    Where a robot is when it reads a cloud.

    odometry: in the frame of its wheels. robots: center (x + iy, in the base frame) and radius of
    other robots. They are not remembered, since they drive away and say where they are.
    body_m: the radius of a circle within its own body, where no obstacle can be.
    """

    odometry: Odometry
    robots: Sequence[Tuple[complex, float]] = ()
    body_m: float = 0.0


class _Cells(NamedTuple):
    points: np.ndarray  # x + iy, in the memory's frame
    tops_m: np.ndarray
    since_m: np.ndarray  # the way that the sensor had gone when it first saw the cell

    def where(self, chosen: np.ndarray) -> '_Cells':
        return _Cells(*(values[chosen] for values in self))


class ObstacleMemory:
    """The obstacles that one sensor has seen, and has not seen gone."""

    def __init__(self) -> None:
        """Remember nothing."""
        self._cells = _Cells(np.zeros(0, complex), np.zeros(0), np.zeros(0))
        self._pose = ORIGIN  # of the base in the memory's frame, which never jumps
        self._last: Optional[Odometry] = None  # as of the last cloud
        self._nearest_m = inf  # of all echoes: the sensor may be blind within that
        self._way_m = 0.0

    def update(self, cloud: LevelCloud, is_trusted: np.ndarray, taken_s: float,
               vantage: Vantage) -> Coverage:
        """Take in the trusted directions of a cloud; return all obstacles, and no free floor."""
        is_located = self._move(vantage.odometry, taken_s)
        is_trusted = is_trusted & is_located
        sensor = compose(self._pose, Pose(*cloud.mount[:3]))
        origin, turn = complex(sensor.x_m, sensor.y_m), rect(1.0, sensor.yaw_rad)
        self._nearest_m = min(self._nearest_m, float(cloud.ranges_m.min(initial=inf)))
        slopes, is_silent = _lowest_slopes(cloud, is_trusted)

        points, center = self._cells.points, complex(self._pose.x_m, self._pose.y_m)
        old = self._cells.where((np.abs(points - origin) < RANGE_M)
                                & (np.abs(points - center) >= vantage.body_m))
        local = (old.points - origin) / turn
        ranges, beams = np.abs(local), beams_of(local.real, local.imag, cloud.beam_count)
        # The steepest slope at which a beam still meets each cell.
        meets = (self._sure_tops_m(old) - cloud.height_m) / np.maximum(ranges, _CELL_M)
        is_passed = slopes[beams, _bins(ranges) + 2] <= meets
        is_passed &= ~is_silent[beams] | (ranges > self._nearest_m + 2.0 * _CELL_M)
        tall = old._replace(points=local).where(~is_passed & (old.tops_m > cloud.height_m))
        found, is_occupied = _find(cloud, is_trusted, tall, vantage.robots, self._way_m)
        is_hidden = slopes[beams, 0] > meets
        lowest_m = cloud.height_m + slopes[beams, 0] * np.maximum(ranges, _CELL_M)
        is_replaced = (lowest_m <= old.tops_m - _IN_FULL_VIEW_M) & is_occupied[
            _coarse(_cell_indices(local.real, local.imag))]
        is_kept = ~(is_passed | is_replaced)

        self._cells = _merged(old.where(is_kept), is_hidden[is_kept],
                              found._replace(points=origin + turn * found.points))
        return self._coverage(cloud, (self._cells.points - origin) / turn, slopes[:, 0])

    def _move(self, odometry: Odometry, taken_s: float) -> bool:
        """Follow the robot to where it took a cloud; return False if that is not known."""
        pose = pose_at(odometry, taken_s)
        if not (abs(taken_s - odometry.taken_s) <= _STALE_S
                and isfinite(pose.x_m + pose.y_m + pose.yaw_rad)):
            return False
        now = Odometry(pose, odometry.motion, taken_s)
        step = _step(self._last or now, now)
        self._last, self._pose = now, compose(self._pose, step)
        self._way_m += distance_m(ORIGIN, step) + abs(step.yaw_rad)  # as for a point 1 m away
        return True

    def _sure_tops_m(self, cells: _Cells) -> np.ndarray:
        """Return the heights up to which a beam is certain to hit."""
        is_same_view = self._way_m - cells.since_m < _SAME_VIEW_M
        return np.asarray(cells.tops_m - np.where(is_same_view, -_SAME_BEAM_M, _BELOW_TOP_M))

    def _coverage(self, cloud: LevelCloud, local: np.ndarray, slopes: np.ndarray) -> Coverage:
        """Return the nearest cell of each direction; `slopes` are those of its lowest beams."""
        count, ranges = cloud.beam_count, np.abs(local)
        beams = beams_of(local.real, local.imag, count)
        order = np.lexsort((ranges, beams))
        beams, first = np.unique(beams[order], return_index=True)
        nearest, slopes = order[first], slopes[beams]
        above_m = np.maximum(0.0, cloud.height_m - self._sure_tops_m(self._cells)[nearest])
        with np.errstate(divide='ignore', invalid='ignore'):
            hidden_m = np.where(slopes < 0.0, above_m / -slopes, np.where(above_m > 0.0, inf, 0.0))
        return Coverage(
            complex(*cloud.mount[:2]), cloud.mount.yaw_rad - pi, beams * (2.0 * pi / count),
            ranges[nearest].astype(np.float32), np.zeros(len(beams), np.float32),
            np.full(len(beams), 2.0 * pi, np.float32), hidden_m=hidden_m.astype(np.float32))


def _step(before: Odometry, after: Odometry) -> Pose:
    """Return how a robot has moved: by its poses, or by its speeds if the poses have jumped."""
    step, passed_s = relative(before.pose, after.pose), abs(after.taken_s - before.taken_s)
    motions = before.motion, after.motion
    most_mps = max(abs(one.speed_mps) for one in motions) + _SPEED_UP_MPS * passed_s
    most_radps = max(abs(one.yaw_rate_radps) for one in motions) + _SPEED_UP_RADPS * passed_s
    if (distance_m(ORIGIN, step) <= _JUMP_M + most_mps * passed_s
            and abs(step.yaw_rad) <= _JUMP_RAD + most_radps * passed_s):
        return step
    return pose_at(Odometry(ORIGIN, after.motion, 0.0), min(passed_s, _STALE_S))


def _bins(ranges_m: np.ndarray) -> np.ndarray:
    return np.minimum(ranges_m * (1.0 / _CELL_M), _BINS - 1).astype(np.intp)


def _lowest_slopes(cloud: LevelCloud, is_trusted: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
    """
    Return by direction and range the slope of the lowest beam that got so far; inf: none.

    Also return the directions without any point. Where such a one is trusted, no echo is stated to
    mean free, and it counts as a level beam.
    """
    slopes = np.full(cloud.beam_count * _BINS, inf, np.float32)
    np.minimum.at(slopes, cloud.beams * _BINS + _bins(cloud.ranges_m), cloud.up_m / cloud.ranges_m)
    table = np.minimum.accumulate(slopes.reshape(-1, _BINS)[:, ::-1], axis=1)[:, ::-1]
    is_silent = table[:, 0] == inf
    table[is_silent] = 0.0
    table[~is_trusted] = inf
    return table, is_silent


def _cell_indices(x_m: np.ndarray, y_m: np.ndarray) -> Tuple[np.ndarray, np.ndarray]:
    return ((x_m * (1.0 / _CELL_M) + _SIDE // 2).astype(np.intp),
            (y_m * (1.0 / _CELL_M) + _SIDE // 2).astype(np.intp))


def _coarse(indices: Tuple[np.ndarray, np.ndarray]) -> np.ndarray:
    """Return the flat indices of cells of twice the size."""
    return np.asarray((indices[0] >> 1) * (_SIDE // 2) + (indices[1] >> 1))


def _with_neighbors(grid: np.ndarray, combine: np.ufunc) -> np.ndarray:
    """Combine each cell of a flat coarse grid with the eight around it."""
    for step in (1, _SIDE // 2):
        grid = combine(grid, combine(np.roll(grid, step), np.roll(grid, -step)))
    return grid


def _find(cloud: LevelCloud, is_trusted: np.ndarray, tall: _Cells,
          robots: Sequence[Tuple[complex, float]], way_m: float) -> Tuple[_Cells, np.ndarray]:
    """
    Return the occupied cells in the sensor's frame, and which coarse cells are at or beside one.

    A cell has the highest top around it. Otherwise a shoe would stay behind when a person leaves.
    `tall` cells that still stand count too, since the minimum range can hide their upper part.
    """
    hits = np.flatnonzero(cloud.is_obstacle & (cloud.ranges_m < RANGE_M) & is_trusted[cloud.beams])
    x_m, y_m, ranges = cloud.x_m[hits], cloud.y_m[hits], cloud.ranges_m[hits]
    indices = _cell_indices(x_m, y_m)
    fine, coarse = indices[0] * _SIDE + indices[1], _coarse(indices)
    ups = np.full((_SIDE // 2) ** 2, -inf, np.float32)
    np.maximum.at(ups, coarse, cloud.up_m[hits])
    np.maximum.at(ups, _coarse(_cell_indices(tall.points.real, tall.points.imag)),
                  (tall.tops_m - cloud.height_m).astype(np.float32))
    ups = _with_neighbors(ups, np.maximum)
    counts = _with_neighbors(np.bincount(coarse, minlength=len(ups)), np.add)
    nearest = np.full(_SIDE * _SIDE, inf, np.float32)
    np.minimum.at(nearest, fine, ranges)
    chosen = np.flatnonzero(ranges == nearest[fine])
    chosen = chosen[counts[coarse[chosen]] >= _POINTS_MIN]
    cells = _Cells((x_m[chosen] + 1j * y_m[chosen]).astype(complex),
                   cloud.height_m + ups[coarse[chosen]].astype(float), np.full(len(chosen), way_m))
    mount = cloud.mount
    for center, radius_m in robots:
        local = (center - complex(mount.x_m, mount.y_m)) * rect(1.0, -mount.yaw_rad)
        cells = cells.where(np.abs(cells.points - local) > radius_m)
    return cells, counts >= _POINTS_MIN


def _merged(old: _Cells, is_hidden: np.ndarray, found: _Cells) -> _Cells:
    """
    Return one entry for each cell: the oldest, with the highest top.

    A hidden entry stays apart, or a person who steps over a pallet would take it along.
    """
    cells = _Cells(*map(np.concatenate, zip(old, found)))
    column, row = (np.floor(part / _CELL_M).astype(np.int64)
                   for part in (cells.points.real, cells.points.imag))
    keys = (column * 2 ** 32 + row) * 2
    keys[:len(is_hidden)] += is_hidden
    _, first, group = np.unique(keys, return_index=True, return_inverse=True)
    tops_m = np.full(len(first), -inf)
    np.maximum.at(tops_m, group, cells.tops_m)
    return cells.where(first)._replace(tops_m=tops_m)
