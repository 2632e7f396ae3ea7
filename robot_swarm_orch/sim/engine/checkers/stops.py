# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what robots do under an emergency stop."""

from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.types import STANDSTILL


class EmergencyStops(FleetChecker):
    """A robot does not move under a stop, which ends only by a release that was meant for it."""

    name, has_checked = 'emergency_stops', False

    def __init__(self, fleet: FleetBase):
        """Start before the first stop; whoever issues one reports it to the `StopChecker`."""
        super().__init__()
        self._fleet, self._stops = fleet, self.use(StopChecker())

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Compare the stops that a robot holds with those that it has received."""
        if self._stops.has_stops:
            self.has_checked = True
            self._stops.feed(
                self._fleet.now_s, robot.name, robot.journal, robot.agent,
                received=(stop for stop in inputs.stops if stop.active),
                kept=(stop.reason for stop in robot.agent.latch.stops),
                moves=outputs.motion != STANDSTILL)
