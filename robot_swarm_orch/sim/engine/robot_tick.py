# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One control tick of a simulated robot: it reads, decides and publishes as an edge node does."""

from time import perf_counter
from typing import Callable, Iterator, Optional

import numpy as np
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.publisher import publish_robot_outputs
from robot_swarm_orch.sim.engine.sensors import Sensors
from robot_swarm_orch.sim.process_delays import TickPoint
from robot_swarm_orch.sim.processes import Crash, SimRobot
from robot_swarm_orch.sim.world import MOVING
from robot_swarm_orch.types import Mode, STANDSTILL
from robot_swarm_orch.util.fast_dataclass import changed

Tick = Iterator[Optional[TickPoint]]
"""Yields each point at which a late process can be suspended, and None between phases."""


class RobotTicks:
    """Makes the ticks of a fleet's robots."""

    def __init__(self, fleet: FleetBase, sensors: Sensors, kill: Callable[[str], None]):
        """kill: ends the process of a robot."""
        self._fleet, self._sensors, self._kill = fleet, sensors, kill

    def tick(self, robot: SimRobot, ranges: Optional[np.ndarray]) -> Tick:
        """Run a tick; ranges: of the robot's ideal lidar."""
        fleet, program = self._fleet, robot.program
        odometry = self._sensors.read(robot, ranges)
        messages = self._collect_messages(robot)
        robot.asked, robot.has_told = None, False
        if robot.delays is not None:
            yield TickPoint.READ

        started_s, decided_s = perf_counter(), fleet.now_s
        steady_s = robot.clock.at(decided_s)
        body = program.sense(steady_s, decided_s + robot.ros_offset_s, odometry,
                             messages['grants'])
        inputs = Inputs(  # by position, which is faster
            steady_s, program.control_s, body, robot.scan,
            self._sensors.camera(robot.name, body, decided_s), robot.hardware.load(),
            robot.hardware.battery(), messages['grants'], messages['leases'],
            messages['commands'], messages['stops'], messages['view'], messages['call'],
            is_hushed=program.is_hushed(steady_s))
        spent_s = perf_counter() - started_s
        yield None

        started_s = perf_counter()
        try:
            for outputs in robot.phases(inputs):
                spent_s += perf_counter() - started_s
                yield None
                started_s = perf_counter()
        except Crash:
            self._kill(robot.name)
            fleet.judges.ticked(robot, inputs, None)
            return
        assert outputs is not None  # the last phase has them
        fleet.cpu_s['agents'] += spent_s
        fleet.agent_ticks += 1
        robot.outputs = outputs
        if fleet.skips_ticks:
            robot.note_steady(inputs, outputs, fleet.options.rest_skips)
        if fleet.seconds.get(robot.name) is robot and robot.agent.book.mode != Mode.JOINING:
            del fleet.seconds[robot.name]  # it was admitted, so a person ends one of the two
            return
        robot.has_told = not (program.is_hushed(steady_s) or outputs.by_hand)
        self._show_to_checkers(robot, inputs, outputs)
        yield None if robot.delays is None else TickPoint.DECIDED

        if robot.has_told:
            yield from self._publish_velocity(robot, outputs, decided_s)
        elif outputs.by_hand:
            robot.hardware.command(fleet.joysticks.get(robot.name, STANDSTILL))
        yield None

        publish_robot_outputs(fleet, robot, outputs)
        if robot.name not in fleet.relayed_peers:
            fleet.stops.tick_robot(fleet.now_s, robot.name, robot.agent.latch)
        try:
            robot.agent.latch.keep(robot.journal, inputs.now_s)
        except Crash:
            self._kill(robot.name)
            return
        if robot.delays is not None:
            yield TickPoint.FINISHED

    def _collect_messages(self, robot: SimRobot) -> dict:
        """Return what has arrived for `Inputs`; neighbors and site go straight to the agent."""
        fleet = self._fleet
        if fleet.relays is not None and robot.name in fleet.relayed_peers:
            fleet.relays.read(robot)
        for state in robot.hear():
            robot.agent.company.hear(changed(state, heard_s=robot.clock.at(fleet.now_s)))
        if robot.site is not None:
            robot.agent.charts, robot.site = fleet.atlas.charts_of(robot.site), None
        return robot.take()

    def _show_to_checkers(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        fleet, bodies = self._fleet, self._fleet.world.bodies
        robot.note_free_zone(outputs.motion)
        if robot.name in fleet.options.path_followers:
            robot.note_plugin(outputs.motion)
        if outputs.report is not None:
            robot.report = outputs.report
            robot.reports += 1
        if abs(bodies.v.item(robot.index)) > MOVING or abs(bodies.w.item(robot.index)) > MOVING:
            robot.still_since_s = fleet.now_s
        started_s = perf_counter()
        fleet.judges.ticked(robot, inputs, outputs)
        fleet.cpu_s['judges'] += perf_counter() - started_s

    def _publish_velocity(self, robot: SimRobot, outputs: Outputs, stamp_s: float) -> Tick:
        fleet = self._fleet
        for motion in robot.program.velocities(outputs, lambda: (
                robot.clock.at(fleet.now_s), fleet.now_s + robot.ros_offset_s)):
            if robot.delays is not None:
                yield TickPoint.CHECKED
            if fleet.options.watchdog_from_stamp and robot.agent.uses_cmd_vel:
                fleet.world.command(robot.index, motion, age_s=fleet.now_s - stamp_s)
            else:
                robot.hardware.command(motion)
            robot.program.sent(motion)
            if robot.delays is not None:
                yield TickPoint.PUBLISHED
