# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Gives a route to a robot for which planning one robot after another finds none.

That happens on tight sites, where robots have to make way several times. The deadlock solver finds
such moves. They begin where all present routes end, so they conflict with none.
"""

from typing import Dict, List, Mapping, Optional, Sequence

from robot_swarm_orch.routing.deadlock_solver import Moves, Problem, solve, Work
from robot_swarm_orch.routing.schedule.errands import Errand, Step, Walk

_WORK_MAX = 3000
"""Units of solver work for each stop, about ten milliseconds."""


def completed(errands: Mapping[int, Errand], routes: Mapping[int, Sequence[Step]],
              first: int) -> Optional[Dict[int, List[Step]]]:
    """
    Return the routes, extended so that one robot reaches its stops; None if that takes too long.

    The times of the added steps give only their order.
    """
    moves, walk = errands[first].moves, Walk(errands[first])
    for step in routes[first]:
        walk.take(step.move)
    extended = {robot: list(steps) for robot, steps in routes.items()}
    robot_at = {steps[-1].move.end if steps else errands[robot].node: robot
                for robot, steps in routes.items()}
    if len(robot_at) < len(routes):  # one moves up behind another, or was pushed there by hand
        return None
    at_s = max((steps[-1].depart_s for steps in routes.values() if steps), default=0.0)
    while walk.stops:
        found = _within_limit(solve(moves.graph, Problem(
            {robot: node for node, robot in robot_at.items()}, first, walk.stops[0].node,
            barred={robot: one.open_moves.barred for robot, one in errands.items()},
            closed_nodes=errands[first].open_moves.closed_nodes,
            closed_to={robot: one.open_moves.closed_lanes for robot, one in errands.items()})))
        if not found:
            return None
        for move in (moves.along[one.path] for one in found):
            robot = robot_at[move.end] = robot_at.pop(move.start)
            at_s += 1.0
            extended[robot].append(Step(move, at_s))
            if robot == first:
                walk.take(move)
    return extended


def _within_limit(work: Work[Optional[Moves]]) -> Optional[Moves]:
    try:
        for _ in range(_WORK_MAX):
            next(work)
    except StopIteration as stop:
        found: Optional[Moves] = stop.value
        return found
    work.close()
    return None
