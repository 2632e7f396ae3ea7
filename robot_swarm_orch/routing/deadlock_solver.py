# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A complete solver that finds the moves which bring one robot to its goal, past the others.

The other robots may end anywhere, so robots of one type are interchangeable and a state is only
the set of occupied nodes. This is graph motion planning with one robot (C. H. Papadimitriou,
P. Raghavan, M. Sudan and H. Tamaki, "Motion planning on a graph", FOCS 1994).

The search is best-first, and visits no state twice. A state has four kinds of successors:

1.  All robots that can leave the route do so, each to the nearest free node beside it.
2.  The robot makes one move in any direction, and pushes aside whoever is in the way.
3.  The same, after robots have been shifted from one branch of the next junction to another.
4.  Any robot makes any single move.

The first two solve nearly all cases within a few states, and the third the crowded ones. The last
makes the search complete: there are finitely many states, and it can reach each of them.

What matters most about a state is where the robot is, and how many others are in each branch
around it. States that repeat those numbers are tried later.

On a small site with few free nodes, `puzzle_solver.py` finds the quickest plan instead.

The solver is a generator that yields after each small piece of work, so that its caller can spread
it over many ticks. It reads no clock.
"""

from dataclasses import dataclass, field
from heapq import heappop, heappush
from itertools import count, islice, permutations
from typing import (
    AbstractSet, Callable, Dict, FrozenSet, Generator, List, Mapping, NamedTuple, Optional,
    Sequence, Set, Tuple, TypeVar)

from robot_swarm_orch.routing.move_graph import Lane, Move, MoveGraph
from robot_swarm_orch.routing.puzzle_solver import is_small, Puzzle, quickest

_T = TypeVar('_T')
Work = Generator[None, None, _T]
"""A computation that yields after each unit of work, some microseconds, and returns a result."""

Moves = Tuple[Move, ...]
_Occupancy = Dict[int, int]  # node -> type of the robot on it

_FIRST = 0
"""The type of the robot that has priority; nobody else has it."""

POSITIONS_MAX = 2_000_000
"""The search gives up when it has stored this many robot positions, about 100 MB."""

# Costs in typical moves. They decide which plan is found and how soon, never whether one is.
_BLOCKER = 6.0        # for each robot on the route
_PUSH = 2.0           # for pushing a further robot
_IN_THE_WAY = 1000.0  # for leaving a robot on the route
_UNWELCOME = 4.0      # for leaving a robot on a node of `Problem.unwelcome`
_NEXT_KIND = 30.0     # added to a state before its next kind of successors is tried
_REPEATED = 100.0     # for each earlier state with the same numbers of robots in the branches

_BRANCH_NODES = 64
"""A branch is explored for this many nodes."""


@dataclass(frozen=True)
class Problem:
    """
    A situation in which all robots stand on nodes.

    positions: robot -> node, of the robots that can be moved. first: the one that has priority.
    barred: robot -> nodes that its type may not enter. closed_nodes, closed_lanes: what nobody may
    use, such as the nodes of robots that cannot be moved. taken: area -> how many of those are in
    it. horizon: the plan ends after this many moves of the route, if the goal is further away.
    estimate_s: roughly the travel time from a node to the goal; it only speeds up routing.
    unwelcome: nodes on which other robots had better not be left. closed_to: robot -> lanes that
    its type cannot drive.
    """

    positions: Mapping[int, int]
    first: int
    goal: int
    barred: Mapping[int, FrozenSet[int]] = field(default_factory=dict)
    closed_nodes: AbstractSet[int] = frozenset()
    closed_lanes: AbstractSet[Lane] = frozenset()
    taken: Mapping[int, int] = field(default_factory=dict)
    horizon: Optional[int] = None
    estimate_s: Optional[Callable[[int], float]] = None
    unwelcome: AbstractSet[int] = frozenset()
    closed_to: Mapping[int, FrozenSet[Lane]] = field(default_factory=dict)


class _State(NamedTuple):
    """Occupied nodes, each as node * types + type, and the moves from the state before."""

    key: Tuple[int, ...]
    before: Optional['_State']
    moves: Moves
    cost_s: float


def solve(graph: MoveGraph, problem: Problem) -> Work[Optional[Moves]]:
    """Return moves that solve a problem when made one after another; None if there are none."""
    return _Solver(graph, problem).run()


class _Solver:
    """One search."""

    def __init__(self, graph: MoveGraph, problem: Problem):
        self._graph, self._problem = graph, problem
        limits = {robot: (problem.barred.get(robot, frozenset()),
                          problem.closed_to.get(robot, frozenset()))
                  for robot in problem.positions}
        kinds = [limits.pop(problem.first), *dict.fromkeys(limits.values())]
        self._barred, self._closed = [nodes for nodes, _ in kinds], [lanes for _, lanes in kinds]
        self._start = {problem.positions[robot]: kinds.index(kind, 1)
                       for robot, kind in limits.items()}
        self._start[problem.positions[problem.first]] = _FIRST
        self._open: Dict[Tuple[int, int], Moves] = {}
        self._branches: Dict[int, List[FrozenSet[int]]] = {}
        self._counts: Dict[Tuple[int, ...], int] = {}
        self._target, self._move_s = problem.goal, 1.0
        self._beyond: FrozenSet[int] = frozenset()  # what the route locks beyond the horizon

    def run(self) -> Work[Optional[Moves]]:
        """Return the moves, None if there are none."""
        problem = self._problem
        route = yield from self._route({}, problem.positions[problem.first])
        if not route:
            return route
        near = route[:problem.horizon]
        self._target, self._beyond = near[-1].end, _locks_of(route[len(near):])
        self._move_s = _time_s(near) / len(near)
        site = self._graph.site
        if (not self._beyond and len(self._barred) == 2
                and is_small(len(site.points) - len(site.guards), len(self._start))):
            return (yield from quickest(self._puzzle()))
        return (yield from self._search())

    def _puzzle(self) -> Puzzle:
        """Return a problem in which all other robots have the same type."""
        site = self._graph.site
        nodes = frozenset(site.points).difference(site.guards).union(self._start)
        return Puzzle(
            nodes, nodes.difference(self._start), _position(self._start), self._target,
            lambda node, is_first: self._moves(node, _FIRST if is_first else 1),
            lambda move, occupied: self._play(dict.fromkeys(occupied, 1), (move,)),
            dict.fromkeys(self._problem.unwelcome, _UNWELCOME * self._move_s))

    def _search(self) -> Work[Optional[Moves]]:
        start = _State(self._key(self._start), None, (), 0.0)
        seen, tie = {start.key}, count()
        queue = [(0.0, next(tie), 0, start)]
        successors = (self._shortcuts, self._shifts, self._single_moves)
        while queue and len(seen) * len(start.key) < POSITIONS_MAX:
            rank, _, stage, state = heappop(queue)
            occupancy = dict(divmod(code, len(self._barred)) for code in state.key)
            here = _position(occupancy)
            route = yield from self._route(occupancy, here)
            if route is None:
                continue
            if self._play(dict(occupancy), route):
                return _moves_to(state) + route
            if stage + 1 < len(successors):
                rank = rank or self._left_s(occupancy, route)
                heappush(queue, (rank + _NEXT_KIND * self._move_s, next(tie), stage + 1, state))
            for moves in (yield from successors[stage](occupancy, here, route)):
                after = dict(occupancy)
                for _ in range(1 + (len(after) + len(moves)) // 16):
                    yield
                if not self._play(after, moves) or (key := self._key(after)) in seen:
                    continue
                seen.add(key)
                # What is left counts more than the cost so far: a plan soon is better than the
                # best plan late.
                cost_s = state.cost_s + _time_s(moves)
                rank = (cost_s / 2.0 + self._left_s(after, _rest_of(route, here, moves))
                        + _REPEATED * self._move_s * (yield from self._repeats(after)))
                heappush(queue, (rank, next(tie), 0, _State(key, state, moves, cost_s)))
        return None

    def _repeats(self, occupancy: _Occupancy) -> Work[int]:
        """Count a state; return how many before it had the same numbers in the branches."""
        here = _position(occupancy)
        branches = yield from self._branches_at(here)
        numbers = (here, *(len(occupancy.keys() & branch) for branch in branches))
        self._counts[numbers] = self._counts.get(numbers, -1) + 1
        return self._counts[numbers]

    def _branches_at(self, node: int) -> Work[List[FrozenSet[int]]]:
        """Return for each move from a node what lies behind it, without passing the node."""
        if node not in self._branches:
            self._branches[node] = []
            for move in self._graph.moves_from(node):
                branch, seen = [move.end], {node, move.end}
                for one in islice(branch, _BRANCH_NODES):  # grows while it is traversed
                    yield
                    fresh = [after.end for after in self._graph.moves_from(one)
                             if after.end not in seen]
                    seen.update(fresh)
                    branch += fresh
                self._branches[node].append(frozenset(branch))
        return self._branches[node]

    def _key(self, occupancy: _Occupancy) -> Tuple[int, ...]:
        kinds = len(self._barred)
        return tuple(sorted([node * kinds + kind for node, kind in occupancy.items()]))

    def _left_s(self, occupancy: _Occupancy, route: Moves) -> float:
        """Return a guess of what remains to be done [s]."""
        blockers = sum(occupancy.get(node, _FIRST) != _FIRST for node in _locks_of(route))
        return _time_s(route) + _BLOCKER * self._move_s * blockers

    # The rules

    def _moves(self, node: int, kind: int) -> Moves:
        """Return the moves that a type of robot could make from a node if it were alone."""
        moves = self._open.get((node, kind))
        if moves is None:
            problem = self._problem
            moves = self._open[node, kind] = tuple(
                move for move in self._graph.moves_from(node)
                if self._barred[kind].isdisjoint(move.path)
                and self._closed[kind].isdisjoint(move.lanes)
                and move.locks.isdisjoint(problem.closed_nodes)
                and problem.closed_lanes.isdisjoint(move.lanes)
                and all(self._room({}, area) > 0 for area in move.areas))
        return moves

    def _room(self, occupancy: _Occupancy, index: int) -> int:
        """Return how many more robots an area admits."""
        area = self._graph.site.areas[index]
        return (area.robots_max - self._problem.taken.get(index, 0)
                - len(occupancy.keys() & area.nodes))

    def _play(self, occupancy: _Occupancy, moves: Sequence[Move]) -> bool:
        """Make moves in turn; return False at the first that other robots prevent."""
        for move in moves:
            if not occupancy.keys().isdisjoint(move.locks) or any(
                    self._room(occupancy, area) <= 0 for area in move.areas):
                return False
            occupancy[move.end] = occupancy.pop(move.start)
        return True

    # Successors

    def _shortcuts(self, occupancy: _Occupancy, here: int, route: Moves) -> Work[List[Moves]]:
        """Return the successors of the first and second kind."""
        locked = self._needed_by(occupancy, route)
        avoided = self._beyond.union(locked)
        options = [(yield from self._clear(occupancy, locked, frozenset(locked), avoided))]
        for move in self._moves(here, _FIRST):
            needed = self._needed_by(occupancy, (move,))
            cleared = yield from self._clear(occupancy, needed, frozenset(needed), avoided)
            options.append((*cleared, move))
        return options

    def _shifts(self, occupancy: _Occupancy, here: int, route: Moves) -> Work[List[Moves]]:
        """Return the successors of the third kind."""
        options = []
        for move in self._moves(here, _FIRST):
            branches = yield from self._branches_at(move.end)
            ahead = [branch for branch in dict.fromkeys(branches) if here not in branch]
            for source, sink in permutations(ahead, 2):
                others = move.locks.union(*ahead) - (sink - source)
                after = dict(occupancy)
                moves: Moves = ()
                for _ in range(len(occupancy.keys() & source)):
                    nodes = sorted(after.keys() & (source | move.locks))
                    chain = yield from self._evict_one(after, nodes, others)
                    if not chain:
                        break
                    moves += chain
                    cleared = yield from self._clear(after, sorted(move.locks), move.locks, source)
                    options.append((*moves, *cleared, move))
        return options

    def _evict_one(self, occupancy: _Occupancy, nodes: Sequence[int],
                   forbidden: FrozenSet[int]) -> Work[Moves]:
        """Take one robot from some nodes, in `occupancy`; return the moves, () if it cannot be."""
        for node in nodes:
            chain = yield from self._evict(occupancy, node, forbidden, frozenset())
            if chain and self._play(dict(occupancy), chain):
                self._play(occupancy, chain)
                return chain
        return ()

    def _single_moves(self, occupancy: _Occupancy, here: int, route: Moves) -> Work[List[Moves]]:
        """Return the successors of the fourth kind."""
        options: List[Moves] = []
        for node, kind in occupancy.items():
            yield
            options += [(move,) for move in self._moves(node, kind)
                        if move.end not in occupancy]
        return options

    def _needed_by(self, occupancy: _Occupancy, route: Moves) -> List[int]:
        """Return the nodes to clear for some moves, nearest first: locks, and full areas."""
        nodes: List[int] = []
        for move in route:
            nodes += sorted(move.locks)
            for area in move.areas:
                if self._room(occupancy, area) <= 0:
                    nodes += sorted(self._graph.site.areas[area].nodes)
        return nodes

    def _clear(self, occupancy: _Occupancy, nodes: Sequence[int], forbidden: FrozenSet[int],
               avoided: FrozenSet[int]) -> Work[Moves]:
        """Return moves that take as many robots as they can from some nodes."""
        moves: List[Move] = []
        tried = -1
        while tried < len(moves):  # one robot that leaves may open the way for another
            tried = len(moves)
            for node in nodes:
                if occupancy.get(node, _FIRST) != _FIRST:
                    chain = yield from self._evict(occupancy, node, forbidden, avoided)
                    after = dict(occupancy)
                    if self._play(after, chain):
                        occupancy = after
                        moves += chain
        return tuple(moves)

    def _evict(self, occupancy: _Occupancy, start: int, forbidden: FrozenSet[int],
               avoided: FrozenSet[int]) -> Work[Moves]:
        """
        Return moves that vacate a node and fill the nearest free one; () if there are none.

        Each robot on the path between the two moves up to the place of the next.
        """
        best: Dict[int, Move] = {}
        queue: List[Tuple[float, bool, int, int, int, Optional[Move]]] = [
            (0.0, False, 0, start, start, None)]
        done: Set[int] = set()
        tie = count(1)
        while queue:
            cost_s, is_end, _, node, mover, last = heappop(queue)
            if is_end:
                return _chain(occupancy, _path_to(best, node))
            if node in done:
                continue
            yield
            done.add(node)
            if last is not None:
                best[node] = last
            if node in occupancy:
                mover = node
            elif node not in forbidden:
                extra = _IN_THE_WAY * (node in avoided) + _UNWELCOME * (
                    node in self._problem.unwelcome)
                heappush(queue, (cost_s + extra * self._move_s, True, next(tie), node, node, None))
            for move in self._moves(node, occupancy[mover]):
                if (move.end not in done and occupancy.get(move.end) != _FIRST
                        and self._may_follow(occupancy, move, mover)):
                    extra_s = _PUSH * self._move_s * (move.end in occupancy)
                    heappush(queue, (cost_s + move.time_s + extra_s, False, next(tie), move.end,
                                     mover, move))
        return ()

    def _may_follow(self, occupancy: _Occupancy, move: Move, mover: int) -> bool:
        """Return whether the robot from `mover` can make a move once its end is vacated."""
        return (len(move.locks) == 1 or (occupancy.keys() & move.locks) <= {move.end, mover}) and (
            not move.areas or move.end in occupancy
            or all(self._room(occupancy, area) > 0 or area in self._graph.areas_at(mover)
                   for area in move.areas))

    def _route(self, occupancy: _Occupancy, start: int) -> Work[Optional[Moves]]:
        """Return the first robot's best moves to the target, None if it cannot get there (A*)."""
        estimate_s = self._problem.estimate_s or (lambda node: 0.0)
        best: Dict[int, Move] = {}
        costs_s, queue = {start: 0.0}, [(0.0, start)]
        done: Set[int] = set()
        while queue:
            _, node = heappop(queue)
            if node == self._target:
                return _path_to(best, node)
            if node in done:
                continue
            yield
            done.add(node)
            for move in self._moves(node, _FIRST):
                cost_s = costs_s[node] + move.time_s + _PUSH * self._move_s * len(
                    occupancy.keys() & move.locks)
                if move.end not in done and cost_s < costs_s.get(move.end, cost_s + 1.0):
                    costs_s[move.end], best[move.end] = cost_s, move
                    heappush(queue, (cost_s + estimate_s(move.end), move.end))
        return None


