# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the walls of a floor plan into boxes, for programs that cannot read images."""

from math import atan2, cos, hypot, sin
from typing import Dict, List, Tuple

from robot_swarm_orch.maps.drawing import Walls

Box = Tuple[float, float, float, float, float]  # middle x, y, yaw, length, width [m, m, rad, m, m]
_WALL = 64  # what is darker is a wall, not unknown floor


def wall_boxes(walls: Walls) -> List[Box]:
    """Return boxes that cover the dark pixels and nothing else; equal rows become one box."""
    left_bottom, right_bottom, left_top = walls.corners
    rows, columns = walls.grey.shape
    along = right_bottom[0] - left_bottom[0], right_bottom[1] - left_bottom[1]
    pixel_m, yaw = hypot(*along) / columns, atan2(along[1], along[0])
    boxes = []
    for top, bottom, first, end in _merged(walls):
        right_m, down_m = 0.5 * (first + end) * pixel_m, 0.5 * (top + bottom) * pixel_m
        boxes.append((left_top[0] + right_m * cos(yaw) + down_m * sin(yaw),
                      left_top[1] + right_m * sin(yaw) - down_m * cos(yaw),
                      yaw, (end - first) * pixel_m, (bottom - top) * pixel_m))
    return boxes


def _merged(walls: Walls) -> List[Tuple[int, int, int, int]]:
    """Return rectangles of dark pixels: top row, row after the last, the same of columns."""
    done: List[Tuple[int, int, int, int]] = []
    growing: Dict[Tuple[int, int], int] = {}  # runs of the row above, and where they began
    for row, pixels in enumerate((walls.grey < _WALL).tolist() + [[]]):
        runs = []
        for column, dark in enumerate([*pixels, False]):
            if dark and not (column and pixels[column - 1]):
                first = column
            elif not dark and column and pixels[column - 1]:
                runs.append((first, column))
        for run in [run for run in growing if run not in runs]:
            done.append((growing.pop(run), row, *run))
        for run in runs:
            growing.setdefault(run, row)
    return done
