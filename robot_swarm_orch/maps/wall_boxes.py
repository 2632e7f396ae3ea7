# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the walls of a floor plan into boxes, for programs that cannot read images."""

from itertools import count
from math import atan2, hypot
from typing import Iterable, List, Tuple

import numpy as np
from robot_swarm_orch.maps.drawing import Transform, Walls
from robot_swarm_orch.maps.lane_extraction import runs_in
from robot_swarm_orch.maps.map_file import Floor

Box = Tuple[float, float, float, float, float]  # middle x, y, yaw, length, width [m, m, rad, m, m]
_WALL = 64  # what is darker is a wall, not unknown floor


def wall_boxes(walls: Walls) -> List[Box]:
    """Return boxes that cover the dark pixels and nothing else; equal rows become one box."""
    left_bottom, right_bottom, left_top = walls.corners
    along = right_bottom[0] - left_bottom[0], right_bottom[1] - left_bottom[1]
    pixel_m, yaw = hypot(*along) / walls.grey.shape[1], atan2(along[1], along[0])
    frame = Transform(*left_top, yaw, pixel_m)
    return [(*frame.apply(0.5 * (first + end), -0.5 * (top + bottom)), yaw,
             (end - first) * pixel_m, (bottom - top) * pixel_m)
            for top, bottom, first, end in _merged(walls)]


def building_boxes(floors: Iterable[Floor]) -> List[Box]:
    """Return boxes that cover the occupied pixels of floors, at their full resolution."""
    boxes = []
    for floor in floors:
        assert floor.occupied is not None
        width_m, height_m = floor.size_m
        boxes += wall_boxes(Walls(~floor.occupied * np.uint8(255), (
            floor.to_map(0.0, 0.0), floor.to_map(width_m, 0.0), floor.to_map(0.0, height_m))))
    return boxes


def _merged(walls: Walls) -> List[Tuple[int, int, int, int]]:
    """Return rectangles of dark pixels: top row, row after the last, the same of columns."""
    runs = set(runs_in(walls.grey < _WALL, 1))
    return [(top, next(row for row in count(top) if (row, first, end) not in runs), first, end)
            for top, first, end in sorted(runs) if (top - 1, first, end) not in runs]
