# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a fleet makes progress once its faults have ended."""

from time import thread_time

from robot_swarm_orch.sim.checkers.liveness_checks import (
    liveness_limits, LivenessChecker, LivenessLimits, longest_trip_s)
from robot_swarm_orch.sim.checkers.motion_checks import LivelockAlertChecker, MotionChecker
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import OrderState

_FEED_STEPS = 50


def limits_of(fleet: ScenarioFleet, chargers: int) -> LivenessLimits:
    """Return the time limits for a fleet that can rely on so many chargers."""
    world = fleet.options.world
    speeds_mps = {robot.name: robot.config.speed_mps for robot in fleet.script.robots}
    return liveness_limits(len(speeds_mps), chargers, longest_trip_s(fleet.site, speeds_mps),
                           world.pick_s + world.drop_s, 3600.0 * world.charge_hours)


def calm_s_of(fleet: ScenarioFleet) -> float:
    """Return when the last event has ended, the last order is submitted, and the day is over."""
    script = fleet.script
    return max([fleet.options.world.day_ends_s, *(order.at_s for order in script.orders),
                *(event.until_s or event.at_s for event in script.events)])


class Progress(FleetChecker):
    """Orders advance and end, no robot shuttles, and no battery runs empty."""

    name = 'progress'

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply on request, because a scenario may show a fleet that cannot finish."""
        is_requested = not fleet.script.checks.isdisjoint(('liveness', 'features'))
        return is_requested and fleet.script.actors.clients is None  # `RecoveryCheck` does it

    def __init__(self, fleet: ScenarioFleet):
        """Derive the limits from the site and the fleet."""
        super().__init__()
        self._fleet, self._calm_s, robots = fleet, calm_s_of(fleet), fleet.world.robots
        self._liveness = self.use(
            LivenessChecker(robots, limits_of(fleet, len(fleet.site.chargers)), self._calm_s))
        self._motion = self.use(MotionChecker(robots, fleet.options.coordinator.charge_below))
        self._alerts = self.use(LivelockAlertChecker(self._calm_s))

    def stepped(self) -> None:
        """Look at the orders and robots twice a second."""
        fleet, world = self._fleet, self._fleet.world
        if fleet.steps % _FEED_STEPS:
            return
        states = {name: changes[-1][1] if changes else OrderState.UNKNOWN
                  for name, changes in fleet.history.items()}
        positions, charges = list(zip(world.x.tolist(), world.y.tolist())), world.battery.tolist()
        self._liveness.note_fault(fleet.interrupted_s)
        self._liveness.feed(fleet.now_s, states, positions, charges)
        if (leader := fleet.leading_replica()) is not None:
            self._alerts.feed(fleet.now_s, leader.stalls())
        if fleet.now_s > self._calm_s:
            nodes = [node_name(world.site, world.site.node_near(*at)) for at in positions]
            self._motion.feed(fleet.now_s, self._liveness.has_advanced, nodes, charges,
                              world.at_chargers())


class LeaderSteps(FleetChecker):
    """Measures `longest_s`, the most CPU time that the leader's decisions take in one step."""

    @classmethod
    def applies(cls, fleet: ScenarioFleet) -> bool:
        """Apply where progress is checked."""
        return Progress.applies(fleet)

    def __init__(self, fleet: ScenarioFleet):
        """Let the coordinators time their work in CPU time."""
        super().__init__()
        self._fleet, fleet.decision_clock = fleet, thread_time
        self.longest_s = self._decided_s = 0.0

    def stepped(self) -> None:
        """Measure this step."""
        decided_s = self._fleet.measured_s.get('decide_s', 0.0)
        self.longest_s = max(self.longest_s, decided_s - self._decided_s)
        self._decided_s = decided_s
