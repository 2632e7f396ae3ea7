# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Distances to walls, in a frame whose axes follow the building."""

from copy import copy
from math import ceil, cos, sin, sqrt
from typing import Mapping, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.safety import wall_clearance_m
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.occupancy import turn_of_walls
from robot_swarm_orch.maps.sensed_walls import open_edges
from robot_swarm_orch.site.format import errors_in, number_of
from robot_swarm_orch.site.narrow import NARROW_GAP_M
from robot_swarm_orch.util.documents import Json
from scipy.ndimage import map_coordinates

EPSILON_M = 1e-6
_CELLS_MAX, _CORNERS_MAX = 3_000_000, 16_000_000
_STEP_MIN_M = 0.03
_FREE_MAX_M = 5.0
_ROUNDING_M = 0.002
_BODIES_APART_M = 0.5


def lengths(vectors: np.ndarray) -> np.ndarray:
    """Return the lengths of vectors (..., 2)."""
    return np.hypot(vectors[..., 0], vectors[..., 1])


def left_of(vectors: np.ndarray) -> np.ndarray:
    """Return the unit vectors that point to the left of vectors (..., 2)."""
    return vectors[..., ::-1] * (-1.0, 1.0) / lengths(vectors)[..., None]


def robot_of(site: Mapping[str, Json]) -> RobotConfig:
    """Return a robot of the size that the content of a site file allows."""
    default = RobotConfig()
    with errors_in('the robots of the site: '):
        return RobotConfig(
            footprint_radius_m=number_of(site, 'footprint_radius_m', default.footprint_radius_m),
            position_error_m=number_of(site, 'pose_error_m', default.position_error_m))


def _gap_m(robot: RobotConfig) -> float:
    """To a lidar, another robot is a wall that is off by its own pose error."""
    return (wall_clearance_m(robot, is_ahead=True) + robot.footprint_radius_m
            + robot.position_error_m)


def least_distances_m(robot: RobotConfig) -> Tuple[float, float]:
    """
    Return how close a node may be to another, and to a lane, where nothing else fits.

    Both are less than a gap only for large pose errors, with which bodies are still far apart.
    """
    room_m = robot.footprint_radius_m + robot.position_error_m + _ROUNDING_M
    bodies_m = 2.0 * robot.footprint_radius_m + _BODIES_APART_M
    if bodies_m >= 2.0 * room_m:
        return (min(bodies_m, _gap_m(robot)),) * 2
    return 2.0 * room_m, room_m


def _distances(free: np.ndarray, pixel_m: float,
               is_framed: bool = True) -> Tuple[np.ndarray, float]:
    """Return exact distances to walls at the corners of divided pixels, and their pitch [m]."""
    import cv2
    parts = max(1, min(ceil(pixel_m / _STEP_MIN_M), int(sqrt(_CORNERS_MAX / free.size))))
    free = np.pad(free.repeat(parts, axis=0).repeat(parts, axis=1), 1,
                  constant_values=not is_framed)
    corners = free[1:, 1:] & free[1:, :-1] & free[:-1, 1:] & free[:-1, :-1]
    room: np.ndarray = cv2.distanceTransform(corners.view('u1'), cv2.DIST_L2,
                                             cv2.DIST_MASK_PRECISE)
    room *= pixel_m / parts
    return room, pixel_m / parts


