# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts Nav2 maps into floor plans for the web UI, in the format that the editor stores."""

from base64 import b64encode
from math import dist
from typing import Dict, Iterable

from robot_swarm_orch.config import check
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.editor_files import FORMAT
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.missing_packages import importing, pip_install

_SIDE_PIXELS_MAX = 4096  # what the browsers of phones can draw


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
            plans[level] = _plan(path)
    return plans


def _plan(path: str) -> Document:
    import cv2
    floor = read_floor(path, _SIDE_PIXELS_MAX)
    assert floor.walls is not None
    grey, (corner, right, _) = floor.walls.grey, floor.walls.corners
    height, width = grey.shape
    return {'format': FORMAT, 'image': b64encode(cv2.imencode('.png', grey)[1].tobytes()).decode(),
            'width': width, 'height': height, 'x': corner[0], 'y': corner[1],
            'turn': floor.origin[2], 'scale': dist(corner, right) / width}
