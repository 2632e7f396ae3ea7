# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Services and clients that are polled instead of being served by an executor.

Zenoh keeps each request that a server has taken until that server responds. `CallInbox` therefore
responds to every request that its owner leaves unanswered, for whatever reason.

DDS keeps nothing, and there such a response would do harm. If the client left before the request
was taken, as it does once the leader has answered, Fast DDS blocks for 100 ms and rclpy holds the
GIL meanwhile. And a DDS client that waits without a timeout would take the response for the truth.
"""

from contextlib import suppress
from math import inf
import time
from typing import Any, List, Tuple

from rclpy.node import Node
from rclpy.qos import QoSProfile
from rclpy.utilities import get_rmw_implementation_identifier
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.nodes.process.open_requests import OpenRequests
from robot_swarm_orch.nodes.process.polled_endpoints import POLLED, Traffic
from robot_swarm_orch.nodes.process.rclpy_internals import ClientHandle, ServiceHandle

UNANSWERED = coded(Refusal.UNDECIDED, 'not decided here: this server left the request to another '
                   'one; retry')


def keeps_requests() -> bool:
    """Return whether the middleware may keep a request until it is answered: all but DDS."""
    name = get_rmw_implementation_identifier()
    return 'dds' not in name and 'fastrtps' not in name


class CallInbox:
    """A service that is read when the caller has time, and answered when the answer is known."""

    __slots__ = ('is_quiet', '_service', 'handle', '_type', '_traffic', '_unanswered')

    def __init__(self, node: Node, service_type: Any, name: str, qos: QoSProfile,
                 traffic: Traffic):
        """Open it on a node that no executor serves."""
        self._type = service_type
        self.is_quiet = False  # whoever waited for calls has seen none: spares the next look
        self._service = node.create_service(service_type, name, _no_answer, qos_profile=qos,
                                            callback_group=POLLED)
        self.handle = ServiceHandle(self._service)
        self._unanswered = OpenRequests() if keeps_requests() else None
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
            if self._unanswered is not None:
                self._unanswered.add(ticket, time.monotonic())
        if result:
            self.answer_overdue()
        return result

    def answer(self, ticket: object, response: Any) -> None:
        """Answer a call."""
        self._service.send_response(response, ticket)
        self._traffic.sent += 1
        if self._unanswered is not None:
            self._unanswered.remove(ticket)

    def reject(self, ticket: object, reason: str) -> None:
        """Answer with an empty response, which has the reason if it has a field for one."""
        response = self._type.Response()
        holder = getattr(response, 'status', response)
        for name in ('reason', 'problem'):
            if hasattr(holder, name):
                setattr(holder, name, reason)
        self.answer(ticket, response)

    def answer_overdue(self) -> None:
        """Reject the requests that have been left unanswered for too long; call it regularly."""
        if self._unanswered is not None:
            for ticket in self._unanswered.due(time.monotonic()):
                self._unanswered.remove(ticket)
                with suppress(RuntimeError):  # its client may be unreachable by now
                    self.reject(ticket, UNANSWERED)

    def keep(self, ticket: object) -> None:
        """Let a request wait for its answer without limit, until `release`."""
        if self._unanswered is not None:
            self._unanswered.keep(ticket)

    def release(self, ticket: object) -> None:
        """End the work on a kept request, whether it was answered or not."""
        if self._unanswered is not None:
            self._unanswered.release(ticket, time.monotonic())

    def close(self, node: Node) -> None:
        """Destroy the service, which makes the middleware drop the requests that it keeps."""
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
