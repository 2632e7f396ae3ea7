# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Recognizes unsupported map formats and explains how to convert them."""

from pathlib import Path
from typing import Union

_OPENTCS = (
    'this is an openTCS plant model in JSON, which is not supported: save it as XML in the model '
    'editor, and import that file')
_RMF_GRAPH = (
    'this is a generated Open-RMF navigation graph: import the building.yaml that it was made '
    'from')
_IMAGE = 'this is only an image: pass the map.yaml that gives its resolution'
_IMAGES = ('.pgm', '.png', '.bmp', '.jpg', '.jpeg', '.tif', '.tiff')


def stranger(path: Union[str, Path], told: object = None) -> str:
    """Return a sentence on a file of another program; '' for none that is known. told: content."""
    text = ''
    if isinstance(told, dict):
        levels = told.get('levels')
        level = next(iter(levels.values()), None) if isinstance(levels, dict) else None
        if isinstance(level, dict) and 'vertices' in level and 'building_name' in told:
            text = _RMF_GRAPH
        elif 'points' in told and 'paths' in told:
            text = _OPENTCS
    elif str(path).lower().endswith(_IMAGES):
        text = _IMAGE
    return f'{path}: {text}' if text else ''
