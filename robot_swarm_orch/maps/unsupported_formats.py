# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Maps of other programs that cannot be read: what they are, and what to do with them."""

from pathlib import Path
from typing import Union

_OPENTCS = (
    'this is a plant model of openTCS, which cannot be read. Its points and paths are the nodes '
    'and edges of a site file (docs/reference/site_format.md), its millimetres divided by 1000')
_RMF_BUILDING = (
    "this is a building map of Open-RMF's traffic editor, whose points are pixels. Make its "
    'graphs in metres first: ros2 run rmf_building_map_tools building_map_generator nav {path} '
    'FOLDER. Their vertices and lanes are the nodes and edges of a site file '
    '(docs/reference/site_format.md)')
_RMF_GRAPH = (
    'this is a navigation graph of Open-RMF, which cannot be read. Its vertices and lanes are the '
    'nodes and edges of a site file (docs/reference/site_format.md)')
_IMAGE = 'this is an image alone: give the map.yaml that says how large its pixels are'
_IMAGES = ('.pgm', '.png', '.bmp', '.jpg', '.jpeg', '.tif', '.tiff')


def stranger(path: Union[str, Path], told: object = None) -> str:
    """Return a sentence on a file of another program; '' for none that is known. told: content."""
    text = ''
    if isinstance(told, dict):
        levels = told.get('levels')
        level = next(iter(levels.values()), None) if isinstance(levels, dict) else None
        if isinstance(level, dict) and 'vertices' in level:
            text = _RMF_BUILDING if {'drawing', 'measurements', 'walls'} & set(level) \
                else _RMF_GRAPH
        elif 'points' in told and 'paths' in told:
            text = _OPENTCS
    elif str(path).lower().endswith(_IMAGES):
        text = _IMAGE
    elif Path(path).is_file():
        with open(path, 'rb') as file:
            begin = file.read(65536)
        if b'<model' in begin and b'<point' in begin:
            text = _OPENTCS
    return f'{path}: {text.format(path=path)}' if text else ''
