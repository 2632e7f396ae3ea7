# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Services and clients that are polled instead of being served by an executor."""

from math import inf
from typing import Any, List, Tuple

from rclpy.node import Node
from rclpy.qos import QoSProfile
from robot_swarm_orch.nodes.process.polled_endpoints import POLLED, Traffic
from robot_swarm_orch.nodes.process.rclpy_internals import ClientHandle, ServiceHandle


class CallInbox:
    """A service that is read when the caller has time, and answered when the answer is known."""

    __slots__ = ('is_quiet', '_service', 'handle', '_type', '_traffic')

    def __init__(self, node: Node, service_type: Any, name: str, qos: QoSProfile,
                 traffic: Traffic):
        """Open it on a node that no executor serves."""
        self._type = service_type
        self.is_quiet = False  # whoever waited for calls has seen none: spares the next look
        self._service = node.create_service(service_type, name, _no_answer, qos_profile=qos,
                                            callback_group=POLLED)
        self.handle = ServiceHandle(self._service)
        self._traffic = traffic
        traffic.opened(2)

    def requests(self, most: float = inf) -> List[Tuple[object, Any]]:
        """Return (ticket, request) of all new calls, oldest first; no more than `most`."""
        if self.is_quiet:
            self.is_quiet = False
            return []
        result: List[Tuple[object, Any]] = []
        take = self.handle.take
        while len(result) < most:
            request, ticket = take(self._type.Request)
            if request is None:
                break
            self._traffic.heard += 1
            result.append((ticket, request))
        return result

    def answer(self, ticket: object, response: Any) -> None:
        """Answer a call."""
        self._service.send_response(response, ticket)
        self._traffic.sent += 1

    def close(self, node: Node) -> None:
        """Destroy the service."""
        self.handle.release()
        node.destroy_service(self._service)
        self._traffic.opened(-2)


class Caller:
    """A service of others, called without waiting; answers are read when the caller has time."""

    __slots__ = ('_client', 'handle', '_type', '_traffic')

    def __init__(self, node: Node, service_type: Any, name: str, qos: QoSProfile,
                 traffic: Traffic):
        """Open it on a node that no executor serves."""
        self._type = service_type
        self._client = node.create_client(service_type, name, qos_profile=qos,
                                          callback_group=POLLED)
        self.handle = ClientHandle(self._client)
        self._traffic = traffic
        traffic.opened(2)

    @property
    def is_met(self) -> bool:
        """Return whether anybody serves it."""
        return self._client.service_is_ready()

    def call(self, request: Any) -> int:
        """Send a request to all who serve it; return the number that its answers have."""
        self._traffic.sent += 1
        return self.handle.send(request)

    def answers(self) -> List[Tuple[int, Any]]:
        """Return (number, answer) of all that have come, oldest first."""
        result: List[Tuple[int, Any]] = []
        take = self.handle.take
        while True:
            header, answer = take(self._type.Response)
            if header is None:
                return result
            self._traffic.heard += 1
            result.append((header.request_id.sequence_number, answer))

    def close(self, node: Node) -> None:
        """Destroy the client."""
        self.handle.release()
        node.destroy_client(self._client)
        self._traffic.opened(-2)


def _no_answer(_: object, response: Any) -> Any:
    """Stand for the callback of a service that is polled."""
    return response
