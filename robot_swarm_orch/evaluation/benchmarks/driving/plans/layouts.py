# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The built-in sites of the comparison, sized for a fleet."""

from itertools import product
from math import ceil, sqrt
from random import Random
from typing import Dict, List

from robot_swarm_orch.util.documents import Document

_SPACING_M = 2.0
_CELL = 3  # nodes from one junction to the next
_CELLS_PER_ROBOT = 3.5  # of four pockets each: room for twelve loads, a parking place and stations
_SMALL_FLEET = 10


def one_way(robots: int) -> Document:
    """Return the demo's warehouse of one-way aisles, or a smaller one for a small fleet."""
    small = {'columns': 10, 'blocks': 2, 'block_cells': 6, 'queue_cells': 2}
    return {'warehouse': small if robots <= _SMALL_FLEET else {}}


def two_way(robots: int) -> Document:
    """Return a grid of two-way lanes. Places are pockets, and the stations lie at two sides."""
    last = _CELL * ceil(sqrt(_CELLS_PER_ROBOT * robots))
    nodes: Dict[str, List[float]] = {}
    edges: List[List[str]] = []

    def node(column: int, row: int) -> str:
        nodes[f'n{column}_{row}'] = [_SPACING_M * column, _SPACING_M * row]
        return f'n{column}_{row}'

    for line, step in product(range(0, last + 1, _CELL), range(last)):
        edges.append([node(step, line), node(step + 1, line)])
        edges.append([node(line, step), node(line, step + 1)])
    outer: List[str] = []
    inner: List[str] = []
    for row, column, side in product(range(0, last + 1, _CELL), range(last), (-1, 1)):
        if column % _CELL:
            pocket = node(column, row + side)
            edges.append([node(column, row), pocket])
            (inner if 0 < row + side < last else outer).append(pocket)
    Random(0).shuffle(inner)
    chargers = ceil(robots / 4)
    kinds = {'station': outer, 'parking': inner[:robots],
             'charger': inner[robots:robots + chargers], 'storage': inner[robots + chargers:]}
    return {'name': 'grid', 'nodes': nodes, 'edges': edges, 'places': {
        f'{kind}_{number}': [kind, pocket]
        for kind, pockets in kinds.items() for number, pocket in enumerate(pockets, 1)}}


LAYOUTS = {'one_way': one_way, 'two_way': two_way}
