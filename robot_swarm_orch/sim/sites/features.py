# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds places, doors, areas and diagonal lanes to a layout."""

from random import Random
from typing import List, Optional, Sequence

from robot_swarm_orch.sim.sites.layout import Cell, Layout

STATION, CHARGER, PARKING = 'station', 'charger', 'parking'


def add_places(rng: Random, layout: Layout, kinds: Sequence[str]) -> bool:
    """Put a place of each kind in a dead end, new if need be; return False if there is no room."""
    ends = [cell for cell in layout.plain_cells if len(layout.neighbors(cell)) == 1]
    rng.shuffle(ends)
    # Dead ends first become stations, so that orders lead into them.
    ends = ends[:rng.randint(kinds.count(STATION) - 1, len(kinds))]
    roots = [cell for cell in layout.plain_cells if cell not in ends]
    for kind in sorted(kinds, key=lambda kind: kind != STATION):
        cell = ends.pop() if ends else layout.add_branch(rng, roots)
        if cell is None:
            return False
        layout.places[cell] = kind
    return True


def add_features(rng: Random, layout: Layout) -> List[str]:
    """Add some of the optional features; return their names."""
    return [name for name, share, add in (
        ('diagonal', 0.25, _add_diagonals), ('through_station', 0.3, _add_through_stations),
        ('door', 0.3, _add_door), ('area', 0.25, _add_area), ('small_only', 0.15, _add_small_only),
    ) if rng.random() < share and add(rng, layout)]


def _add_diagonals(rng: Random, layout: Layout) -> bool:
    """Add lanes that pass close to other nodes, and may cross each other."""
    cells = layout.plain_cells
    lanes = [(cell, cell.moved(1, dy)) for cell in cells for dy in (-1, 1)
             if cell.moved(1, dy) in cells]
    for lane in rng.sample(lanes, min(len(lanes), rng.randint(1, 3))):
        layout.add_path(lane)
    return bool(lanes)


def _add_through_stations(rng: Random, layout: Layout) -> bool:
    cells = [cell for cell in layout.plain_cells if len(layout.neighbors(cell)) > 1]
    layout.places.update(dict.fromkeys(rng.sample(cells, min(len(cells), rng.randint(1, 2))),
                                       STATION))
    return bool(cells)


def _add_door(rng: Random, layout: Layout) -> bool:
    """Put a door between two lanes; if none meet alone, in front of a place."""
    cells = [cell for cell in layout.plain_cells if len(layout.neighbors(cell)) == 2]
    if cells:
        layout.doors.append(rng.choice(cells))
        return True
    return add_door_before(rng, layout, rng.choice(_dead_end_places(layout))) is not None


def add_door_before(rng: Random, layout: Layout, door: Cell) -> Optional[Cell]:
    """Replace a place by a door; return the place's new cell behind it, None if none is free."""
    behind = layout.add_branch(rng, [door])
    if behind is not None:
        layout.places[behind] = layout.places.pop(door)
        layout.doors.append(door)
    return behind


def add_entrances(rng: Random, layout: Layout) -> bool:
    """Add the two entrances of a free zone, east of all lanes; return False if a lift is there."""
    east = max(cell.x for cell in layout.cells)
    cells = [cell for cell in layout.plain_cells if cell.x == east]
    if not cells:
        return False
    one = rng.choice(cells)
    other = one.moved(0, -1)
    if other not in layout.neighbors(one):
        layout.add_path((one, other))
    for cell in (one, other):
        layout.entrances.append(cell.moved(1, 0))
        layout.add_path((cell, layout.entrances[-1]))
    return True


def _add_area(rng: Random, layout: Layout) -> bool:
    """Limit the robots on a few adjacent nodes without parking or chargers."""
    allowed = [cell for cell in layout.cells if layout.places.get(cell, STATION) == STATION]
    cells = [rng.choice(allowed)]
    for _ in range(rng.randint(1, 3)):
        beside = [other for cell in cells for other in layout.neighbors(cell)
                  if other in allowed and other not in cells]
        cells += rng.sample(beside, min(1, len(beside)))
    layout.areas.append((cells, rng.randint(1, 2) if len(cells) > 2 else 1))
    return True


def _add_small_only(rng: Random, layout: Layout) -> bool:
    """Reserve a station, and sometimes a parking place, for small robots."""
    for kind in (STATION, PARKING)[:rng.randint(1, 2)]:
        cells = [cell for cell in _dead_end_places(layout) if layout.places[cell] == kind]
        layout.small_only += rng.sample(cells, min(1, len(cells)))
    return bool(layout.small_only)


def _dead_end_places(layout: Layout) -> List[Cell]:
    return [cell for cell in layout.places if len(layout.neighbors(cell)) == 1]
