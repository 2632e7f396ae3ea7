# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates lanes from an occupancy grid: along its aisles, in parallel where there is room.

A *lane* is a straight row or column of free cells. Lanes of one direction keep a distance, the
gap, wherever they run side by side, and before and behind their ends. So where lanes of the two
directions cross, no two crossings lie nearer to each other than the gap; they are the nodes, and
long pieces of a lane are cut evenly.

The longest lanes are laid first, of equally long ones the leftmost: aisles get one each, in their
middle, that goes on through what is open ahead, and open floor is filled from one side. Parts that
no lane joins, as where a corridor bends, get a slanting link.
"""

from heapq import heapify, heappop, heappush
from math import log2
from typing import Callable, Dict, Iterable, List, NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.util.graphs import components as parts
from scipy.spatial import cKDTree

Cell = Tuple[int, int]  # (column, row)
_CLASSES = 4  # lengths that differ by less than a fourth of an octave count as equal
_LINK_GAPS = 3  # so long a link may be


class Lane(NamedTuple):
    """Free cells in a line: from `start` up to, not including, `end`, all at `at` across."""

    at: int
    start: int
    end: int


def lanes(free: np.ndarray, gap: int) -> List[Lane]:
    """Return lanes along the second axis of `free`, at least `gap` cells long and apart."""
    left, laid = free.copy(), []
    waiting = [_ranked(at, start, end, gap) for at, start, end in runs_in(free, gap)]
    heapify(waiting)
    while waiting:
        _, at, start, end = heappop(waiting)
        if not left[at, start:end].all():
            for one, two in _pieces(left[at, start:end], gap):
                heappush(waiting, _ranked(at, start + one, start + two, gap))
            continue
        beside = left[at:at + gap, start:end].all(axis=1)
        if not beside.all():  # an aisle for one lane only
            at += (int(beside.argmin()) - 1) // 2
            start, end = _grown(left[at], start, end)
        laid.append(Lane(at, start, end))
        left[max(0, at - gap + 1):at + gap, max(0, start - gap + 1):end + gap - 1] = False
    return laid


def _ranked(at: int, start: int, end: int, gap: int) -> Tuple[int, int, int, int]:
    """Return a run so that the one to be laid first is the smallest."""
    return -int(_CLASSES * log2((end - start) / gap)), at, start, end


def runs_in(free: np.ndarray, shortest: int) -> Iterable[Tuple[int, int, int]]:
    """Return (at, start, end) of all runs of free cells that are long enough."""
    width = free.shape[1] + 1
    flat = np.zeros(free.shape[0] * width + 1, dtype=np.int8)
    flat[1:].reshape(-1, width)[:, :-1] = free
    turns: np.ndarray = np.flatnonzero(flat[1:] != flat[:-1]).reshape(-1, 2)
    turns = turns[turns[:, 1] - turns[:, 0] >= shortest]
    at = turns[:, 0] // width
    return zip(at.tolist(), (turns[:, 0] - at * width).tolist(),
               (turns[:, 1] - at * width).tolist())


def _pieces(line: np.ndarray, shortest: int) -> List[Tuple[int, int]]:
    """Return (start, end) of the runs of free cells in a line that are long enough."""
    if not line.any():
        return []
    bounds = np.concatenate([[-1], (~line).nonzero()[0], [len(line)]])  # what is not free
    wide = (bounds[1:] - bounds[:-1] > shortest).nonzero()[0]
    return list(zip((bounds[wide] + 1).tolist(), bounds[wide + 1].tolist()))


def _grown(line: np.ndarray, start: int, end: int) -> Tuple[int, int]:
    """Return the ends of the run of free cells that a piece belongs to."""
    before, behind = np.flatnonzero(~line[:start]), np.flatnonzero(~line[end:])
    return (int(before[-1]) + 1 if len(before) else 0,
            end + int(behind[0]) if len(behind) else len(line))


def roadmap(free: np.ndarray, gap: int) -> Tuple[List[Cell], List[Tuple[int, int]]]:
    """
    Return the nodes of a floor as cells (column, row), and its streets as pairs of their indices.

    free: (rows, columns) of bool. gap: so many cells lie between two nodes, or more, along a row
    or along a column.
    """
    rows, columns = lanes(free, gap), lanes(np.ascontiguousarray(free.T), gap)
    on_rows, on_columns = _crossings(rows, columns)
    every = [*((lane, stops, 1) for lane, stops in zip(rows, on_rows)),
             *((lane, stops, -1) for lane, stops in zip(columns, on_columns))]
    nodes = _Nodes(gap)
    for lane, stops, turn in every:
        stops[1:] = [at for one, two in zip(stops, stops[1:]) for at in _cut(one, two, gap)]
        for at in stops:
            nodes.add(_cell(at, lane, turn))
    streets: List[Tuple[int, int]] = []
    for lane, stops, turn in every:
        _go_on(lane, stops, gap, lambda at: nodes.add(_cell(at, lane, turn)))
        numbers = [nodes.number[_cell(at, lane, turn)] for at in stops]
        streets += zip(numbers, numbers[1:])
    cells = list(nodes.number)
    return cells, streets + _links(free, cells, streets, gap)


def _cell(at: int, lane: Lane, turn: int) -> Cell:
    """Return a cell of a lane; turn: 1 for a row, -1 for a column."""
    return (at, lane.at) if turn > 0 else (lane.at, at)


def _crossings(rows: List[Lane],
               columns: List[Lane]) -> Tuple[List[List[int]], List[List[int]]]:
    """Return for each lane of either direction where others cross it, ascending."""
    on_rows: List[List[int]] = [[] for _ in rows]
    on_columns: List[List[int]] = [[] for _ in columns]
    at, start, end = np.asarray(rows, dtype=int).reshape(-1, 3).T
    for lane, stops in sorted(zip(columns, on_columns), key=lambda pair: pair[0].at):
        for index in np.flatnonzero((start <= lane.at) & (lane.at < end)
                                    & (lane.start <= at) & (at < lane.end)).tolist():
            on_rows[index].append(lane.at)
            stops.append(rows[index].at)
    for stops in on_columns:
        stops.sort()
    return on_rows, on_columns


def _cut(one: int, two: int, gap: int) -> List[int]:
    """Return where a piece of a lane is cut, evenly; its first end left out, its last one not."""
    count = abs(two - one) // gap
    return [one + (two - one) * part // count for part in range(1, count + 1)]


def _go_on(lane: Lane, stops: List[int], gap: int, add: Callable[[int], bool]) -> None:
    """Put stops from the outermost crossings to the lane's ends, as far as `add` takes them."""
    if not stops:  # as much room before the first one as behind the last one
        first = lane.start + (lane.end - 1 - lane.start) % gap // 2
        stops += [first] if add(first) else []
    for step, end in ((gap, lane.end), (-gap, lane.start - 1)) if stops else ():
        for at in range(stops[-1 if step > 0 else 0] + step, end, step):
            if not add(at):
                break
            stops.insert(len(stops) if step > 0 else 0, at)


