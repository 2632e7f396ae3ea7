# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Levels a point cloud, and reduces it to a polar grid and to the beams of a horizontal lidar.

A cloud can have 100,000 points and is read in the control tick, by NumPy alone. So the points are
taken in blocks that stay in the processor's cache, and all later steps work on the grid.
"""

from math import inf, pi
from typing import Iterator, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.domain.transforms import Transform, yaw_of
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep

RANGE_M = 6.0
"""How far the grid reaches from the sensor; its last bin has all that is farther."""

CELL_M = 0.05
BINS = round(RANGE_M / CELL_M) + 3

_NEAREST_M = 0.001  # drivers put a point without an echo at the origin
_FARTHEST_M = 1000.0
_BLOCK = 16_000  # points


class Hits(NamedTuple):
    """For each cell of the grid with obstacle points: the nearest, and the extent of all."""

    beams: np.ndarray
    ranges_m: np.ndarray
    points: np.ndarray  # x + iy
    bottoms_m: np.ndarray  # above the base frame
    tops_m: np.ndarray
    counts: np.ndarray


class _Block(NamedTuple):
    """Usable points in the level frame."""

    rows: np.ndarray  # in the cloud
    beams: np.ndarray  # the index of the direction
    ranges_m: np.ndarray  # horizontal
    up_m: np.ndarray  # from the sensor


class _Points(NamedTuple):
    """A cloud as it was sent, and how it is read."""

    xyz: np.ndarray
    rotation: np.ndarray  # into the level frame
    beam_count: int
    nearest_m: float
    highest_m: float  # above the sensor

    def blocks(self) -> Iterator[_Block]:
        for first in range(0, len(self.xyz), _BLOCK):
            with np.errstate(invalid='ignore', over='ignore'):
                x, y, z = self.levelled(self.xyz[first:first + _BLOCK])
                ranges, beams = np.sqrt(x * x + y * y), beams_of(x, y, self.beam_count)
            rows = ((ranges > self.nearest_m) & (ranges < _FARTHEST_M) & (z <= self.highest_m)
                    & (z > -_FARTHEST_M)).nonzero()[0]
            yield _Block(rows + first, beams[rows], ranges[rows], z[rows])

    def levelled(self, xyz: np.ndarray) -> Sequence[np.ndarray]:
        """Return x, y and z; most sensors are level, so that most weights are 0."""
        columns = []
        for weights in self.rotation.tolist():
            total, *others = (np.multiply(column, weight, dtype=np.float32)
                              for weight, column in zip(weights, xyz.T) if not abs(weight) < 1e-9)
            for term in others:
                total += term
            columns.append(total)
        return columns


class LevelCloud(NamedTuple):
    """A cloud in a level frame at the sensor, as a grid of directions and `BINS`."""

    mount: Mount
    height_m: float  # of the sensor above the base frame
    beam_count: int
    slopes: np.ndarray  # upwards, of the lowest beam that got so far; inf: none
    farthest_m: np.ndarray  # by direction, of the points of the floor; 0: none
    nearest_m: float  # of all points
    hits: Hits
    points: _Points


def beams_of(x_m: np.ndarray, y_m: np.ndarray, count: int) -> np.ndarray:
    """Return the nearest of `count` directions, the first of which points backwards."""
    turns = np.arctan2(y_m, x_m)
    turns *= count / (2.0 * pi)
    turns += 0.5 * count + 0.5
    beams = turns.astype(np.int32)
    beams[beams >= count] = 0
    return np.asarray(beams)


def bins_of(ranges_m: np.ndarray) -> np.ndarray:
    """Return the grid's bin of each range."""
    return np.minimum(ranges_m * (1.0 / CELL_M), BINS - 1).astype(np.int32)