def _position(occupancy: _Occupancy) -> int:
    """Return the node of the robot that has priority."""
    return next(node for node, kind in occupancy.items() if kind == _FIRST)


def _time_s(moves: Sequence[Move]) -> float:
    return sum([move.time_s for move in moves])


def _locks_of(moves: Sequence[Move]) -> FrozenSet[int]:
    return frozenset().union(*[move.locks for move in moves])


def _path_to(best: Mapping[int, Move], node: int) -> Moves:
    """Return the moves to a node, from the last move to each node."""
    moves: List[Move] = []
    while node in best:
        moves.append(best[node])
        node = best[node].start
    return tuple(reversed(moves))


def _chain(occupancy: _Occupancy, path: Moves) -> Moves:
    """Return the moves of a path in the order in which the robots on it can make them."""
    starts = [index for index, move in enumerate(path) if move.start in occupancy]
    parts = [path[first:last] for first, last in zip(starts, [*starts[1:], len(path)])]
    return tuple(move for part in reversed(parts) for move in part)


def _rest_of(route: Moves, here: int, moves: Moves) -> Moves:
    """Return what is left of a route after some moves; a step aside has to be undone."""
    last = moves[-1]
    if last.start != here:
        return route
    return route[1:] if last is route[0] else (last._replace(locks=frozenset((here,))), *route)


def _moves_to(state: _State) -> Moves:
    """Return all moves from the start to a state."""
    parts = []
    while state.before is not None:
        parts.append(state.moves)
        state = state.before
    return tuple(move for part in reversed(parts) for move in part)
