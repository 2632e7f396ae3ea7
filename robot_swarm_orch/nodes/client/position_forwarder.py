# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes the positions of tracked vehicles that a gateway receives over HTTP."""

from dataclasses import replace
from threading import Lock
from typing import Dict, Iterable, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle, TrackedVehicles, VEHICLES_MAX
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.obstacle_list_wire import write_positions
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints


class PositionForwarder:
    """The web thread calls `add`, and the ROS thread `publish`, both with the steady clock [s]."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire):
        """Open the topic."""
        self._wire, self._outlet = wire, endpoints.outlet(node, topics.TRACKED_VEHICLES)
        self._lock = Lock()
        self._waiting: Dict[str, Tuple[TrackedVehicle, float]] = {}

    def add(self, positions: Iterable[TrackedVehicle], now_s: float) -> None:
        """Keep the last position of each vehicle, so that many requests make one message."""
        with self._lock:
            for one in positions:
                if one.vehicle in self._waiting or len(self._waiting) < VEHICLES_MAX:
                    self._waiting[one.vehicle] = one, now_s

    def publish(self, now_s: float) -> None:
        """Send what is waiting."""
        with self._lock:
            waiting, self._waiting = self._waiting, {}
        if waiting:
            self._outlet.send(write_positions(self._wire, TrackedVehicles(tuple(
                replace(one, age_s=one.age_s + max(0.0, now_s - added_s))
                for one, added_s in waiting.values()))))
