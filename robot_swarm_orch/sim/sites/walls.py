# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds walls along the lanes of a generated site, as the Nav2 map that its `building` names."""

from pathlib import Path

import numpy as np
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

_PIXEL_M = 0.1
_CLEAR_M = 1.6  # from a lane to the nearest wall, along x or y
_BORDER_M = 1.0
_FREE, _OCCUPIED = 254, 0


def with_walls(drawing: Document, stem: Path) -> Document:
    """Return a site with a building, whose map is written to `stem`.map.yaml and `stem`.pgm."""
    site = load_site(drawing)
    lanes = np.array([site.xy[[a, b]] for a in site.points for b in site.successors[a]
                      if (a, b) not in site.rides])
    lows_m, highs_m = lanes.min(axis=1) - _CLEAR_M, lanes.max(axis=1) + _CLEAR_M
    origin_m = np.floor(lows_m.min(axis=0) - _BORDER_M)
    width, height = np.ceil((highs_m.max(axis=0) + _BORDER_M - origin_m) / _PIXEL_M).astype(int)
    pixels = np.full((height, width), _OCCUPIED, np.uint8)
    for (left, bottom), (right, top) in zip(np.floor((lows_m - origin_m) / _PIXEL_M).astype(int),
                                            np.ceil((highs_m - origin_m) / _PIXEL_M).astype(int)):
        pixels[bottom:top, left:right] = _FREE
    image, metadata = stem.with_suffix('.pgm'), stem.with_suffix('.map.yaml')
    image.write_bytes(b'P5 %d %d 255\n' % (width, height) + pixels[::-1].tobytes())
    metadata.write_text(
        f'image: {image.name}\nresolution: {_PIXEL_M}\norigin: {[*origin_m.tolist(), 0.0]}\n'
        'negate: 0\noccupied_thresh: 0.65\nfree_thresh: 0.196\n', encoding='utf-8')
    return {**drawing, 'building': {'map': str(metadata)}}
