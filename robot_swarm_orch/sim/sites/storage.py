# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds a rack, two deep lanes, reach and loaded limits to a generated site, and work for them."""

from itertools import product
from random import Random
from typing import Dict, List, NamedTuple, Optional, Sequence

from robot_swarm_orch.sim.sites.geometry import SMALL
from robot_swarm_orch.sim.sites.layout import Cell, Layout
from robot_swarm_orch.util.documents import Document

STORAGE, RACK, _LOWER = 'storage', 'rack', 'lower_levels'
ROOM = 4
"""Rack and lanes take about as much room along the lanes as this many places."""

_EVERY = 4
_HEIGHTS_M = (0.0, 1.5, 3.0)
_STEPS = ((1, 0), (0, 1), (-1, 0), (0, -1))


class StorageCells(NamedTuple):
    """Where the rack is, and each lane from its entry inwards; a lane is named by its access."""

    rack: Cell
    lanes: Dict[str, List[Cell]]


class StorageWork(NamedTuple):
    """Pallets, orders that can all be done, and amendments of these."""

    stock: Dict[str, str]
    orders: List[Document]
    events: List[Document]


def has_storage(seed: int, asked: Optional[bool]) -> bool:
    """Return whether a seed has racks and deep lanes: as asked, or else every fourth."""
    return seed % _EVERY == 0 if asked is None else asked


def add_storage(rng: Random, layout: Layout) -> Optional[StorageCells]:
    """Add the cells of a rack and of a lane of each kind; None if there is no room."""
    roots, fifo = layout.plain_cells, _add_loop(rng, layout)
    rack, lifo = layout.add_branch(rng, roots), list[Cell]()
    for _ in range(rng.randint(2, 3)):
        lifo += filter(None, [layout.add_branch(rng, lifo[-1:] or roots)])
    if rack is None or len(lifo) < 2 or not fifo or layout.entrances and any(
            cell.x >= layout.entrances[0].x for cell in (rack, *lifo, *fifo)):
        return None
    layout.places.update(dict.fromkeys((rack, *lifo, *fifo), STORAGE))
    return StorageCells(rack, {'lifo': lifo, 'fifo': fifo})


def _add_loop(rng: Random, layout: Layout) -> List[Cell]:
    """Add two or four cells that lead from a cell to one beside it, and return them."""
    taken, plain, depth = set(layout.cells), layout.plain_cells, rng.choice((1, 1, 2))
    loops = []
    for root, (dx, dy), turn in product(plain, _STEPS, (1, -1)):
        out = [root.moved(dx * step, dy * step) for step in range(depth + 1)]
        loop = out + [cell.moved(turn * dy, turn * dx) for cell in reversed(out)]
        if taken.isdisjoint(loop[1:-1]) and (loop[-1] in plain or loop[-1] not in taken):
            loops.append(loop)
    if not loops:
        return []
    loop = rng.choice(loops)
    layout.add_path(loop if loop[-1] in taken else [*loop, loop[0]])
    return loop[1:-1]


def describe_storage(rng: Random, site: Document, cells: StorageCells, robot: Document) -> None:
    """
    Write rack and lanes into a site file, and give its robot types reach and loaded limits.

    robot: the settings of an empty robot. Only small robots cannot reach the highest level.
    """
    at = {place[1]: name for name, place in site['places'].items()}
    site['deep_lanes'] = {name: {'places': [at[cell.name] for cell in lane], 'access': name}
                          for name, lane in cells.lanes.items()}
    del site['places'][at[cells.rack.name]]
    shelves = {f'{STORAGE}_{side}{level}': [STORAGE, cells.rack.name,
                                            {'height_m': height_m, 'side': side}]
               for level, height_m in enumerate(_HEIGHTS_M) for side in ('left', 'right')}
    site['places'].update(shelves)
    site.setdefault('place_groups', {}).update({RACK: list(shelves), _LOWER: list(shelves)[:-2]})
    for name, kind in site['robots'].items():
        kind.update(
            reach_m=rng.choice(_HEIGHTS_M[:-1]) if name == SMALL else _HEIGHTS_M[-1],
            loaded_speed_mps=round(robot['speed_mps'] * rng.uniform(0.5, 0.9), 2),
            loaded_brake_mps2=round(robot['brake_mps2'] * rng.uniform(0.3, 0.8), 2))


def draw_storage_work(rng: Random, site: Document, stations: Sequence[str], trucks: Sequence[str],
                      trip_s: float) -> StorageWork:
    """
    Return orders that empty one lane into the other, and take a pallet from there to the rack.

    The pallets are ordered in any sequence, so some are buried. One more pallet leaves the highest
    level of the rack, and gets another destination at some moment.
    """
    source, target = rng.sample(sorted(site['deep_lanes']), 2)
    stock = {place: f'P{number}' for number, place in enumerate(
        rng.sample(site['deep_lanes'][source]['places'], 2), 1)}
    orders: List[Document] = [
        {'order_id': f'shift_{load}', 'load_id': load, 'drop': target,
         **rng.choice(({}, {'pick': place}))} for place, load in stock.items()]
    orders.append({'order_id': 'store', 'pick': target, 'drop': RACK,
                   'after': [order['order_id'] for order in orders]})
    stock[rng.choice(site['place_groups'][RACK][-2:])] = 'P3'
    first, other = rng.sample(list(stations), 2)
    orders.append({'order_id': 'ship', 'load_id': 'P3', 'drop': first, 'priority': 150,
                   **rng.choice(({}, {'robot': rng.choice(trucks)}))})
    amendment = {'order_id': 'ship', 'drop': rng.choice((other, _LOWER))}
    return StorageWork(stock, [{'kind': 'move', **order} for order in orders],
                       [{'at_s': round(rng.uniform(5.0, 5.0 + trip_s), 1), 'amend': amendment}])
