# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How the leader calls the planner: in a worker process, or inline in virtual time."""

from typing import Optional, Protocol

from robot_swarm_orch.routing.schedule.errands import Plan, ROBOT, Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.planner import plan

_ROBOTS, _NEW_ROUTES = 80, 16
"""A plan takes a slow core one more traffic period for each such number of robots or routes."""


class PlanRunner(Protocol):
    """Makes one plan at a time. No method waits for the planner."""

    def is_ready(self, open_moves: OpenMoves) -> bool:
        """Return whether a plan for a site can begin; if not, prepare for that."""

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        """Begin a plan; the one before must have been taken or lost."""

    def take(self) -> Optional[Plan]:
        """Return the plan once, when it is finished; it may never be. Raises what it raised."""


class InlinePlanner:
    """A `PlanRunner` for virtual time: a budget of work, and as late as a process would be."""

    def __init__(self) -> None:
        """Start without a plan."""
        self._plan: Optional[Plan] = None
        self._decisions_left = 0

    def is_ready(self, open_moves: OpenMoves) -> bool:
        """Return whether the last plan has been taken."""
        return self._plan is None

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        """Make a plan."""
        self._plan = plan(open_moves, snapshot)
        routed = set(snapshot.steps[:, ROBOT].tolist())
        new = sum(robot not in routed for robot, one in snapshot.errands.items() if one.stops)
        self._decisions_left = len(snapshot.errands) // _ROBOTS + new // _NEW_ROUTES

    def take(self) -> Optional[Plan]:
        """Return it once, when it is due; each traffic decision asks once."""
        if self._decisions_left:
            self._decisions_left -= 1
            return None
        made, self._plan = self._plan, None
        return made
