# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the rules of fire alarms, in any run that has one."""

from math import inf
from typing import Dict

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.alarm_checks import AlarmChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore
from robot_swarm_orch.sim.engine.checkers.reservations import NodeOwners
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.types import Mode

_LEASE_GAP_S = 1.0  # a robot without a new lease for longer may have missed commands too


class AlarmRules(FleetChecker):
    """During an alarm, no robot works on in its area, enters it, or idles in an escape route."""

    name, has_checked = 'alarms', False

    def __init__(self, fleet: FleetBase):
        """Start without an alarm."""
        super().__init__()
        self._fleet, self._owners = fleet, fleet.judges[NodeOwners]
        self._alarms = self.use(AlarmChecker())
        self._leased_s: Dict[str, float] = {}

    def committed(self, commit: Commit) -> None:
        """Follow the alarms in the log."""
        for kind, event in commit.accepted:
            if kind == 'AlarmRaised':
                self.has_checked = True
                self._alarms.begin(event.area)
            elif kind == 'AlarmEnded':
                self._alarms.end(event.area)

    def restored(self, restore: Restore) -> None:
        """Go on with the alarms of the backup."""
        self._alarms.end('')
        for alarm in restore.state.alarms.standing.values():
            self._alarms.begin(alarm.area)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check a robot when it reports, and while it has no lease."""
        name, now_s = robot.name, self._fleet.now_s
        has_leader = now_s - self._leased_s.get(name, -inf) <= _LEASE_GAP_S
        if inputs.leases:
            self._leased_s[name] = now_s
        report = robot.report
        if not self._alarms.areas or report is None or has_leader and outputs.report is None:
            return
        world, index = self._fleet.world, robot.index
        self._alarms.feed(
            now_s, world.site, report,
            reserved={*self._owners.nodes_of(name), *self._owners.awaited_by(name)},
            node=world.site.node_near(world.x.item(index), world.y.item(index)),
            is_moving=abs(world.v.item(index)) > STILL_MPS,
            is_led=has_leader and report.mode == Mode.AUTOMATIC and not report.emergency_stop)