def level(xyz: np.ndarray, pose: Transform, model: SensorModel) -> LevelCloud:
    """
    Return rows of (x, y, z), in the frame that has `pose` on the base, as a level cloud.

    Points above the model's heights are left out: a beam to the ceiling shows no free floor.
    """
    x_m, y_m, z_m, a, b, c, w = pose
    rotation = np.eye(3) + 2.0 * np.array([[-b * b - c * c, a * b - c * w, a * c + b * w],
                                           [a * b + c * w, -a * a - c * c, b * c - a * w],
                                           [a * c - b * w, b * c + a * w, -a * a - b * b]])
    mount = Mount(x_m, y_m, yaw_of(pose[3:]))
    turned = (rotation[0] + 1j * rotation[1]) * np.exp(-1j * mount.yaw_rad)
    rotation[0], rotation[1] = turned.real, turned.imag
    count = round(360.0 / model.cloud_step_deg)
    points = _Points(xyz, rotation, count, max(_NEAREST_M, model.body_range_m),
                     model.max_height_m - z_m)
    slopes, farthest = np.full(count * BINS, inf, np.float32), np.zeros(count, np.float32)
    obstacles, nearest_m = _ObstacleGrid(count * BINS), inf
    for block in points.blocks():
        cells = (block.beams * BINS + bins_of(block.ranges_m)).astype(np.intp)
        np.minimum.at(slopes, cells, block.up_m / block.ranges_m)
        nearest_m = min(nearest_m, float(block.ranges_m.min(initial=inf)))
        is_obstacle = block.up_m >= model.min_height_m - z_m
        floor, others = (~is_obstacle).nonzero()[0], is_obstacle.nonzero()[0]
        np.maximum.at(farthest, block.beams[floor], block.ranges_m[floor])
        obstacles.add(cells[others], block.rows[others], block.ranges_m[others],
                      block.up_m[others])
    table = np.minimum.accumulate(slopes.reshape(-1, BINS)[:, ::-1], axis=1)[:, ::-1]
    return LevelCloud(mount, z_m, count, table, farthest, nearest_m, obstacles.hits(points, z_m),
                      points)


class _ObstacleGrid:
    """Collects the obstacle points of one cloud by cell."""

    def __init__(self, size: int):
        self._counts, self._nearest = np.zeros(size, np.intp), np.full(size, 2 ** 63 - 1, np.int64)
        self._lowest, self._highest = (np.full(size, start, np.float32) for start in (inf, -inf))

    def add(self, cells: np.ndarray, rows: np.ndarray, ranges_m: np.ndarray,
            up_m: np.ndarray) -> None:
        # Positive floats sort like their bits, so one pass finds the nearest point and its row.
        np.minimum.at(self._nearest, cells, ranges_m.view(np.int32).astype(np.int64) << 32 | rows)
        np.minimum.at(self._lowest, cells, up_m)
        np.maximum.at(self._highest, cells, up_m)
        np.add.at(self._counts, cells, 1)

    def hits(self, points: _Points, height_m: float) -> Hits:
        cells = (self._counts > 0).nonzero()[0]
        nearest = self._nearest[cells]
        x_m, y_m, _ = points.levelled(points.xyz[nearest & 0xFFFFFFFF])
        return Hits(cells // BINS, (nearest >> 32).astype(np.int32).view(np.float32),
                    (x_m + 1j * y_m).astype(complex), height_m + self._lowest[cells],
                    height_m + self._highest[cells], self._counts[cells])


def _extremes(pick: np.ufunc, start: float, keys: np.ndarray, values: np.ndarray,
              size: int) -> np.ndarray:
    found = np.full(size, start, values.dtype)
    pick.at(found, keys, values)
    return found


def flatten(cloud: LevelCloud, taken_s: float) -> Tuple[Sweep, np.ndarray]:
    """
    Return a cloud as a sweep, and whether each beam ends on an obstacle.

    A beam ends at its nearest obstacle, or else at its farthest point of the floor. Without any
    point it is NaN.
    """
    count = cloud.beam_count
    nearest = _extremes(np.minimum, inf, cloud.hits.beams, cloud.hits.ranges_m, count)
    farthest = np.where(cloud.farthest_m > 0.0, cloud.farthest_m, np.float32(np.nan))
    ranges = np.where(nearest < inf, nearest, farthest)
    return Sweep(ranges, -pi, 2.0 * pi / count, 0.0, inf, taken_s), nearest < inf


def reach_m(cloud: LevelCloud, beams: np.ndarray, lowest: np.ndarray,
            highest: np.ndarray) -> np.ndarray:
    """Return for some directions how far any beam between two slopes got; 0 if there is none."""
    lows = _extremes(np.minimum, inf, beams, lowest.astype(np.float32), cloud.beam_count)
    highs = _extremes(np.maximum, -inf, beams, highest.astype(np.float32), cloud.beam_count)
    found = [(np.zeros(0), np.zeros(0))]
    for block in cloud.points.blocks():
        slopes = block.up_m / block.ranges_m
        some = ((slopes >= lows[block.beams]) & (slopes <= highs[block.beams])).nonzero()[0]
        found.append((4.0 * block.beams[some] + np.arctan(slopes[some]), block.ranges_m[some]))
    keys, ranges_m = map(np.concatenate, zip(*found))  # keys sort by direction, then by slope
    order = keys.argsort()
    bounds = keys[order].searchsorted(4.0 * beams + np.arctan((lowest, highest)))
    farthest = np.maximum.reduceat(np.append(ranges_m[order], 0.0), bounds.T.ravel())
    return np.where(bounds[0] < bounds[1], farthest[::2], 0.0)