class Space:
    """
    The floor as robots of one size can use it. Unknown and keep-out floor count as walls.

    gap_m: the least distance between two robots. side_m, ahead_m: from a robot to a wall beside
    it, and to one that it drives towards. grid: `room_m` at multiples of `step_m`, as [y, x].
    tight_gap_m, beside_m: see `least_distances_m`.
    wide: the space of ordinary lanes, which is this one unless it came from `with_narrow_lanes`.
    """

    def __init__(self, floor: Floor, robot: RobotConfig):
        """Measure a floor; raises SiteError if it is all kept out of."""
        import cv2
        self.floor, self.wide, self.radius_m = floor, self, robot.footprint_radius_m
        self.side_m = wall_clearance_m(robot)
        self.ahead_m = wall_clearance_m(robot, is_ahead=True)
        self.gap_m = _gap_m(robot)
        self.tight_gap_m, self.beside_m = least_distances_m(robot)
        self.clearance_m = 2.0 * (robot.footprint_radius_m + robot.position_error_m)
        drivable = floor.drivable
        self.area_m2 = int(np.count_nonzero(drivable)) * floor.resolution_m ** 2
        need(self.area_m2 > 0, 'all free floor is kept out of: check the keep-out mask and areas')
        self._room_m, self._pitch_m = _distances(drivable, floor.resolution_m)
        self._room_m -= self._pitch_m ** 2 / (4.0 * self.side_m)  # error of interpolation
        turn = turn_of_walls(floor)
        self.yaw_rad = turn + floor.origin[2]
        self._axes = np.array([[cos(turn), sin(turn)], [-sin(turn), cos(turn)]])
        columns, rows = np.concatenate(cv2.findContours(
            drivable.view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0])[:, 0].T
        outline = np.column_stack(floor.middles(rows, columns)) @ self._axes.T
        self._corner, size = outline.min(axis=0), np.ptp(outline, axis=0)
        self.step_m = max(_STEP_MIN_M, sqrt(size.prod() / _CELLS_MAX))
        self._size_m = size
        self.grid = self._sampled()

    def with_narrow_lanes(self) -> 'Space':
        """
        Return the space of robots that may steer by their lidar, and so come close to walls.

        What no lidar sees keeps its ordinary distance: its `room_m` is that much less.
        """
        floor, space = self.floor, copy(self)
        space.side_m = space.ahead_m = self.radius_m + NARROW_GAP_M - _ROUNDING_M
        if space.side_m >= self.side_m:
            return self
        unseen = open_edges(floor, self.radius_m)
        if floor.keep_out is not None:
            unseen |= floor.keep_out
        if unseen.any():
            room_m = _distances(~unseen, floor.resolution_m, is_framed=False)[0]
            room_m -= self.side_m - space.side_m
            space._room_m = np.minimum(self._room_m, room_m.clip(min=0.0, out=room_m), out=room_m)
            space.grid = space._sampled()
        return space

    def _sampled(self) -> np.ndarray:
        xs, ys = (np.arange(0.0, side + self.step_m, self.step_m) for side in self._size_m)
        return np.array([self.room_m(np.column_stack([xs, np.full_like(xs, y)])) for y in ys])

    def from_map(self, point: Point) -> np.ndarray:
        """Return a point of the map frame in this one."""
        return self._axes @ self.floor.from_map(*point) - self._corner

    def to_map(self, point: np.ndarray) -> Point:
        """Return a point in the map frame, rounded for a site file."""
        x, y = self.floor.to_map(*((point + self._corner) @ self._axes))
        return round(float(x), 4) + 0.0, round(float(y), 4) + 0.0

    def room_m(self, points: np.ndarray) -> np.ndarray:
        """Return the distance from points (..., 2) to the nearest wall."""
        x, y = ((points.reshape(-1, 2) + self._corner) @ self._axes).T / self._pitch_m
        return map_coordinates(self._room_m, [len(self._room_m) - 1 - y, x],
                               order=1).reshape(points.shape[:-1])

    def at(self, cells: np.ndarray, points: np.ndarray) -> np.ndarray:
        """Return the values nearest to points (..., 2) of an array like `grid`."""
        index = (points / self.step_m + 0.5).astype(int)
        return cells[index[..., 1].clip(0, cells.shape[0] - 1),
                     index[..., 0].clip(0, cells.shape[1] - 1)]

    def ridge(self, low_m: float, high_m: float) -> np.ndarray:
        """Return the points of the grid that are midway between walls, with room in a range."""
        room = self.grid[1:-1, 1:-1]
        is_ridge = np.zeros(room.shape, bool)
        for one, two in ((self.grid[:-2, 1:-1], self.grid[2:, 1:-1]),
                         (self.grid[1:-1, :-2], self.grid[1:-1, 2:])):
            is_ridge |= (room >= one) & (room >= two) & (2 * room - one - two > 0.25 * self.step_m)
        rows, columns = np.nonzero(is_ridge & (room >= low_m) & (room < high_m))
        widest_first = np.argsort(-room[rows, columns], kind='stable')
        return (np.column_stack([columns, rows])[widest_first] + 1) * self.step_m

    def least_room_m(self, start: np.ndarray, end: np.ndarray) -> float:
        """Return the distance from a lane to the nearest wall."""
        count = int(lengths(end - start) / _STEP_MIN_M) + 2
        return float(self.room_m(np.linspace(start, end, count)).min())

    def are_drivable(self, starts: np.ndarray, ends: np.ndarray,
                     tolerance_m: float = 0.0) -> np.ndarray:
        """Return for lanes (N, 2) whether the limiter lets a robot drive them to either end."""
        length_m = lengths(ends - starts).clip(min=EPSILON_M)
        along, beyond_m = (ends - starts) / length_m[:, None], self.ahead_m - self.side_m
        reach_m = self.reach_m(starts - beyond_m * along, along, length_m + 2.0 * beyond_m,
                               self.side_m - tolerance_m)
        return np.isinf(reach_m)

    def are_narrow(self, starts: np.ndarray, ends: np.ndarray) -> np.ndarray:
        """Return for lanes (N, 2) whether they lack the clearance of ordinary lanes."""
        if self.wide is self:
            return np.zeros(len(starts), bool)
        return ~self.wide.are_drivable(starts, ends, _ROUNDING_M)

    def free_m(self, start: np.ndarray, end: np.ndarray) -> float:
        """Return the width of the free strip to the left of a lane."""
        pixel_m = self.floor.resolution_m
        points = np.linspace(start, end, int(lengths(end - start) / pixel_m) + 2)
        reach_m = self.reach_m(points, np.broadcast_to(left_of(end - start), points.shape),
                               np.full(len(points), _FREE_MAX_M), max(pixel_m, _STEP_MIN_M))
        return max(min(float(reach_m.min()), _FREE_MAX_M), float(self.room_m(points).min()))

    def reach_m(self, starts: np.ndarray, along: np.ndarray, limit_m: np.ndarray,
                radius_m: float) -> np.ndarray:
        """Return where discs that move along rays first touch a wall; inf if not by the limit."""
        reach_m, moving = np.zeros(len(starts)), np.arange(len(starts))
        while len(moving):
            so_far_m = reach_m[moving]
            spare_m = self.room_m(starts[moving] + so_far_m[:, None] * along[moving]) - radius_m
            is_free, is_done = spare_m >= 0.0, so_far_m >= limit_m[moving]
            next_m = np.minimum(so_far_m + spare_m.clip(min=_STEP_MIN_M), limit_m[moving])
            reach_m[moving[is_free]] = np.where(is_done, np.inf, next_m)[is_free]
            moving = moving[is_free & ~is_done]
        return reach_m
