# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates a block of shelves whose lanes are so close together that only small robots fit."""

from typing import Sequence, Union

from robot_swarm_orch.site import load_site, written_out
from robot_swarm_orch.util.documents import Document

SMALL_RADIUS_M = 0.3


def with_shelves(drawing: Document, names: Union[str, Sequence[str]], columns: int = 6,
                 rows: int = 6) -> Document:
    """
    Return a site's drawing, written out, with such a block at its right-hand side.

    names: those of the small robots. Their streets are 1 m apart; shelves are storage places,
    desks are stations, and nooks are for parking. columns: an even number.
    """
    drawing = written_out(drawing)
    nodes, edges, places = (drawing[part] for part in ('nodes', 'edges', 'places'))
    middle = load_site(drawing).bounds[3] / 2
    door = max(nodes, key=lambda name: (nodes[name][0], -abs(nodes[name][1] - middle)))
    x, y = nodes[door]
    for i in range(columns):
        for j in range(rows):
            nodes[f'd{i}_{j}'] = [x + 2.0 + i, y - rows // 2 + j]
            edges += [[f'd{i - 1}_{j}', f'd{i}_{j}']] * (i > 0)
            edges += [[f'd{i}_{j - 1}', f'd{i}_{j}']] * (j > 0)
    edges.append([door, f'd0_{rows // 2}'])
    for j in range(rows):
        places[f'shelf_{j}'] = ['storage', f'd{columns - 1}_{j}']
    for i in range(0, columns, 2):
        places[f'nook_{i}'] = ['parking', f'd{i}_0']
        places[f'desk_{i}'] = ['station', f'd{i}_{rows - 1}']
    drawing['robots'] = {'small': {'names': names, 'footprint_radius_m': SMALL_RADIUS_M}}
    drawing['areas'] = {'shelves': {'only': 'small', 'nodes': [
        name for name in nodes if name.startswith('d')]}}
    return drawing
