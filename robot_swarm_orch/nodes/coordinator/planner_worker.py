# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The planner's process: `python -m robot_swarm_orch.nodes.coordinator.planner_worker FD`.

Requests and answers are pickled. A site with a robot's settings is answered with None, and a
snapshot with a plan. If the planner raises, the answer is the traceback as text.
"""

from functools import cache
import gc
from multiprocessing.connection import Connection
import sys
from time import monotonic
from traceback import format_exc
from typing import Callable, Union

from robot_swarm_orch.routing.schedule.errands import Plan, Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.planner import plan, warm_up
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves

_BUDGET_S, _BUDGET_PER_ROBOT_S = 0.04, 0.0008
"""Attempts end after the longer time, so a small fleet's plan is back for the next decision."""


def _budget(robots: int) -> Callable[[], bool]:
    """Return a check for time that counts from its first call, so every plan makes progress."""
    started_s = cache(monotonic)
    return lambda: monotonic() < started_s() + max(_BUDGET_S, _BUDGET_PER_ROBOT_S * robots)


def _prepared(moves: TimedMoves) -> OpenMoves:
    warm_up(moves)
    gc.unfreeze()  # what earlier sites have left
    gc.collect()
    gc.freeze()  # a full collection would take longer than a plan
    return OpenMoves(moves)


def serve(connection: Connection) -> None:
    """Answer requests until the connection ends."""
    while True:
        request = connection.recv()
        answer: Union[Plan, str, None] = None
        if not isinstance(request, Snapshot):
            open_moves = _prepared(TimedMoves(*request))
        else:
            try:
                answer = plan(open_moves, request, _budget(len(request.errands)))
            except Exception:
                answer = format_exc()
        connection.send(answer)


if __name__ == '__main__':
    try:
        serve(Connection(int(sys.argv[1])))
    except (EOFError, ConnectionError):
        pass  # the coordinator has ended
