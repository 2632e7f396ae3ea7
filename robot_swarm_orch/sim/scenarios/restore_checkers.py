# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of `checks: restores`: those that need no unbroken log."""

from typing import Any

from robot_swarm_orch.sim.checkers.checks import LeaderJudge, PrefixJudge
from robot_swarm_orch.sim.checkers.execution_checks import ExecutionChecker
from robot_swarm_orch.sim.checkers.panel import Judges
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet


class RestoreCheckers(Judges):
    """Bodies, reservations and executions over the whole run; terms and logs for each cluster."""

    stock = None
    order: Any  # an ExecutionChecker takes the place of the checker that reads the log

    def __init__(self, fleet: ScenarioFleet):
        """Judge a fleet that has not started yet."""
        super().__init__(fleet)
        self.order = ExecutionChecker(timed.order for timed in fleet.script.orders)

    def restored(self) -> None:
        """Note that a new cluster begins, which may use the terms of a lost one again."""
        self.failures += self.leader.violations + self.prefix.violations
        self.leader, self.prefix = LeaderJudge(), PrefixJudge()
