# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Executes a plan of the deadlock solver as a dependency graph.

The plan is a list of trips that are possible one after another. Each node has a queue of the trips
that need it, in that order, and is granted only for the first trip in its queue. So the first
unfinished trip can always proceed, whatever the robots' speeds, and trips that need different
nodes run at the same time (W. Hoenig et al., "Persistent and robust execution of MAPF schedules in
warehouses", IEEE Robotics and Automation Letters 4(2), 2019). Robots without a trip get none of
these nodes until their queues are empty.
"""

from collections import deque
from typing import Deque, Dict, FrozenSet, Iterable, KeysView, Optional, Sequence

from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.trips import needs_at, needs_of, Trip
from robot_swarm_orch.types import Nodes

ROUTE_MOVES = 24
"""A robot is sent this many moves of its trip at a time."""


class _Run:
    """A trip and its state: the moves that are left, and whether the robot has been sent them."""

    def __init__(self, graph: MoveGraph, trip: Trip):
        self.trip, self.has_begun = trip, False
        self.needs = needs_of(graph, trip.moves)


class JointPlan:
    """The unfinished trips of one plan."""

    def __init__(self, graph: MoveGraph, trips: Sequence[Trip]):
        """Queue the trips; none has begun."""
        self._graph = graph
        self._runs: Dict[int, Deque[_Run]] = {}
        self._queues: Dict[int, Deque[_Run]] = {}
        for trip in trips:
            run = _Run(graph, trip)
            self._runs.setdefault(trip.robot, deque()).append(run)
            for node in run.needs:
                self._queues.setdefault(node, deque()).append(run)

    @property
    def robots(self) -> KeysView[int]:
        """Return the robots that have unfinished trips; none when the plan is done."""
        return self._runs.keys()

    @property
    def nodes(self) -> KeysView[int]:
        """Return the nodes that unfinished trips need."""
        return self._queues.keys()

    def trips(self) -> Iterable[Trip]:
        """Return what is left of each trip."""
        return (run.trip for runs in self._runs.values() for run in runs)

    def next_user(self, node: int) -> Optional[int]:
        """Return the robot that needs a node next, None if no trip does."""
        queue = self._queues.get(node)
        return queue[0].trip.robot if queue else None

    def allows(self, robot: int, node: int) -> bool:
        """Return whether a robot may reserve a node now."""
        queue, runs = self._queues.get(node), self._runs.get(robot)
        if runs is None:
            return queue is None
        return (queue is not None and queue[0] is runs[0] and runs[0].has_begun
                and any(node in move.locks for move in runs[0].trip.moves))

    def route(self, robot: int) -> Nodes:
        """Return the route that a robot is to drive; only its first node until it stops there."""
        run = self._runs[robot][0]
        path = Trip(robot, run.trip.moves[:ROUTE_MOVES]).path
        return path if run.has_begun else path[:1]

    def next_stop(self, robot: int, held: Nodes) -> int:
        """Return the first waiting node of a robot's trip that it has not reserved yet."""
        run = self._runs[robot][0]
        moves = run.trip.moves
        if not run.has_begun:
            return moves[0].start
        return next((move for move in moves if move.end not in held), moves[-1]).end

    def update(self, robot: int, held: Nodes, rests_at: Optional[int]) -> bool:
        """
        Advance a robot's trips; return False if it has stopped where the plan does not expect it.

        held: the nodes that it holds, in driving order. rests_at: its node, if it is at rest and
        holds no other.
        """
        run = self._runs[robot][0]
        if not run.has_begun:
            run.has_begun = rests_at == run.trip.moves[0].start
            return run.has_begun or rests_at is None
        moves = run.trip.moves
        if rests_at == moves[-1].end:
            self._release(run, run.needs)
            self._runs[robot].popleft()
            if self._runs[robot]:
                return self.update(robot, held, rests_at)
            del self._runs[robot]
            return True
        if held == (moves[-1].end,):
            self._release(run, run.needs - needs_at(self._graph, held))
        else:
            left = next((index for index, move in enumerate(moves)
                         if not set(move.path[:-1]).isdisjoint(held)), 0)
            if left:
                run.trip = Trip(robot, moves[left:])
                self._release(run, run.needs - needs_of(self._graph, run.trip.moves))
        return rests_at is None or rests_at in run.trip.path

    def _release(self, run: _Run, nodes: FrozenSet[int]) -> None:
        run.needs -= nodes
        for node in nodes:
            self._queues[node].remove(run)
            if not self._queues[node]:
                del self._queues[node]
