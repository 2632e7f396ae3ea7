# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the solver's single moves into trips that robots drive without stopping."""

from typing import Collection, FrozenSet, List, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.routing.move_graph import Move, MoveGraph
from robot_swarm_orch.types import Nodes

_LOOK_BACK = 16
"""A trip is merged with an earlier one that is at most this many trips back; bounds the time."""


class Trip(NamedTuple):
    """Consecutive moves of one robot, which pass no node twice."""

    robot: int
    moves: Tuple[Move, ...]

    @property
    def path(self) -> Nodes:
        """Return the nodes to drive along, both ends included."""
        return (self.moves[0].start, *(node for move in self.moves for node in move.path[1:]))


def needs_of(graph: MoveGraph, moves: Sequence[Move]) -> FrozenSet[int]:
    """Return the nodes on which other robots matter to some moves."""
    return needs_at(graph, {node for move in moves for node in (move.start, *move.locks)})


def needs_at(graph: MoveGraph, nodes: Collection[int]) -> FrozenSet[int]:
    """Return some nodes, and all of each area with a capacity that contains one of them."""
    areas = {area for node in nodes for area in graph.areas_at(node)}
    return frozenset(nodes).union(*(graph.site.areas[area].nodes for area in areas))


def trips_of(graph: MoveGraph, positions: Mapping[int, int], moves: Sequence[Move]) -> List[Trip]:
    """Return trips that end as the moves do, and are also possible one after another."""
    robots = {node: robot for robot, node in positions.items()}
    runs: List[Tuple[int, List[Move]]] = []
    for move in moves:
        robot = robots[move.end] = robots.pop(move.start)
        if not runs or runs[-1][0] != robot:
            runs.append((robot, []))
        runs[-1][1].append(move)
    trips: List[Trip] = []
    for robot, run in runs:
        _add(graph, trips, Trip(robot, tuple(run)))
    return [part for trip in trips for part in _simple_parts(trip)]


def _add(graph: MoveGraph, trips: List[Trip], trip: Trip) -> None:
    """Append a trip; merge it with the robot's last one if the trips between do not mind."""
    last = _last_of(trips, trip.robot)
    index = len(trips)
    if last is not None:
        between = needs_of(graph, [move for other in trips[last + 1:] for move in other.moves])
        comes_earlier = between.isdisjoint(needs_of(graph, trip.moves))
        if comes_earlier or between.isdisjoint(needs_of(graph, trips[last].moves)):
            trip = Trip(trip.robot, trips.pop(last).moves + trip.moves)
            index = last if comes_earlier else len(trips)
    moves = _without_loops(trip.moves)
    if moves:
        trips.insert(index, Trip(trip.robot, moves))


def _last_of(trips: Sequence[Trip], robot: int) -> Optional[int]:
    recent = range(len(trips))[:-_LOOK_BACK - 1:-1]
    return next((index for index in recent if trips[index].robot == robot), None)


def _without_loops(moves: Sequence[Move]) -> Tuple[Move, ...]:
    result: List[Move] = []
    for move in moves:
        result.append(move)
        starts = [one.start for one in result]
        if move.end in starts:
            del result[starts.index(move.end):]
    return tuple(result)


def _simple_parts(trip: Trip) -> List[Trip]:
    """Return a trip, split wherever it would enter the same door or lift again."""
    parts: List[List[Move]] = [[]]
    for move in trip.moves:
        if len(move.path) > 2 and any(
                not move.locks.isdisjoint(other.path[1:-1]) for other in parts[-1]):
            parts.append([])
        parts[-1].append(move)
    return [Trip(trip.robot, tuple(part)) for part in parts]
