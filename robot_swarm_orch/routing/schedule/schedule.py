# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A plan while it is carried out: the steps that are left, and who is next at each node."""

from typing import Dict, List, NamedTuple, Sequence

import numpy as np
from robot_swarm_orch.routing.schedule.errands import DEPART, Steps
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove, TimedMoves


class Step(NamedTuple):
    """One move of a robot's route, and when it is expected to begin [s]."""

    move: TimedMove
    depart_s: float


class Schedule:
    """The steps of one plan that are not granted yet."""

    def __init__(self, moves: TimedMoves, steps: Steps):
        """Begin with all steps."""
        self._steps, self._is_left = steps, np.ones(len(steps), dtype=bool)
        self._rows: Dict[int, List[int]] = {}
        self._routes: Dict[int, List[TimedMove]] = {}
        self._queues: Dict[int, List[int]] = {}
        for row, (robot, number) in enumerate(steps[:, :DEPART].astype(int).tolist()):
            move = moves.all[number]
            self._rows.setdefault(robot, []).append(row)
            self._routes.setdefault(robot, []).append(move)
            for resource in move.resources:
                self._queues.setdefault(resource, []).append(robot)

    def route(self, robot: int) -> Sequence[TimedMove]:
        """Return the moves that a robot has left."""
        return self._routes.get(robot, ())

    def timed_route(self, robot: int) -> List[Step]:
        """Return those moves with their departures."""
        return list(map(Step, self.route(robot),
                        self._steps[self._rows.get(robot, []), DEPART].tolist()))

    def queue(self, resource: int) -> Sequence[int]:
        """Return the robots that will reserve a resource, in that order; once for each step."""
        return self._queues.get(resource, ())

    def is_next(self, robot: int, move: TimedMove) -> bool:
        """Return whether a move is a robot's first, and nobody comes before it."""
        route = self.route(robot)
        return bool(route) and route[0] is move and all(
            self._queues[resource][0] == robot for resource in move.resources)

    def pop(self, robot: int) -> TimedMove:
        """Remove and return a robot's first move."""
        move = self._routes[robot].pop(0)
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
