# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A plan while it is carried out: the steps that are left, and who is next at each node."""

from typing import Dict, List, NamedTuple, Sequence

import numpy as np
from robot_swarm_orch.routing.schedule.errands import DEPART, Steps
from robot_swarm_orch.routing.schedule.timed_moves import packed_rows, TimedMove, TimedMoves


class Step(NamedTuple):
    """One move of a robot's route, and when it is expected to begin [s]."""

    move: TimedMove
    depart_s: float


class _Groups(Dict[int, List[int]]):
    """Values by their keys, in order. A list is made when first used: most never are."""

    def __init__(self, keys: np.ndarray, values: np.ndarray):
        self._values = values[keys.argsort(kind='stable')]
        self._first: List[int] = np.bincount(keys + 1).cumsum().tolist()

    def __missing__(self, key: int) -> List[int]:
        first = self._first
        self[key] = self._values[first[key]:first[key + 1]].tolist() if (
            key + 1 < len(first)) else []
        return self[key]


class Schedule:
    """The steps of one plan that are not granted yet."""

    def __init__(self, moves: TimedMoves, steps: Steps):
        """Begin with all steps."""
        self._steps, self._is_left = steps, np.ones(len(steps), dtype=bool)
        self._moves, (robots, self._numbers) = moves.all, steps[:, :DEPART].astype(int).T
        self._rows = _Groups(robots, np.arange(len(steps)))
        self._routes: Dict[int, List[TimedMove]] = {}
        holds, counts = packed_rows(moves.arrays.first_hold, self._numbers)
        self._queues = _Groups(moves.arrays.resource[holds], robots.repeat(counts))

    def route(self, robot: int) -> Sequence[TimedMove]:
        """Return the moves that a robot has left."""
        if robot not in self._routes:
            self._routes[robot] = list(map(self._moves.__getitem__,
                                           self._numbers[self._rows[robot]].tolist()))
        return self._routes[robot]

    def timed_route(self, robot: int) -> List[Step]:
        """Return those moves with their departures."""
        return list(map(Step, self.route(robot), self._steps[self._rows[robot], DEPART].tolist()))

    def queue(self, resource: int) -> Sequence[int]:
        """Return the robots that will reserve a resource, in that order; once for each step."""
        return self._queues[resource]

    def is_next(self, robot: int, move: TimedMove) -> bool:
        """Return whether a move is a robot's first, and nobody comes before it."""
        route = self.route(robot)
        return bool(route) and route[0] is move and all(
            self._queues[resource][0] == robot for resource in move.resources)

    def pop(self, robot: int) -> TimedMove:
        """Remove and return a robot's first move."""
        move = self.route(robot)[0]
        del self._routes[robot][0]
        self._is_left[self._rows[robot].pop(0)] = False
        for resource in move.resources:
            self._queues[resource].remove(robot)
        return move

    def drop(self, robot: int) -> None:
        """Remove all moves of a robot."""
        while self.route(robot):
            self.pop(robot)

    def left(self) -> Steps:
        """Return the steps that are left, for the next plan."""
        return self._steps.compress(self._is_left, axis=0)
