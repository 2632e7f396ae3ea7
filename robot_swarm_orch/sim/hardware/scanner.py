# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Laser scans of many robots at once: racks as boxes, robots and others as circles, far culled."""

from functools import lru_cache
from math import cos, hypot, inf, pi, sin

import numpy as np
from robot_swarm_orch.sim.hardware.wall_rays import wall_ranges
from robot_swarm_orch.util.compiled import compiled, IS_COMPILED


class Scanner:
    """Scanners of one kind, one at the centre of each robot, with beams evenly around."""

    def __init__(self, boxes, radius_m: float, beams: int, range_m: float, floors=()):
        """
        Know the boxes (M, 4) [x min, y min, x max, y max; m].

        radius_m: of all robots, or of each. floors: of the building, whose walls are seen too.
        """
        self._floors = floors
        self._boxes = np.array(boxes, dtype=float, order='C').reshape(-1, 4)
        self._radius = radius_m
        self._range = range_m
        self.angle_min_rad = -pi
        self.angle_step_rad = 2.0 * pi / beams
        self._angles = self.angle_min_rad + self.angle_step_rad * np.arange(beams)

    def ranges(self, x, y, yaw, robots=None, others=(), polygons=()) -> np.ndarray:
        """
        Return an array (n, beams) [m] for the robots of the given indices; inf: nothing.

        `others`: (k, 3), circles on the floor, x, y, radius [m]. `polygons`: the corners of each
        robot, () for a round one.
        """
        chosen = np.arange(len(x)) if robots is None else np.asarray(robots, dtype=int)
        result = np.empty((len(chosen), len(self._angles)), dtype=np.float32)
        if IS_COMPILED:
            beam, radii = np.empty((2, *result.shape), np.float32), np.zeros(len(x)) + self._radius
            if polygons:
                radii[list(map(bool, polygons))] = 0.0
            _cast(x, y, yaw, chosen, self._angles, self._boxes, radii, float(self._range), result,
                  beam)
            if len(others):
                _cast_circles(x, y, chosen, np.array(others, dtype=float), float(self._range),
                              result, beam)
            for other, corners in enumerate(polygons):
                if corners:
                    _cast_polygon(x, y, yaw, chosen, other, _as_points(tuple(map(tuple, corners))),
                                  float(self._range), result, beam)
        else:
            angle = yaw[chosen, None] + self._angles
            beam = np.stack([np.cos(angle), np.sin(angle)]).astype(np.float32)
            result.fill(np.inf)
            self._see_boxes(result, x[chosen], y[chosen], beam)
            self._see_robots(result, x, y, chosen, beam, polygons)
            self._see_shapes(result, x, y, yaw, chosen, beam, others, polygons)
        for floor in self._floors:
            np.minimum(result, wall_ranges(floor, x[chosen], y[chosen], yaw[chosen, None]
                                           + self._angles, self._range), out=result)
        result[result > self._range] = np.inf
        return result

    def _see_shapes(self, result, x, y, yaw, chosen, beam, others, polygons):
        """Lower ranges to polygon robots and to circles on the floor."""
        for other, corners in enumerate(polygons):
            if corners and any(robot != other and hypot(x[other] - x[robot], y[other] - y[robot])
                               < self._range + max(hypot(*corner) for corner in corners) + 0.01
                               for robot in chosen.tolist()):
                at = x + 1j * y
                seen = _polygon(np.asarray(corners) @ (1.0, 1j) * np.exp(1j * yaw[other])
                                + (at[other] - at[chosen])[:, None], beam[0] + 1j * beam[1])
                np.minimum(result, seen, out=result, where=(chosen != other)[:, None])
        for other_x, other_y, radius in others:
            gap_x, gap_y = other_x - x[chosen], other_y - y[chosen]
            near = np.flatnonzero(np.hypot(gap_x, gap_y) < self._range + radius)
            if len(near):
                _see_circles(result, near, gap_x[near], gap_y[near], radius, beam)

    def _see_boxes(self, result, x, y, beam):
        """Lower ranges to the boxes in reach (slab method, axis by axis)."""
        boxes = self._boxes
        if not len(boxes):
            return
        gap_x = np.maximum(np.maximum(boxes[:, 0] - x[:, None], x[:, None] - boxes[:, 2]), 0.0)
        gap_y = np.maximum(np.maximum(boxes[:, 1] - y[:, None], y[:, None] - boxes[:, 3]), 0.0)
        robot, box = np.nonzero(gap_x * gap_x + gap_y * gap_y < self._range ** 2)
        if not len(robot):
            return
        inverse = 1.0 / np.where(np.abs(beam) < 1e-6, np.float32(1e-6), beam)
        near, far = None, None
        for axis, centre in enumerate((x, y)):
            rate = inverse[axis, robot]
            one = (boxes[box, axis] - centre[robot]).astype(np.float32)[:, None] * rate
            two = (boxes[box, axis + 2] - centre[robot]).astype(np.float32)[:, None] * rate
            low, high = np.minimum(one, two), np.maximum(one, two)
            near = low if near is None else np.maximum(near, low)
            far = high if far is None else np.minimum(far, high)
        hits = np.flatnonzero((near <= far) & (far > 0.0))
        _lower(result, robot, hits, near.take(hits))

    def _see_robots(self, result, x, y, chosen, beam, polygons=()):
        """Lower ranges to the other robots in reach (ray and circle)."""
        dx, dy = x - x[chosen, None], y - y[chosen, None]
        radius = np.broadcast_to(self._radius, len(x))
        close = dx * dx + dy * dy < (self._range + radius) ** 2
        close[np.arange(len(chosen)), chosen] = False
        if polygons:
            close &= [not corners for corners in polygons]
        robot, other = np.nonzero(close)
        if not len(robot):
            return
        _see_circles(result, robot, dx[robot, other], dy[robot, other], radius[other], beam)


