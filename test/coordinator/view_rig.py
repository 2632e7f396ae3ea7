# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The view that allocation has of robots that stand at given nodes."""

from functools import lru_cache
from random import Random
from types import SimpleNamespace

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.battery_monitor import BatteryMonitor
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import RobotRecord
from robot_swarm_orch.types import Mode, Pose, Report

CONFIG = CoordinatorConfig(voters=('c1',))


@lru_cache(maxsize=8)
def _context(site, robot):
    return Context(CONFIG, site, robot, Random(0), None, (), *[None] * 6)


class View(Availability):
    """Robots r0, r1, ... at some nodes; `bars` says what keeps each from commands."""

    def __init__(self, site, nodes, batteries=None, robot=RobotConfig(), now_s=0.0):
        state, self.reports, self.bars = FleetState(), {}, {}
        state.keeper.lay_site(site.hash, site.node_count)
        super().__init__(_context(site, robot), state, SimpleNamespace(report_of=self.reports.get),
                         BatteryMonitor(state, site, robot, 0.0),
                         SimpleNamespace(why_not_begin=lambda now_s, name: self.bars.get(name),
                                         hindered=lambda now_s: dict(self.bars)))
        for number, node in enumerate(nodes):
            free = node if state.keeper.is_free(node) else next(
                other for other in site.points
                if state.keeper.is_free(other) and not site.place_at(other))
            assert not state.keeper.enrol(f'r{number}', free)
            state.robots[f'r{number}'] = RobotRecord()
            self.put(number, node, batteries[number] if batteries else 1.0)
        self.at(now_s)

    def put(self, number, node, battery=1.0):
        self.reports[number] = Report(f'r{number}', 1, 1, Mode.AUTOMATIC, self.site.hash, (node,),
                                      (), Pose(*self.site.xy[node], 0.0), battery=battery)

    def at(self, now_s):
        self.update(now_s, int(1000 * now_s), (), {}, True)
        self.parts.travel.routes.budget.renew()
        return self
