# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes the markers of the one robot that is shown in detail, while somebody subscribes."""

from math import cos, isfinite, nan, sin
from typing import Any, List, Optional, Sequence

from rclpy.node import Node
from robot_swarm_orch.msg import Detection
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.viz_wire import MarkerWriter
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.operations.viz.focus import Detected, Focus
from robot_swarm_orch.perception.onboard.ground_projection import Mount
from robot_swarm_orch.types import Report
from robot_swarm_orch.util.spelling import is_ros_name

FRESH_S = 1.0  # detections are shown for so long, unless newer ones replace them
DETECTIONS_MAX = 16
_SIZE_M = 0.5  # of an object whose size is unknown
_FAR_M = 100.0


class FocusMarkers:
    """Subscribes to one robot's detections, and publishes them with its route and area."""

    def __init__(self, endpoints: Endpoints, node: Node, focus: Focus, writer: MarkerWriter):
        """Open the marker topic; the robot's own are opened by `publish`."""
        self._endpoints, self._node, self._focus, self._writer = endpoints, node, focus, writer
        self._markers_out = endpoints.outlet(node, topics.ROBOT_MARKERS)
        self._inboxes: List[Inbox] = []
        self.rest()

    @property
    def listeners(self) -> int:
        """Return how many subscribers the markers have."""
        return self._markers_out.listeners

    def rest(self) -> None:
        """Unsubscribe from the robot, which then no longer publishes its detections."""
        while self._inboxes:
            self._endpoints.drop(self._inboxes.pop())
        self._robot, self._detected_s = '', 0.0
        self._info: Any = None
        self._detected: List[Detected] = []

    def publish(self, now_s: float, report: Optional[Report]) -> None:
        """Draw the robot of a report; None clears the markers."""
        robot = '' if report is None else report.robot
        if robot != self._robot:
            self.rest()
            self._robot = robot
            if is_ros_name(robot):
                self._inboxes = [self._endpoints.inbox(self._node, topic.of_a_robot, robot=robot)
                                 for topic in (topics.DETECTIONS, topics.CAMERA_INFO)]
        msg = None
        if self._inboxes:
            msg, info = (inbox.newest() for inbox in self._inboxes)
            self._info = info or self._info
        if msg is not None:
            matrix = () if self._info is None else self._info.k.tolist()
            self._detected_s = now_s
            self._detected = [locate(one, matrix) for one in msg.detections[:DETECTIONS_MAX]]
        elif now_s - self._detected_s > FRESH_S:
            self._detected = []
        self._markers_out.send(self._writer.write(self._focus.draw(report, self._detected)))


def locate(detection: Detection, matrix: Sequence[float]) -> Detected:
    """
    Return where a detection is, given the camera matrix of camera_info and the default mount.

    Without a matrix only the distance is known, so the object is placed straight ahead.
    """
    ahead_m = detection.distance if 0.0 <= detection.distance < _FAR_M else nan
    sizes = 0.0, _SIZE_M, _SIZE_M
    if isfinite(ahead_m) and matrix and matrix[0] > 0.0 and matrix[4] > 0.0:
        mount = Mount()
        depth_m = ((ahead_m - mount.forward_m) * cos(mount.pitch_rad)
                   + mount.height_m * sin(mount.pitch_rad))
        left_m = (matrix[2] - 0.5 * (detection.x_min + detection.x_max)) * depth_m / matrix[0]
        width_m = (detection.x_max - detection.x_min) * depth_m / matrix[0]
        height_m = (detection.y_max - detection.y_min) * depth_m / matrix[4]
        if abs(left_m) < _FAR_M and 0.0 < width_m < _FAR_M and 0.0 < height_m < _FAR_M:
            sizes = left_m, width_m, height_m
    return Detected(detection.label[:40], detection.confidence, ahead_m, *sizes)
