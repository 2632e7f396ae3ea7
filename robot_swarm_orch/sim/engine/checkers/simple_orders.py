# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks picks and drops in a fleet without a scenario, whose orders each move one load."""

from typing import Sequence

from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.checkers.load_checks import LoadJudge
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.world import Happening


class SimpleOrders(FleetChecker):
    """No pick or drop is started twice, and no storage place gets two loads."""

    name = 'simple_orders'

    def __init__(self, fleet: FleetBase):
        """Start with empty storage places."""
        super().__init__()
        self._orders = self.use(OrderJudge())
        self._loads = self.use(LoadJudge(fleet.site.storage, fleet.world.pallets is not None))

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Check what the payload devices have done."""
        for happening in happenings:
            self._orders.feed(happening)
            self._loads.feed(happening)
