# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shapes of generated roadmaps; each takes the number of places that must fit beside it."""

from functools import partial
from random import Random
from typing import Callable, Dict, List

from robot_swarm_orch.sim.sites.layout import Cell, Layout


def _tree(rng: Random, places: int) -> Layout:
    layout = Layout()
    layout.add_path(_row(2))
    for _ in range(places * 2 // 3 + rng.randint(0, 2)):
        layout.add_branch(rng, layout.cells)
    return layout


def _corridor(rng: Random, places: int) -> Layout:
    layout = Layout()
    layout.add_path(_row(places // 2 + rng.randint(2, 4)))
    return layout


def _dead_ends(rng: Random, places: int) -> Layout:
    """Return a corridor with aisles two to four nodes deep."""
    layout, spine = Layout(), _row(max(3, places // 3 + 1))
    layout.add_path(spine)
    for root in rng.sample(spine, rng.randint(2, 3)):
        side = rng.choice((-1, 1))
        layout.add_path([root.moved(0, side * depth) for depth in range(rng.randint(3, 5))])
    return layout


def _loop(rng: Random, places: int, is_one_way: bool = False) -> Layout:
    height = rng.randint(2, 3)
    width = max(2, (places + 1) // 2 - height + rng.randint(0, 1))
    bottom = _row(width)
    right = [Cell(width - 1, y) for y in range(1, height - 1)]
    top = [cell.moved(0, height - 1) for cell in reversed(bottom)]
    left = [Cell(0, cell.y) for cell in reversed(right)]
    layout = Layout()
    layout.add_path([*bottom, *right, *top, *left, bottom[0]], is_one_way)
    return layout


def _grid(rng: Random, places: int) -> Layout:
    """Return a grid in which about a quarter of the lanes are missing."""
    height = rng.randint(2, 3)
    width = max(3, (places + 1) // 2 - height + rng.randint(0, 1))
    layout = Layout()
    for y in range(height):
        layout.add_path([Cell(x, y) for x in range(width)])
    for x in range(width):
        layout.add_path([Cell(x, y) for y in range(height)])
    cells = layout.cells
    for lane in rng.sample(list(layout.lanes), len(layout.lanes) // 4):
        del layout.lanes[lane]
        if not layout.connects(cells):
            layout.add_path(lane)
    return layout


def _mixed(rng: Random, places: int) -> Layout:
    """Return a grid with one-way and two-way lanes, and a two-way branch."""
    layout = _grid(rng, places - 2)
    cells = layout.cells
    for a, b in rng.sample(list(layout.lanes), len(layout.lanes) * 2 // 3):
        del layout.lanes[a, b]
        lane = rng.choice(((a, b), (b, a)))
        layout.lanes[lane] = True
        layout.lanes[lane] = layout.connects(cells)
    layout.add_path([cells[-1].moved(step, 0) for step in range(rng.randint(2, 4))])
    return layout


def _floors(rng: Random, places: int) -> Layout:
    """Return two or three corridors above each other; a second lift may share the lobby."""
    levels = range(rng.choice((2, 2, 2, 3)))
    length = max(2, places // (2 * len(levels)) + rng.randint(1, 2))
    shafts = [(Cell(0, 0), Cell(-1, 0))]
    if rng.random() < 0.5:
        shafts.append(rng.choice(((Cell(0, 0), Cell(0, 1)),
                                  (Cell(length - 1, 0), Cell(length, 0)))))
    layout = Layout(lifts=[[cabin._replace(level=level) for level in levels]
                           for _, cabin in shafts])
    for level in levels:
        for path in (_row(length), *shafts):
            layout.add_path([cell._replace(level=level) for cell in path])
    return layout


def _row(length: int) -> List[Cell]:
    return [Cell(x, 0) for x in range(length)]


FAMILIES: Dict[str, Callable[[Random, int], Layout]] = {
    'tree': _tree, 'corridor': _corridor, 'dead_ends': _dead_ends, 'loop': _loop,
    'one_way_loop': partial(_loop, is_one_way=True), 'grid': _grid, 'mixed': _mixed,
    'floors': _floors}