class _Nodes:
    """Cells that keep the gap to each other, along a row or along a column."""

    def __init__(self, gap: int):
        """Begin with none."""
        self.number: Dict[Cell, int] = {}
        self._gap = gap
        self._near: Dict[Cell, Cell] = {}  # of each square, the node in it

    def add(self, cell: Cell) -> bool:
        """Add a cell; False if another one is too near."""
        column, row = cell
        square = column // self._gap, row // self._gap
        for x in range(square[0] - 1, square[0] + 2):
            for y in range(square[1] - 1, square[1] + 2):
                other = self._near.get((x, y), cell)
                if other != cell and max(abs(other[0] - column), abs(other[1] - row)) < self._gap:
                    return False
        self._near[square] = cell
        self.number.setdefault(cell, len(self.number))
        return True


def _links(free: np.ndarray, cells: List[Cell], streets: List[Tuple[int, int]],
           gap: int) -> List[Tuple[int, int]]:
    """Return the shortest free streets that join parts, and pass no other node nearer than gap."""
    if not cells:
        return []
    at, part = np.asarray(cells), parts(len(cells), streets)
    tree = cKDTree(at)
    pairs = tree.query_pairs(_LINK_GAPS * gap, output_type='ndarray')
    pairs = pairs[part[pairs[:, 0]] != part[pairs[:, 1]]]
    length = np.hypot(*(at[pairs[:, 0]] - at[pairs[:, 1]]).T)
    links = []
    for a, b in pairs[np.lexsort((*pairs.T, length))].tolist():
        if part[a] == part[b] or not _is_free(free, at[a], at[b]):
            continue
        near = [node for node in tree.query_ball_point((at[a] + at[b]) / 2.0, _LINK_GAPS * gap)
                if node not in (a, b)]
        if near and (point_segment_m(at[near], at[a], at[b]) < gap).any():
            continue
        links.append((a, b))
        part[part == part[b]] = part[a]
    return links


def _is_free(free: np.ndarray, one: np.ndarray, two: np.ndarray) -> bool:
    """Return whether all cells around the straight way between two cells are free."""
    column, row = np.linspace(one, two, int(np.abs(two - one).max()) * 2 + 1).T
    return all(free[toward(row).astype(int), across(column).astype(int)].all()
               for toward in (np.floor, np.ceil) for across in (np.floor, np.ceil))
