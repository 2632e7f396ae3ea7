# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what robots do under an emergency stop."""

from typing import Set, Tuple

from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.types import LoadAction, LoadRequest, STANDSTILL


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


class ActionsUnderStop(FleetChecker):
    """
    No payload device is told to begin or resume an action while its robot is stopped.

    A VDA 5050 vehicle learns of a stop later than its adapter, so there are two checks: the
    adapter orders no action under a stop, and the vehicle begins none while it is paused or
    stopped. Canceling, pausing and repeating an action are always allowed.
    """

    name = 'actions_under_stop'

    def __init__(self, fleet: FleetBase):
        """Listen at the payload devices."""
        super().__init__()
        self._fleet, self._findings = fleet, self.use(Checker())
        self._ordered: Set[Tuple[str, str]] = set()  # (vehicle, action) that adapters have sent
        fleet.world.request_listeners.append(self._requested)

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Check what the adapter of a vehicle orders."""
        request = outputs.load_request
        if request is None or robot.name not in self._fleet.bought or not request.action.is_start:
            return
        action = robot.name, request.action_id
        if action not in self._ordered and robot.agent.latch.stops:
            self._report(robot.name, request, 'under an emergency stop')
        self._ordered.add(action)

    def _requested(self, robot: str, request: LoadRequest, has_begun: bool) -> None:
        begins = request.action.is_start and not has_begun
        if (begins or request.action == LoadAction.RESUME) and (stop := self._stop_of(robot)):
            self._report(robot, request, stop)

    def _stop_of(self, robot: str) -> str:
        """Return what forbids a robot to act, or ''."""
        fleet = self._fleet
        if robot not in fleet.bought:
            agent = fleet.robots[robot].agent
            return 'under an emergency stop' if agent is not None and agent.latch.stops else ''
        vehicle = fleet.bought[robot].robot
        if vehicle.faults.emergency_pressed:
            return 'under its own emergency stop'
        return 'while it is paused' if vehicle.paused else ''

    def _report(self, robot: str, request: LoadRequest, stop: str) -> None:
        action = request.action_name or request.action.name.lower()
        self._findings.report(self._fleet.now_s, f'{robot} is told to act ({action}) {stop}',
                              once=(robot, request.action_id))
