# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts Nav2 maps into floor plans for the web UI, in the format that the editor stores."""

from base64 import b64encode
from dataclasses import replace
from math import dist
from pathlib import Path
from threading import Lock
from typing import Callable, Dict, Iterable, Optional

import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import read_level
from robot_swarm_orch.maps.map_file import Floor, read_floor
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.model import LevelFiles
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.editor_files import FORMAT
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.missing_packages import importing, pip_install

_SIDE_PIXELS_MAX = 4096  # what the browsers of phones can draw
_FREE, _SLOW, _KEEP_OUT, _WALL = 50, 100, 150, 200  # as desk/plan_cells.js reads them; 0: unknown


class BuildingPlans:
    """Makes plans from the `building` of a site, once for each version of the site."""

    def __init__(self, locate: Callable[[str], Optional[Path]]):
        """
        Read nothing yet.

        locate: returns the file for a path in a site, or None if it must not be served. It is
        asked for every site that was not read from a local file.
        """
        self._locate, self._lock = locate, Lock()
        self._site: Optional[Site] = None
        self._plans: Dict[Optional[str], Document] = {}

    def plan(self, site: Site, level: str) -> Optional[Document]:
        """Return a level's plan in site coordinates, None without one; raises SiteError."""
        key = level if level in site.building else None
        if key not in site.building:
            return None
        with self._lock:  # all browsers ask at once after a site change
            if site is not self._site:
                self._site, self._plans = site, {}
            if key not in self._plans:
                files = site.building[key] if site.folder else self._located(site.building[key])
                origin = site.origins.get(key or '', (0.0, 0.0))
                self._plans[key] = plan_of(read_level(files, origin))
            return self._plans[key]

    def _located(self, files: LevelFiles) -> LevelFiles:
        return replace(files, map=self._file(files.map),
                       keepout=files.keepout and self._file(files.keepout),
                       speed=files.speed and self._file(files.speed))

    def _file(self, reference: Path) -> Path:
        path = self._locate(str(reference))
        if path is None:
            raise SiteError(f'this gateway does not have {reference.name}: load it in the site '
                            "editor, or name it in the gateway's site file")
        return path


def read_floor_plans(entries: Iterable[str], site: Site) -> Dict[str, Document]:
    """Return the plans of the parameter `floor_plans` by level, '' for all; raises ConfigError."""
    plans: Dict[str, Document] = {}
    levels = sorted(set(site.levels.values()))
    for entry in entries:
        level, _, path = entry.rpartition('=')
        check(not level or level in levels, f'floor_plans: the site has no level {level!r}: '
              + (f'use {" or ".join(levels)}' if levels else 'give only the file'))
        check(level not in plans, f'floor_plans has two maps for {level or "the whole site"}: '
              'give one for each level, as LEVEL=FILE')
        with located('floor_plans'), importing(
                'floor_plans needs OpenCV and Pillow: '
                + pip_install('opencv-python-headless pillow')):
            plans[level] = plan_of(read_floor(path, _SIDE_PIXELS_MAX))
    return plans


def plan_of(floor: Floor) -> Document:
    """Return the plan of a floor: its picture, and the kind of each cell."""
    assert floor.walls is not None
    grey, (corner, right, _) = floor.walls.grey, floor.walls.corners
    height, width = grey.shape
    return {'format': FORMAT, 'image': _png(grey), 'cells': _png(_cells(floor)),
            'width': width, 'height': height, 'x': corner[0], 'y': corner[1],
            'turn': floor.origin[2], 'scale': dist(corner, right) / width}


def _cells(floor: Floor) -> np.ndarray:
    """Return the kinds on the grid of the floor's picture, which is cropped and may be coarser."""
    assert floor.walls is not None
    grey, (corner, right, top) = floor.walls.grey, floor.walls.corners
    height, width = grey.shape
    step = round(dist(corner, right) / width / floor.resolution_m)
    column, up = (round(value / floor.resolution_m) for value in floor.from_map(*top))
    row = len(floor.free) - up
    cells = np.zeros_like(grey)
    slow = None if floor.speed_mps is None else np.isfinite(floor.speed_mps) & floor.free
    for kind, mask in ((_FREE, floor.free), (_SLOW, slow), (_KEEP_OUT, floor.keep_out),
                       (_WALL, floor.occupied)):
        if mask is not None:
            cropped = mask[row:row + height * step, column:column + width * step]
            cells[cropped.reshape(height, step, width, step).any(axis=(1, 3))] = kind
    return cells


def _png(grey: np.ndarray) -> str:
    import cv2
    return b64encode(cv2.imencode('.png', grey)[1].tobytes()).decode()
