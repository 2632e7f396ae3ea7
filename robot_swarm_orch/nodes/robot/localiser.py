# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Requests a pose update from a localizer that publishes none while the robot is stopped."""

from math import inf
from typing import Optional

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.services import Caller

# So long a pose may be missing or poor before anybody asks, and between two questions [s].
_PATIENCE_S, _PAUSE_S = 3.0, 1.0


class Localiser:
    """
    AMCL, which takes a new estimate only from a robot that moves.

    A robot that stands because its pose is not known well enough would so stand for ever.
    """

    def __init__(self, endpoints: Endpoints, node: Node):
        """Open nothing yet: most robots never need it."""
        self._endpoints, self._node = endpoints, node
        self._caller: Optional[Caller] = None
        self._due_s = inf  # when to ask next [steady s]

    def look(self, now_s: float, is_lost: bool) -> None:
        """Ask for a new estimate if the robot has been lost for a while, and AMCL is there."""
        if not is_lost:
            self._due_s = inf
            return
        self._due_s = min(self._due_s, now_s + _PATIENCE_S)
        if now_s < self._due_s:
            return
        self._due_s = now_s + _PAUSE_S
        try:
            service = topics.NEW_ESTIMATE.message
        except ImportError:  # std_srvs comes with ROS
            return
        if self._caller is None:
            self._caller = self._endpoints.caller(self._node, topics.NEW_ESTIMATE)
        elif self._caller.is_met:
            self._caller.answers()
            self._caller.call(service.Request())
