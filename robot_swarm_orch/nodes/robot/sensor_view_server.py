# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Answers requests for sensor views, from a timer that runs between control ticks."""

from typing import Iterable

from rclpy.node import Node
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.sensor_view import sensor_view
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.sensor_view_wire import write_sensor_view
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.operations.telemetry.event_log import ERROR

ANSWERS_MAX = 8
"""A process answers for this many of its robots in one period; more of them take turns."""


class SensorViewServer:
    """One subscription for each robot of a process, and one publisher for all."""

    def __init__(self, host: Host, node: Node, robots: Iterable[FleetRobot[RobotAgent]]):
        """Open the endpoints on a node."""
        self._host = host
        self._views = host.endpoints.outlet(node, topics.SENSOR_VIEW)
        self._requests = {
            robot: host.endpoints.inbox(node, topics.SENSOR_VIEW_REQUEST, robot=robot.robot)
            for robot in robots}

    def answer(self) -> None:
        """Publish one view of each robot that was asked since the last call."""
        host = self._host
        asked = [robot for robot, inbox in self._requests.items()
                 if inbox.all_raw() and robot.inputs is not None]
        for robot in asked[:ANSWERS_MAX]:
            self._requests[robot] = self._requests.pop(robot)  # to the end of the line
            try:
                self._views.send(write_sensor_view(host.wire, sensor_view(
                    robot.agent, robot.inputs, host.clock.now_s(), robot.laser_fault)))
            except Exception as error:  # a halted agent may be in any state; the others drive on
                host.event_log.event('sensor_view_failed', ERROR, robot_id=robot.robot,
                                     reason=repr(error))
