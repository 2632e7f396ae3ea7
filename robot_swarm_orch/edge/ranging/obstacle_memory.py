# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Remembers the obstacles of a point cloud until a beam shows that they are gone.

A low obstacle falls between two rings as the robot comes closer, and then below the lowest one. So
each occupied cell of the floor is kept in the odometry frame, with the height of its top. It is
free again only when a beam has passed through it below that top. Time frees nothing.

Beams pass beneath raised forks or a table top. A thin thing under which that has been seen is
`raised`: only a beam at its own height frees it.
"""

from cmath import rect
from dataclasses import replace
from math import inf, isfinite, pi
from typing import NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.edge.poses import compose, distance_m, ORIGIN, pose_at, relative
from robot_swarm_orch.edge.ranging.clouds import (
    beams_of, BINS, bins_of, CELL_M, Hits, LevelCloud, RANGE_M, reach_m)
from robot_swarm_orch.edge.ranging.coverage import Coverage
from robot_swarm_orch.types import Motion, Odometry, Pose

_SIDE = 2 * round(RANGE_M / CELL_M) + 8  # cells, with a border
_BELOW_TOP_M = 0.03  # a beam that only grazes the top proves nothing
_SAME_VIEW_M, _SAME_BEAM_M = 0.01, 0.002  # without more motion, the beam that hit can also clear
_STANDS_M = 0.0005  # from cloud to cloud
_TURN_M = 0.02  # a turn by a radian changes the heights of beams like a step of this length
_IN_FULL_VIEW_M = 0.15  # with beams so far below its top, a cell is replaced by what is seen now
_POINTS_MIN = 2  # a single point is dust or noise
_BEYOND = 2  # a beam that ends within so many bins of a cell may have met it
_THIN_M, _THIN_POINTS_MIN = 0.1, 4  # of what can count as raised
_EDGE_M = 0.01  # a beam so near to the middle of a raised thing would meet it
_NEIGHBORS = np.array([[-1], [0], [1]])
_STALE_S = 0.5  # older odometry does not say where a cloud was taken
_JUMP_M, _JUMP_RAD = 0.1, 0.1  # odometry that moves so much more than its speeds has been reset
_SPEED_UP_MPS, _SPEED_UP_RADPS = 1.0, 3.0  # each second, between two measurements of the speeds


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
    bottoms_m: np.ndarray  # of the points that were seen
    tops_m: np.ndarray
    seen_tops_m: np.ndarray  # without what it has taken over from other cells
    is_raised: np.ndarray
    since_m: np.ndarray  # the way that the sensor had gone when it first saw the cell, or stood

    def where(self, chosen: np.ndarray) -> '_Cells':
        return _Cells(*(values[chosen] for values in self))


class ObstacleMemory:
    """The obstacles that one sensor has seen, and has not seen gone."""

    def __init__(self) -> None:
        """Remember nothing."""
        self._cells = _Cells(*(np.zeros(0, kind)
                               for kind in (complex, float, float, float, bool, float)))
        self._pose = ORIGIN  # of the base in the memory's frame, which never jumps
        self._last: Optional[Odometry] = None  # as of the last cloud
        self._measured: Optional[Odometry] = None  # the newest when that cloud was read
        self._nearest_m = inf  # of all echoes: the sensor may be blind within that
        self._way_m = 0.0
        self._unchecked_m, self._has_left_start = inf, False

    def update(self, cloud: LevelCloud, is_trusted: np.ndarray, taken_s: float,
               vantage: Vantage) -> Coverage:
        """Take in the trusted directions of a cloud; return all obstacles, and no free floor."""
        before_m = self._way_m
        is_located = self._move(vantage.odometry, taken_s)
        is_trusted = is_trusted & is_located
        sensor = compose(self._pose, Pose(*cloud.mount[:3]))
        origin, turn = complex(sensor.x_m, sensor.y_m), rect(1.0, sensor.yaw_rad)
        self._nearest_m = min(self._nearest_m, cloud.nearest_m)
        slopes = cloud.slopes.copy()
        # In a trusted direction without any point, no echo is stated to mean free: a level beam.
        is_silent = slopes[:, 0] == inf
        slopes[is_silent] = 0.0
        slopes[~is_trusted] = inf
        self._leave_start(cloud, float(slopes[:, 0].min()), vantage.body_m)

        points, center = self._cells.points, complex(self._pose.x_m, self._pose.y_m)
        old = self._cells.where((np.abs(points - origin) < RANGE_M)
                                & (np.abs(points - center) >= vantage.body_m))
        local = (old.points - origin) / turn
        ranges, beams = np.abs(local), beams_of(local.real, local.imag, cloud.beam_count)
        # The steepest slope at which a beam still meets each cell.
        meets = (self._sure_tops_m(old) - cloud.height_m) / np.maximum(ranges, CELL_M)
        is_passed = slopes[beams, bins_of(ranges) + _BEYOND] <= meets
        is_passed &= ~is_silent[beams] | (ranges > self._nearest_m + _BEYOND * CELL_M)
        # This reads the cloud again, so it leaves out what is hit right now.
        is_passed &= ~old.is_raised
        if (raised := old.is_raised & is_trusted[beams] & ~_is_hit(cloud, beams, ranges)).any():
            is_passed[raised] = self._are_pierced(cloud, old.where(raised), beams[raised],
                                                  np.maximum(ranges[raised], CELL_M))
        tall = old._replace(points=local).where(
            ~is_passed & ~old.is_raised & (old.seen_tops_m > cloud.height_m))
        found, tops_grid = _find(cloud, slopes, tall, vantage.robots, self._way_m)

        # The lowest beam climbs up a face as the robot comes closer, and the face's cells with it.
        lowest, around_m = slopes[beams, 0], tops_grid[_coarse(local)]
        lowest_m = cloud.height_m + lowest * np.maximum(ranges, CELL_M)
        climbed_m = np.clip(-lowest, 0.0, None) * (self._way_m - before_m + CELL_M)
        is_climbed = (lowest_m - climbed_m <= old.tops_m) & ~old.is_raised
        old = old._replace(tops_m=np.where(is_climbed, np.maximum(old.tops_m, around_m),
                                           old.tops_m))
        if self._way_m - before_m < _STANDS_M:  # the beams that hit now can also clear
            old.since_m[is_climbed & (around_m > -inf)] = self._way_m
        is_hidden = lowest_m > self._sure_tops_m(old)
        is_replaced = ((lowest_m <= old.tops_m - _IN_FULL_VIEW_M) & ~old.is_raised & (
            around_m >= np.minimum(old.seen_tops_m - _IN_FULL_VIEW_M, cloud.height_m)))
        is_kept = ~(is_passed | is_replaced)

        self._cells = _merged(old.where(is_kept), is_hidden[is_kept],
                              found._replace(points=origin + turn * found.points))
        return self._coverage(cloud, (self._cells.points - origin) / turn, slopes)

    def _move(self, odometry: Odometry, taken_s: float) -> bool:
        """Follow the robot to where it took a cloud; return False if that is not known."""
        before, self._measured = self._measured or odometry, odometry
        pose = pose_at(_with_mean_yaw_rate(before, odometry, taken_s), taken_s)
        if not (abs(taken_s - odometry.taken_s) <= _STALE_S
                and isfinite(pose.x_m + pose.y_m + pose.yaw_rad)):
            return False
        now = Odometry(pose, odometry.motion, taken_s)
        step = _step(self._last or now, now)
        self._last, self._pose = now, compose(self._pose, step)
        self._way_m += distance_m(ORIGIN, step) + _TURN_M * abs(step.yaw_rad)
        return True

    def _leave_start(self, cloud: LevelCloud, slope: float, body_m: float) -> None:
        """Note how far it is to the floor that the lowest beam could show at the start."""
        if slope < inf and not self._has_left_start:
            blind_m = min(RANGE_M, cloud.height_m / -slope) if slope < 0.0 else 0.0
            front_m = max(0.0, body_m - abs(complex(*cloud.mount[:2])))
            away_m = distance_m(ORIGIN, self._pose)
            self._unchecked_m = max(0.0, blind_m - front_m - away_m)
            # A first cloud without its lower beams must not decide this for good.
            self._has_left_start = away_m > CELL_M and not self._unchecked_m

    def _is_same_view(self, cells: _Cells) -> np.ndarray:
        return np.asarray(self._way_m - cells.since_m < _SAME_VIEW_M)

    def _sure_tops_m(self, cells: _Cells) -> np.ndarray:
        """Return the heights up to which a beam is certain to hit."""
        below_m = np.where(cells.is_raised, _EDGE_M, _BELOW_TOP_M)
        return np.asarray(cells.tops_m - np.where(self._is_same_view(cells), -_SAME_BEAM_M,
                                                  below_m))

    def _are_pierced(self, cloud: LevelCloud, cells: _Cells, beams: np.ndarray,
                     ranges_m: np.ndarray) -> np.ndarray:
        """Return which cells a beam has passed between their bottom and their top."""
        half_m = 0.5 * (cells.tops_m - cells.bottoms_m)
        middle_m = cells.bottoms_m + half_m - cloud.height_m
        half_m = np.maximum(_EDGE_M, half_m + np.where(self._is_same_view(cells), _SAME_BEAM_M,
                                                       -_EDGE_M))
        return np.asarray(reach_m(cloud, beams, (middle_m - half_m) / ranges_m,
                                  (middle_m + half_m) / ranges_m) > ranges_m + _BEYOND * CELL_M)

    def _coverage(self, cloud: LevelCloud, local: np.ndarray, slopes: np.ndarray) -> Coverage:
        """Return the nearest cell of each direction; `slopes` are those of the lowest beams."""
        count, ranges = cloud.beam_count, np.abs(local)
        beams = beams_of(local.real, local.imag, count)
        order = np.lexsort((ranges, beams))
        beams, first = np.unique(beams[order], return_index=True)
        cells, ranges = self._cells.where(order[first]), ranges[order[first]]
        tops_m, lowest = self._sure_tops_m(cells), slopes[beams, 0]
        above_m = np.maximum(0.0, cloud.height_m - tops_m)
        with np.errstate(divide='ignore', invalid='ignore'):
            hidden_m = np.where(lowest < 0.0, above_m / -lowest, np.where(above_m > 0.0, inf, 0.0))
            is_seen = _is_hit(cloud, beams, ranges) | _stops_beam(
                cloud, slopes, beams, ranges, tops_m)
        return Coverage(
            complex(*cloud.mount[:2]), cloud.mount.yaw_rad - pi, beams * (2.0 * pi / count),
            ranges.astype(np.float32), np.zeros(len(beams), np.float32),
            np.full(len(beams), 2.0 * pi, np.float32), hidden_m=hidden_m.astype(np.float32),
            is_seen=is_seen, unchecked_m=min(self._unchecked_m, RANGE_M))


def _is_hit(cloud: LevelCloud, beams: np.ndarray, ranges_m: np.ndarray) -> np.ndarray:
    """Return at which places a cloud has obstacle points."""
    hits = np.append(cloud.hits.beams * BINS + bins_of(cloud.hits.ranges_m), inf)  # ascending
    cells = beams * BINS + bins_of(ranges_m)
    return np.asarray(hits[hits.searchsorted(cells - 1)] <= cells + 1)


def _stops_beam(cloud: LevelCloud, slopes: np.ndarray, beams: np.ndarray, ranges_m: np.ndarray,
                tops_m: np.ndarray) -> np.ndarray:
    """Return at which places a beam ends above the floor, if too low to count as an obstacle."""
    bins = np.minimum(bins_of(ranges_m), BINS - 1 - _BEYOND)
    arrives = slopes[beams, np.maximum(bins - _BEYOND, 0)]
    heights_m = cloud.height_m + arrives * ranges_m
    return np.asarray((heights_m <= tops_m)
                      & (heights_m + arrives * _BEYOND * CELL_M > _BELOW_TOP_M)
                      & (cloud.height_m + slopes[beams, bins + _BEYOND] * ranges_m > tops_m))


def _with_mean_yaw_rate(before: Odometry, newest: Odometry, since_s: float) -> Odometry:
    """
    Return the newest odometry with its mean yaw rate since a moment, judged by an earlier one.

    The newest rate alone misplaces a cloud when a turn begins or ends. Beams beside an obstacle
    would then seem to pass through it.
    """
    apart_s = newest.taken_s - before.taken_s
    rate = newest.motion.yaw_rate_radps
    change = before.motion.yaw_rate_radps - rate
    if not (0.0 < apart_s <= _STALE_S and isfinite(change)):
        return newest
    share = min(1.0, max(0.0, 0.5 * (newest.taken_s - since_s) / apart_s))
    return replace(newest, motion=Motion(newest.motion.speed_mps, rate + share * change))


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


def _coarse(points: np.ndarray) -> np.ndarray:
    """Return the flat indices of cells of twice the size, in the sensor's frame."""
    column, row = ((part * (0.5 / CELL_M) + _SIDE // 4).astype(np.intp)
                   for part in (points.real, points.imag))
    return np.asarray(column * (_SIDE // 2) + row)


def _around(cells: np.ndarray, values: np.ndarray, combine: np.ufunc, start: float) -> np.ndarray:
    """Return a flat coarse grid with the values in each cell and the eight around it combined."""
    grid = np.full((_SIDE // 2) ** 2, start, np.float32)
    combine.at(grid, cells, values.astype(np.float32))
    for step in (1, _SIDE // 2):
        grid[step:-step] = combine(grid[step:-step], combine(grid[:-2 * step], grid[2 * step:]))
    return grid


def _find(cloud: LevelCloud, slopes: np.ndarray, tall: _Cells,
          robots: Sequence[Tuple[complex, float]], way_m: float) -> Tuple[_Cells, np.ndarray]:
    """
    Return the occupied cells in the sensor's frame, and the top around each coarse cell.

    A cell has the highest top around it. Otherwise a shoe would stay behind when a person leaves.
    `tall` cells that still stand count too, since the minimum range can hide their upper part.
    """
    is_used = (cloud.hits.ranges_m < RANGE_M) & (slopes[cloud.hits.beams, 0] < inf)
    hits = Hits(*(values[is_used] for values in cloud.hits))
    coarse = _coarse(hits.points)
    counts = _around(coarse, hits.counts, np.add, 0.0)
    bottoms_m = _around(coarse, hits.bottoms_m, np.minimum, inf)[coarse].astype(float)
    tops_grid = _around(coarse, hits.tops_m, np.maximum, -inf)
    tops_grid[counts < _POINTS_MIN] = -inf
    seen_m = tops_grid[coarse].astype(float)
    tops_m = np.maximum(
        seen_m, _around(_coarse(tall.points), tall.seen_tops_m, np.maximum, -inf)[coarse])
    # Beams pass beside the edge of anything, so the directions on both sides must agree.
    beneath = slopes[(hits.beams + _NEIGHBORS) % cloud.beam_count,
                     bins_of(hits.ranges_m + 2 * _BEYOND * CELL_M)].max(axis=0)
    is_raised = ((cloud.height_m + beneath * hits.ranges_m < bottoms_m - _EDGE_M)
                 & (tops_m - bottoms_m < _THIN_M) & (counts[coarse] >= _THIN_POINTS_MIN))
    is_kept = counts[coarse] >= _POINTS_MIN
    mount = cloud.mount
    for center, radius_m in robots:
        local = (center - complex(mount.x_m, mount.y_m)) * rect(1.0, -mount.yaw_rad)
        is_kept &= np.abs(hits.points - local) > radius_m
    cells = _Cells(hits.points, bottoms_m, tops_m, seen_m, is_raised, np.full(len(coarse), way_m))
    return cells.where(is_kept), tops_grid


def _merged(old: _Cells, is_hidden: np.ndarray, found: _Cells) -> _Cells:
    """
    Return one entry for each cell: the oldest, with all heights that were seen.

    A hidden entry stays apart, or a person who steps over a pallet would take it along.
    """
    cells = _Cells(*map(np.concatenate, zip(old, found)))
    column, row = (np.floor(part / CELL_M).astype(np.int64)
                   for part in (cells.points.real, cells.points.imag))
    keys = (column * 2 ** 32 + row) * 2
    keys[:len(is_hidden)] += is_hidden
    _, first, group = np.unique(keys, return_index=True, return_inverse=True)
    merged = cells.where(first)
    np.minimum.at(merged.bottoms_m, group, cells.bottoms_m)
    np.maximum.at(merged.tops_m, group, cells.tops_m)
    np.maximum.at(merged.seen_tops_m, group, cells.seen_tops_m)
    merged.is_raised[group[cells.is_raised]] = True
    return merged._replace(
        is_raised=merged.is_raised & (merged.tops_m - merged.bottoms_m < _THIN_M))
