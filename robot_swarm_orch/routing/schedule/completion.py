# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Gives a route to a robot for which planning one robot after another finds none.

That happens on tight sites, where robots have to make way several times. The deadlock solver finds
such moves. They begin where all present routes end, so they conflict with none.
"""

from typing import List, Optional, Tuple

import numpy as np
from robot_swarm_orch.routing.deadlock_solver import Moves, Problem, solve, Work
from robot_swarm_orch.routing.schedule.errands import DEPART, Steps
from robot_swarm_orch.routing.schedule.fleet import Fleet

_WORK_MAX = 3000
"""Units of solver work for each stop, about ten milliseconds."""


def completed(fleet: Fleet, steps: Steps, first: int) -> Optional[Steps]:
    """
    Return the steps, extended so that one robot reaches its stops; None if that takes too long.

    The times of the new steps give only their order.
    """
    moves, access = fleet.moves, dict(enumerate(fleet.access))
    at = {robot: errand.node for robot, errand in enumerate(fleet.errands)}
    goals = [stop.node for stop in reversed(fleet.errands[first].stops)]
    order: List[Tuple[int, int, float]] = []

    def take(robot: int, number: int) -> None:
        order.append((robot, number, float(len(order))))
        at[robot] = moves.all[number].end
        if robot == first and goals[-1:] == [at[robot]]:
            goals.pop()
    for robot, number in steps[:, :DEPART].astype(int).tolist():
        take(robot, number)
    robot_at = {node: robot for robot, node in at.items()}
    if len(robot_at) < len(at):  # one moves up behind another, or was pushed there by hand
        return None
    while goals:
        found = _within_limit(solve(moves.graph, Problem(
            dict(at), first, goals[-1], closed_nodes=access[first].closed_nodes,
            barred={robot: one.barred for robot, one in access.items()},
            closed_to={robot: one.closed_lanes for robot, one in access.items()})))
        if not found:
            return None
        for move in found:
            robot_at[move.end] = robot_at.pop(move.start)
            take(robot_at[move.end], moves.along[move.path].number)
    return np.array(order).reshape(-1, 3)


def _within_limit(work: Work[Optional[Moves]]) -> Optional[Moves]:
    try:
        for _ in range(_WORK_MAX):
            next(work)
    except StopIteration as stop:
        found: Optional[Moves] = stop.value
        return found
    work.close()
    return None