@compiled
def _cast(x, y, yaw, chosen, angles, boxes, radii, range_m, result, beam):
    """
    Write the ranges to boxes and round robots into `result`, and the directions into `beam`.

    These loops give the same bits as `_see_boxes` and `_see_robots`, which serve without Numba.
    """
    single, zero, least = np.float32, np.float32(0.0), np.float32(1e-6)
    rate = np.empty((2, len(angles)), single)
    for row, own in enumerate(chosen):
        seen, bx, by = result[row], beam[0, row], beam[1, row]
        for ray, angle in enumerate(angles):
            seen[ray], bx[ray], by[ray] = inf, cos(yaw[own] + angle), sin(yaw[own] + angle)
            rate[0, ray] = single(1.0) / (least if abs(bx[ray]) < least else bx[ray])
            rate[1, ray] = single(1.0) / (least if abs(by[ray]) < least else by[ray])
        for box in boxes:
            x0, y0, x1, y1 = box[0] - x[own], box[1] - y[own], box[2] - x[own], box[3] - y[own]
            if max(x0, -x1, 0.0) ** 2 + max(y0, -y1, 0.0) ** 2 < range_m ** 2:
                for ray in range(len(angles)):
                    ax, cx = single(x0) * rate[0, ray], single(x1) * rate[0, ray]
                    ay, cy = single(y0) * rate[1, ray], single(y1) * rate[1, ray]
                    near, far = max(min(ax, cx), min(ay, cy)), min(max(ax, cx), max(ay, cy))
                    if near <= far and far > 0.0:
                        seen[ray] = min(seen[ray], max(zero, near))
        for other, radius in enumerate(radii):
            dx, dy = x[other] - x[own], y[other] - y[own]
            if other != own and dx * dx + dy * dy < (range_m + radius) ** 2:
                for ray in range(len(angles)):
                    along = single(dx) * bx[ray] + single(dy) * by[ray]
                    across = single(dx) * by[ray] - single(dy) * bx[ray]
                    depth = single(radius * radius) - across * across
                    if depth > 0.0 and along > 0.0:
                        seen[ray] = min(seen[ray], max(zero, along - np.sqrt(depth)))


@compiled
def _cast_circles(x, y, chosen, circles, range_m, result, beam):
    """Lower `result` to circles (k, 3), as `_see_shapes` does without Numba."""
    single = np.float32
    for row, own in enumerate(chosen):
        seen, bx, by = result[row], beam[0, row], beam[1, row]
        for circle in circles:
            dx, dy, radius = circle[0] - x[own], circle[1] - y[own], circle[2]
            if hypot(dx, dy) < range_m + radius:
                for ray in range(len(seen)):
                    along = single(dx) * bx[ray] + single(dy) * by[ray]
                    across = single(dx) * by[ray] - single(dy) * bx[ray]
                    depth = single(radius * radius) - across * across
                    if depth > 0.0 and along > 0.0:
                        seen[ray] = min(seen[ray], max(single(0.0), along - np.sqrt(depth)))


@compiled
def _cast_polygon(x, y, yaw, chosen, other, corners, range_m, result, beam):
    """Lower `result` to the polygon of the robot `other`, as `_see_shapes` does without Numba."""
    turn = complex(cos(yaw[other]), sin(yaw[other]))
    for row, own in enumerate(chosen):
        center = complex(x[other] - x[own], y[other] - y[own])
        for side in range(len(corners)):
            start, end = corners[side] * turn + center, corners[side - 1] * turn + center
            if own != other and abs(start) < range_m + abs(end - start):
                for ray in range(result.shape[1]):
                    back = complex(beam[0, row, ray], -beam[1, row, ray])
                    one, two = start * back, end * back
                    if (one.imag > 0.0) != (two.imag > 0.0):
                        along = one.real + (two.real - one.real) * one.imag / (one - two).imag
                        if 0.0 < along < result[row, ray]:
                            result[row, ray] = along


@lru_cache(256)
def _as_points(corners):
    """Return the corners of a polygon as an array of x + iy."""
    return np.asarray(corners) @ (1.0, 1j)


def _see_circles(result, rows, dx, dy, radius, beam):
    """Lower some rows of `result`, each to a circle; a row may be listed several times."""
    bx, by = beam[0, rows], beam[1, rows]
    dx, dy = dx.astype(np.float32)[:, None], dy.astype(np.float32)[:, None]
    along = dx * bx + dy * by
    across = dx * by - dy * bx
    depth = np.float32(np.square(radius)).reshape(-1, 1) - across * across
    hits = np.flatnonzero((depth > 0.0) & (along > 0.0))
    _lower(result, rows, hits, along.take(hits) - np.sqrt(depth.take(hits)))


def _polygon(corners, beams):
    """Return how far along beams (n, beams) a polygon (n, corners) is met [m]; all as x + iy."""
    one = corners[:, None, :] * beams.conj()[:, :, None]
    two = np.roll(one, 1, axis=2)
    crosses = (one.imag > 0.0) != (two.imag > 0.0)
    along = one.real + (two.real - one.real) * one.imag / np.where(crosses, (one - two).imag, 1.0)
    return np.where(crosses & (along > 0.0), along, np.inf).min(axis=2).astype(np.float32)


def _lower(result, rows, hits, ranges):
    """Lower `result` to the ranges of `hits`, which are flat indices into `result[rows]`."""
    beams = result.shape[1]
    row, ray = np.divmod(hits, beams)
    np.minimum.at(result.reshape(-1), rows[row] * beams + ray, np.maximum(ranges, 0.0))
