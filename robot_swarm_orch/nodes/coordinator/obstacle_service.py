# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Receives the positions of tracked vehicles, and answers queries for obstacles."""

from typing import Any

from rclpy.node import Node
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.obstacle_list_wire import read_positions, write_list
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from robot_swarm_orch.nodes.process.endpoints import Endpoints


class ObstacleService:
    """Nothing here is in the log, so the leader answers without asking a quorum."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, replica: Replica):
        """Open the topic and the service."""
        self._wire, self._replica = wire, replica
        self._positions = endpoints.inbox(node, topics.TRACKED_VEHICLES)
        self._queries = endpoints.desk(node, topics.GET_OBSTACLES)

    def serve(self, now_s: float) -> None:
        """Handle what has arrived."""
        for msg in self._positions.all():
            self._wire.hear(self._receive, msg, now_s)
        for ticket, _ in self._queries.requests():
            if self._replica.leads:
                self._replica.containment.call('a query', None, self._answer, ticket)

    def _receive(self, msg: Any, now_s: float) -> None:
        problem = self._replica.track_vehicles(now_s, read_positions(self._wire, msg).vehicles)
        if problem is not None:
            refuse(msg, 'vehicles', problem)

    def _answer(self, ticket: Any) -> None:
        self._queries.answer(ticket, write_list(self._wire, self._replica.obstacles()))
