# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that no order takes effect twice across a restore, which makes the fleet forget it."""

from typing import Dict, Sequence

from robot_swarm_orch.domain.dig_orders import has_dig_id
from robot_swarm_orch.sim.checkers.execution_checks import ExecutionChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.scenarios.checkers.orders import excused_orders
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.world import Happening


class RepeatedExecution(FleetChecker):
    """Counts picks and drops from the start, and reports a surplus from the first restore on."""

    name = 'repeated_execution'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply unless there are random clients, which rule out a restore."""
        return fleet.script.actors.clients is None

    def __init__(self, fleet: ScenarioFleet):
        """Expect the orders of the script; `checks: restores` reports without a restore too."""
        super().__init__()
        self._fleet = fleet
        self.has_checked = 'restores' in fleet.script.checks
        self._scripted = {timed.order.order_id: timed.order for timed in fleet.script.orders}
        self._executions = self.use(ExecutionChecker(
            self._scripted.values(), lambda: fleet.world.site.place_groups, excused_orders(fleet)))
        self._cluster = 0  # counts the restores
        self._placed_in: Dict[str, int] = {}  # the cluster that accepted each further order
        self._journals: Dict[str, object] = {}  # order -> the journal that has its last step

    def restored(self, restore: Restore) -> None:
        """Begin to report."""
        self._cluster += 1
        if not self.has_checked:  # until now, that was the task of the checker `orders`
            self._executions.violations.clear()
            self.has_checked = True

    def committed(self, commit: Commit) -> None:
        """Learn the orders that the script does not list, and new destinations."""
        for position, (kind, event) in enumerate(commit.events):
            if position in commit.rejected:
                continue
            if kind == 'DestinationChanged':
                self._executions.redirect(event.order_id, event.drop)
            elif kind == 'OrderPlaced' and event.order_id not in self._scripted:
                if not self._is_repetition(event.order_id, event.spec.created_s):
                    self._executions.expect(event.spec)
                self._placed_in[event.order_id] = self._cluster

    def _is_repetition(self, order_id: str, created_s: float) -> bool:
        """Return whether a restored fleet could know that it has worked on an order before."""
        if order_id not in self._journals or self._placed_in.get(order_id) == self._cluster:
            return False
        if has_dig_id(order_id):  # the fleet numbers these itself, from its restored state
            return False
        journal = self._journals[order_id]
        return bool(created_s) or any(
            robot.journal is journal for robot in self._fleet.robots.values())

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Count picks and drops."""
        for happening in happenings:
            self._executions.feed(happening)
            if happening.kind == 'pick':
                self._journals[happening.order] = self._fleet.robots[happening.robot].journal
