# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the sensors of a simulated robot give its process, with the faults that they have now."""

from dataclasses import replace
from math import cos, sin
from typing import Callable, Dict, Optional

import numpy as np
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.options import STEPS_PER_TICK
from robot_swarm_orch.sim.hardware.base_profiles import IDEAL
from robot_swarm_orch.sim.hardware.lidars import Lidar
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.range_input import SimulatedRangeInput
from robot_swarm_orch.types import Odometry, Reason, Scan, Sight

Camera = Callable[[str, Optional[Odometry], float], Optional[Sight]]
"""Takes a robot, its pose and the time [s]."""


class Sensors:
    """
    `lidars` has those with a driver's profile, by robot.

    `scanners` has a function for each robot whose scans do not come from the ideal lidar.
    """

    def __init__(self, fleet: FleetBase):
        """Mount the lidars; there is no camera yet."""
        self._fleet, world = fleet, fleet.world
        self.lidars = {
            name: [Lidar(world, world.index_of[name], setup, fleet.seed) for setup in setups]
            for name, setups in fleet.options.lidars.items()}
        self.scanners: Dict[str, Callable[[SimRobot], Optional[Scan]]] = dict.fromkeys(
            self.lidars, self._scan_with_profiles)
        self.camera: Camera = lambda robot, body, now_s: None

    def read(self, robot: SimRobot, ranges: Optional[np.ndarray]) -> Optional[Odometry]:
        """Renew a robot's scan from the ranges of its ideal lidar; return new odometry, if any."""
        fleet = self._fleet
        if robot.name in fleet.options.vehicles.names:  # a vehicle has its own scanner
            return robot.hardware.vehicle.odometry()
        if robot.name in self.scanners:
            robot.scan = self.scanners[robot.name](robot)
        elif ranges is not None and (fleet.now_s >= robot.scan_until_s or robot.scan is None):
            scan, offset_s = fleet.world.scan_value(ranges), robot.stamp_offset_s
            robot.scan = replace(scan, taken_s=scan.taken_s + offset_s) if offset_s else scan
        return self._odometry(robot)

    def _scan_with_profiles(self, robot: SimRobot) -> Optional[Scan]:
        fleet = self._fleet
        if robot.range_input is None:
            robot.range_input = SimulatedRangeInput(self.lidars[robot.name],
                                                    fleet.options.robot.scan_stale_s)
        body, vantage = fleet.world.odometry(robot.index), None
        if robot.range_input.has_clouds:
            wheels = replace(fleet.world.wheel_odometry(robot.index),
                             taken_s=body.taken_s + robot.stamp_offset_s)
            vantage = robot.program.vantage(wheels, body, robot.clock.at(fleet.now_s))
        return robot.range_input.scan(fleet.now_s, robot.stamp_offset_s, body.motion, vantage)

    def _odometry(self, robot: SimRobot) -> Optional[Odometry]:
        fleet = self._fleet
        tick = fleet.steps // STEPS_PER_TICK
        is_rejected = fleet.now_s < robot.refuses_until_s and tick % 3
        is_stale = fleet.now_s < robot.odometry_until_s and robot.program.odometry is not None
        if is_rejected or is_stale:
            return None
        if fleet.world.options.base != IDEAL:
            fleet.world.bodies.note_lost(robot.index, robot.agent.safety.reason == Reason.POSE)
        odometry = fleet.world.odometry(robot.index)
        if robot.stamp_offset_s:
            odometry = replace(odometry, taken_s=odometry.taken_s + robot.stamp_offset_s)
        if robot.other_base_m and tick % 2:
            pose, ahead_m = odometry.pose, robot.other_base_m
            odometry = replace(odometry, pose=replace(
                pose, x_m=pose.x_m + ahead_m * cos(pose.yaw_rad),
                y_m=pose.y_m + ahead_m * sin(pose.yaw_rad)))
        return odometry
