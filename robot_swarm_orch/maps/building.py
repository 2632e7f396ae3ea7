# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the building of a site: each level's Nav2 map, with its keep-out and speed masks."""

from dataclasses import replace
from math import ceil, dist, inf
from os.path import abspath
from pathlib import Path
from typing import Dict, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.maps.map_file import Floor, read_floor, read_mask
from robot_swarm_orch.site.format import errors_in
from robot_swarm_orch.site.model import LevelFiles, Site
from robot_swarm_orch.util.missing_packages import importing, pip_install

Building = Dict[Optional[str], Floor]
"""The floors in site coordinates: by level, or under None for the whole site."""

OTHER_BUILDING = ("the fleet's site has another `building` than site_file, whose walls stay in "
                  'use here: restart this node with the new site file')

_LETHAL = 100  # Nav2 treats lower values of a keep-out mask as passable


def read_building(site: Site, folder: Optional[Path] = None) -> Building:
    """
    Return the floors of a site, {} if it names none; raises SiteError for an unreadable file.

    folder: where relative paths start, for a site that was not loaded from its file.
    """
    return {level: read_level(files, site.origins.get(level or '', (0.0, 0.0)), folder)
            for level, files in site.building.items()}


def has_other_building(received: Site, own: Site) -> bool:
    """Return whether a site from the fleet, whose paths are never opened, differs in its maps."""
    def maps(site: Site) -> Dict[Optional[str], object]:
        return {level: (abspath((own.folder or Path()) / files.map), site.origins.get(level or ''))
                for level, files in site.building.items()}
    return maps(received) != maps(own)


def read_level(files: LevelFiles, origin: Tuple[float, float] = (0.0, 0.0),
               folder: Optional[Path] = None) -> Floor:
    """Return a floor with its masks; origin: of the level's map frame in site coordinates [m]."""
    folder = folder or Path()
    with errors_in("the site's `building`: "), importing(
            'its map needs OpenCV and Pillow: ' + pip_install('opencv-python-headless pillow')):
        floor = read_floor(folder / files.map)
        if files.keepout:
            grid, values = read_mask(folder / files.keepout)
            lethal = (values == _LETHAL).view(np.uint8)
            floor = replace(floor, keep_out=_resampled(lethal, grid, floor).view(bool))
        if files.speed:
            grid, values = read_mask(folder / files.speed)
            floor = replace(floor, speed_mps=_limits_mps(files)[_resampled(values, grid, floor)])
    return with_keep_out_areas(_shifted(floor, origin), files.keep_out_areas)


def with_keep_out_areas(floor: Floor, areas: Sequence[Sequence[Sequence[float]]]) -> Floor:
    """Return a floor on which polygons in site coordinates are kept out of, too."""
    import cv2
    if not areas:
        return floor
    mask = np.zeros_like(floor.free) if floor.keep_out is None else floor.keep_out.copy()
    for area in areas:  # one by one, or their overlap would be a hole
        x, y = np.array(area, dtype=float).T
        rows, columns = floor.pixels(*floor.from_map(x, y))
        cv2.fillPoly(mask.view(np.uint8), [np.column_stack([columns, rows]).astype(np.int32)],
                     (1,))
    return replace(floor, keep_out=mask)


def lane_speed_mps(floor: Floor, start: Sequence[float], end: Sequence[float]) -> float:
    """Return the lowest limit of the speed mask between two points [m/s]; inf without one."""
    if floor.speed_mps is None:
        return inf
    x, y = np.linspace(start, end, 2 + ceil(2.0 * dist(start, end) / floor.resolution_m)).T
    (row, column), (rows, columns) = floor.pixels(*floor.from_map(x, y)), floor.free.shape
    inside = (row >= 0) & (row < rows) & (column >= 0) & (column < columns)
    return round(float(floor.speed_mps[row[inside], column[inside]].min(initial=inf)), 3)


def _limits_mps(files: LevelFiles) -> np.ndarray:
    """Return the limit for each mask value. As in Nav2, 0 and invalid results set no limit."""
    limits = files.speed_base + files.speed_multiplier * np.arange(101.0)
    limits[0] = inf
    limits[limits < 1e-9] = inf
    if files.speed_in_percent:
        limits = np.where(limits > 100.0, inf, limits / 100.0 * RobotConfig().speed_mps)
    return np.maximum(limits, 0.05).astype(np.float32)  # the lowest limit that a lane can have


def _resampled(values: np.ndarray, grid: Floor, floor: Floor) -> np.ndarray:
    """Return a mask's values on the grid of a floor, which may differ in size and origin."""
    import cv2
    if (values.shape, grid.resolution_m, grid.origin) == (
            floor.free.shape, floor.resolution_m, floor.origin):
        return values
    finer = ceil(floor.resolution_m / grid.resolution_m - 1e-6)
    if finer > 1:  # thin lines must not fall between the samples
        values = cv2.dilate(values, np.ones((finer, finer), np.uint8))
    result = np.zeros(floor.free.shape, np.uint8)
    columns = np.arange(result.shape[1])
    for index, line in enumerate(result):
        row, column = grid.pixels(*grid.from_map(*floor.to_map(
            *floor.middles(np.asarray(index), columns))))
        inside = (row >= 0) & (row < len(values)) & (column >= 0) & (column < values.shape[1])
        line[inside] = values[row[inside], column[inside]]
    return result


def _shifted(floor: Floor, by: Tuple[float, float]) -> Floor:
    assert floor.walls is not None
    x, y, yaw = floor.origin
    corners = tuple((corner[0] + by[0], corner[1] + by[1]) for corner in floor.walls.corners)
    return replace(floor, origin=(x + by[0], y + by[1], yaw),
                   walls=replace(floor.walls, corners=corners))
