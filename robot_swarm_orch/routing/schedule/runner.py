# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How the leader calls the planner: in a worker process, or inline in virtual time."""

from typing import Optional, Protocol

from robot_swarm_orch.routing.schedule.errands import Plan, Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.planner import plan


class PlanRunner(Protocol):
    """Makes one plan at a time. No method waits for the planner."""

    def is_ready(self, open_moves: OpenMoves) -> bool:
        """Return whether a plan for a site can begin; if not, prepare for that."""

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        """Begin a plan; the one before must have been taken or lost."""

    def take(self) -> Optional[Plan]:
        """Return the plan once, when it is finished; it may never be. Raises what it raised."""


class InlinePlanner:
    """A `PlanRunner` that plans at once, within the snapshot's budget of work."""

    def __init__(self) -> None:
        """Start without a plan."""
        self._plan: Optional[Plan] = None

    def is_ready(self, open_moves: OpenMoves) -> bool:
        """Return True."""
        return True

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        """Make a plan."""
        self._plan = plan(open_moves, snapshot)

    def take(self) -> Optional[Plan]:
        """Return it once."""
        made, self._plan = self._plan, None
        return made
