# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Limits how far a robot gets past its last reserved node."""

from math import pi
from typing import Optional

from robot_swarm_orch.sim.checkers.overshoot_checks import OvershootChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.engine.checkers.motion import MOVING
from robot_swarm_orch.sim.engine.checkers.reservations import NodeOwners
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet


class Overshoot(FleetChecker):
    """A robot stops within a margin of its last node."""

    name = 'overshoot'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply on request, because a sensor fault may rightly use up the margin."""
        return 'overshoot' in fleet.script.checks

    def __init__(self, fleet: ScenarioFleet, margin_m: Optional[float] = None):
        """Allow a margin; by default, the robots' pose error."""
        super().__init__()
        self._fleet, self._owners = fleet, fleet.judges[NodeOwners]
        self._overshoot = self.use(OvershootChecker(
            fleet.site, fleet.options.robot.position_error_m if margin_m is None else margin_m))

    def stepped(self) -> None:
        """Check the robots that have ticked."""
        bodies = self._fleet.world.bodies
        for name, index, _, reserved in self._owners.driving:
            speed_mps = bodies.v.item(index)
            if abs(speed_mps) > MOVING:
                direction_rad = bodies.yaw.item(index) + (pi if speed_mps < 0.0 else 0.0)
                self._overshoot.feed(self._fleet.now_s, name, bodies.x.item(index),
                                     bodies.y.item(index), direction_rad, reserved)
