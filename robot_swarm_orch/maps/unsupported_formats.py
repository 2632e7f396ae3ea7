# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Recognizes unsupported map formats and explains how to convert them."""

from pathlib import Path
from typing import Union

_OPENTCS = (
    'this is an openTCS plant model, which is not supported. Write its points and paths as the '
    'nodes and edges of a site file (docs/reference/site_format.md), converting millimeters to '
    'meters')
_RMF_BUILDING = (
    'this is a building map of the Open-RMF traffic editor, with coordinates in pixels. First '
    'generate its graphs in meters: ros2 run rmf_building_map_tools building_map_generator nav '
    '{path} FOLDER. Then write their vertices and lanes as the nodes and edges of a site file '
    '(docs/reference/site_format.md)')
_RMF_GRAPH = (
    'this is an Open-RMF navigation graph, which is not supported. Write its vertices and lanes '
    'as the nodes and edges of a site file (docs/reference/site_format.md)')
_IMAGE = 'this is only an image: pass the map.yaml that gives its resolution'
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
