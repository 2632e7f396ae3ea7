# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checkers of `checks: liveness`, for a scenario whose faults all end."""

from time import thread_time

from robot_swarm_orch.sim.checkers.liveness_checks import (
    liveness_limits, LivenessChecker, LivenessLimits, longest_trip_s)
from robot_swarm_orch.sim.checkers.motion_checks import LivelockAlertChecker, MotionChecker
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.invariants import ScenarioCheckers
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


class LivenessCheckers(ScenarioCheckers):
    """Also checks progress. `leader_step_s` is the most CPU time of the leader in one step."""

    def __init__(self, fleet: ScenarioFleet):
        """Derive the limits from the site and the fleet."""
        super().__init__(fleet)
        self._calm_s = calm_s_of(fleet)
        self.liveness = LivenessChecker(
            fleet.world.robots, limits_of(fleet, len(fleet.site.chargers)), self._calm_s)
        self.motion = MotionChecker(fleet.world.robots, fleet.options.coordinator.charge_below)
        self.livelock_alerts = LivelockAlertChecker(self._calm_s)
        fleet.decision_clock = thread_time
        self.leader_step_s = self._decided_s = 0.0

    def stepped(self) -> None:
        """Measure the leader's decisions of this step, and feed the checkers of progress."""
        super().stepped()
        fleet, world = self.cluster, self.cluster.world
        decided_s = fleet.measured_s.get('decide_s', 0.0)
        self.leader_step_s = max(self.leader_step_s, decided_s - self._decided_s)
        self._decided_s = decided_s
        if fleet.steps % _FEED_STEPS:
            return
        states = {name: changes[-1][1] if changes else OrderState.UNKNOWN
                  for name, changes in fleet.history.items()}
        positions, charges = list(zip(world.x.tolist(), world.y.tolist())), world.battery.tolist()
        self.liveness.feed(fleet.now_s, states, positions, charges)
        if (leader := fleet.leader()) is not None:
            self.livelock_alerts.feed(fleet.now_s, fleet.replicas[leader].stalls())
        if fleet.now_s > self._calm_s:
            nodes = [node_name(world.site, world.site.node_near(*at)) for at in positions]
            self.motion.feed(fleet.now_s, self.liveness.has_advanced, nodes, charges,
                             world.at_chargers())
