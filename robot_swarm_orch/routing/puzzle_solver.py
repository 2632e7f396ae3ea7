# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the quickest moves that bring one robot to its goal on a small site with few free nodes.

A journey there takes minutes, so a short plan matters. The other robots are interchangeable, so a
state is only the robot's node and the free nodes, and all can be tried (Dijkstra's algorithm).
"""

from collections import defaultdict
from heapq import heappop, heappush
from itertools import count
from math import comb, inf
from typing import (
    Callable, Dict, FrozenSet, Generator, List, Mapping, NamedTuple, Optional, Sequence, Tuple)

from robot_swarm_orch.routing.move_graph import Move

FREE_MAX, STATES_MAX = 4, 3000

_State = Tuple[int, FrozenSet[int]]
_ARRIVED: _State = -1, frozenset()


class Puzzle(NamedTuple):
    """
    A robot on `start`, and others on all `nodes` that are not `free`.

    moves(node, is_first): what that robot or another could do there if it were alone.
    has_room(move, occupied nodes): whether the areas that a move enters admit it.
    leaving_s: what it costs to leave another robot on a node.
    """

    nodes: FrozenSet[int]
    free: FrozenSet[int]
    start: int
    goal: int
    moves: Callable[[int, bool], Sequence[Move]]
    has_room: Callable[[Move, FrozenSet[int]], bool]
    leaving_s: Mapping[int, float]


class _Option(NamedTuple):
    rank: int  # breaks ties in the order of the roadmap
    is_first: bool
    needs: FrozenSet[int]
    swapped: FrozenSet[int]  # both ends
    move: Move


def is_small(nodes: int, robots: int) -> bool:
    """Return whether a site has so few free nodes and states that all can be tried."""
    return 0 < nodes - robots <= FREE_MAX and nodes * comb(nodes - 1, robots - 1) <= STATES_MAX


def quickest(puzzle: Puzzle) -> Generator[None, None, Optional[Tuple[Move, ...]]]:
    """Return the moves that cost least in sum, None if there are none; yield for each state."""
    into, tie, start = _options_by_end(puzzle), count(), (puzzle.start, puzzle.free)
    costs_s: Dict[_State, float] = {start: 0.0}
    queue: List[Tuple[float, int, _State, Tuple[Move, ...]]] = [(0.0, next(tie), start, ())]
    while queue:
        cost_s, _, state, moves = heappop(queue)
        if state is _ARRIVED:
            return moves
        if cost_s > costs_s[state]:
            continue
        yield
        here, free = state
        if here == puzzle.goal:
            cost_s += sum(puzzle.leaving_s.get(node, 0.0) for node in puzzle.nodes - free - {here})
            heappush(queue, (cost_s, next(tie), _ARRIVED, moves))
            continue
        for _, is_first, _, swapped, move in sorted([
                one for end in free for one in into[end]
                if one.needs <= free and one.move.start not in free
                and one.is_first == (one.move.start == here)]):
            after, after_s = (move.end if is_first else here, free ^ swapped), cost_s + move.time_s
            if after_s < costs_s.get(after, inf) and (
                    not move.areas or puzzle.has_room(move, puzzle.nodes - free)):
                costs_s[after] = after_s
                heappush(queue, (after_s, next(tie), after, (*moves, move)))
    return None


def _options_by_end(puzzle: Puzzle) -> Mapping[int, List[_Option]]:
    into, rank = defaultdict(list), count()
    for node in sorted(puzzle.nodes):
        for is_first in (True, False):
            for move in puzzle.moves(node, is_first):
                into[move.end].append(_Option(next(rank), is_first, move.locks & puzzle.nodes,
                                              frozenset((move.start, move.end)), move))
    return into
