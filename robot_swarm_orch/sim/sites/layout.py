# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A roadmap on a square lattice, before its nodes have coordinates."""

from dataclasses import dataclass, field
from random import Random
from typing import Dict, Iterable, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.util.graphs import adjacency, breadth_first


class Cell(NamedTuple):
    """A lattice point."""

    x: int
    y: int
    level: int = 0

    @property
    def name(self) -> str:
        """Return the name of its node; `m` is a minus sign."""
        return f'f{self.level}x{self.x}y{self.y}'.replace('-', 'm')

    def moved(self, dx: int, dy: int) -> 'Cell':
        """Return another cell of the same level."""
        return Cell(self.x + dx, self.y + dy, self.level)


Lane = Tuple[Cell, Cell]


@dataclass
class Layout:
    """
    A site under construction.

    lanes: whether each is one-way. places: the kind of each. lifts: the cabins of each, by level.
    areas: cells and capacity. small_only: cells that admit only small robots. entrances: the doors
    of a free zone.
    """

    lanes: Dict[Lane, bool] = field(default_factory=dict)
    places: Dict[Cell, str] = field(default_factory=dict)
    doors: List[Cell] = field(default_factory=list)
    lifts: List[List[Cell]] = field(default_factory=list)
    areas: List[Tuple[List[Cell], int]] = field(default_factory=list)
    small_only: List[Cell] = field(default_factory=list)
    entrances: List[Cell] = field(default_factory=list)

    @property
    def cells(self) -> List[Cell]:
        """Return all cells, sorted."""
        return sorted({cell for lane in self.lanes for cell in lane})

    @property
    def plain_cells(self) -> List[Cell]:
        """Return the cells without a place, device or entrance."""
        used = {*self.places, *self.doors, *self.entrances,
                *(cabin for lift in self.lifts for cabin in lift)}
        return [cell for cell in self.cells if cell not in used]

    def add_path(self, cells: Sequence[Cell], is_one_way: bool = False) -> None:
        """Join consecutive cells."""
        self.lanes.update(dict.fromkeys(zip(cells, cells[1:]), is_one_way))

    def neighbors(self, cell: Cell) -> List[Cell]:
        """Return the cells that share a lane with one, in either direction."""
        return [b if a == cell else a for a, b in self.lanes if cell in (a, b)]

    def add_branch(self, rng: Random, roots: Iterable[Cell]) -> Optional[Cell]:
        """Join a free cell to one of `roots` and return it; None if there is no room."""
        taken = set(self.cells)
        lanes = [(root, root.moved(*step)) for root in roots
                 for step in ((1, 0), (0, 1), (-1, 0), (0, -1)) if root.moved(*step) not in taken]
        if not lanes:
            return None
        lane = rng.choice(lanes)
        self.add_path(lane)
        return lane[1]

    def connects(self, cells: Sequence[Cell]) -> bool:
        """Return whether lanes lead from each of some cells to each other one."""
        arcs = [*self.lanes, *((b, a) for (a, b), one_way in self.lanes.items() if not one_way)]
        return all(set(breadth_first(cells[:1], adjacency(some).__getitem__)).issuperset(cells)
                   for some in (arcs, [(b, a) for a, b in arcs]))
