# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Starts a lidar that something else has switched off, as a TurtleBot 4 does on its dock.

A robot without scans does not move, so it would never leave the dock.
"""

from posixpath import dirname, join
from typing import Callable, Optional

from rclpy.exceptions import InvalidServiceNameException
from rclpy.node import Node
from rclpy.task import Future
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.topics import SCAN
from std_srvs.srv import Empty

PERIOD_S = 3.0
"""Between requests; a lidar's motor needs about two seconds to come up to speed."""


class LidarStarter:
    """Calls the driver's service without waiting for it."""

    def __init__(self, node: Node, service: str, is_silent: Callable[[], bool]):
        """Take the service's name, which may be relative to the scan's; raises ConfigError."""
        self._node, self._is_silent = node, is_silent
        self._name = join(dirname(node.resolve_topic_name(SCAN.template)), service)
        try:
            self._client = node.create_client(Empty, self._name)
        except InvalidServiceNameException as error:
            raise ConfigError(f'scan_start_service {service!r} is not a valid name') from error
        self._request: Optional[Future] = None

    def step(self) -> None:
        """Ask for the lidar to start, if it is silent."""
        if self._request is not None:  # a driver that hangs must not make them pile up
            self._client.remove_pending_request(self._request)
            self._request = None
        if not self._is_silent():
            return
        if self._client.service_is_ready():
            self._request = self._client.call_async(Empty.Request())
        outcome = 'calling' if self._request is not None else 'no driver offers'
        self._node.get_logger().warning(f'the lidar is silent: {outcome} {self._name}',
                                        throttle_duration_sec=60.0)

    def close(self) -> None:
        """Release the client."""
        self._node.destroy_client(self._client)
