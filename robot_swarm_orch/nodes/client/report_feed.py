# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robot reports for a client: received while they are wanted, and decoded only then."""

from collections import deque
from math import inf
from typing import Deque, Iterable, List, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.network.client.desk import REPORTS_FRESH_S, REPORTS_LINGER_S
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.report_glance import head
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.types import Report


class ReportFeed:
    """
    The subscription to robot reports.

    With `standby` it stays open in a simulated fleet and keeps the last second as bytes. Robots
    send nothing during a pause, so a viewer that arrives then would otherwise see none of them.
    """

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, clock: SteadyClock,
                 standby: bool = False):
        """Subscribe to nothing yet."""
        self.is_wanted = False
        self._changes = self._seen_changes = 0
        self._node, self._endpoints, self._wire = node, endpoints, wire
        self._clock, self._standby = clock, standby
        self._inbox: Optional[Inbox] = None
        self._wanted_s = -inf
        self._undecoded: Deque[Tuple[float, List[bytes]]] = deque()

    def want(self, is_wanted: bool) -> None:
        """Begin or end the demand, from another thread. Both may happen between two reads."""
        self.is_wanted = is_wanted
        self._changes += 1

    def take(self, now_s: float) -> List[Report]:
        """Return the newest report of each robot that has sent one; `now_s` is for time-outs."""
        if self.is_wanted or self._changes != self._seen_changes:
            self._wanted_s, self._seen_changes = now_s, self._changes
        decodes = now_s - self._wanted_s <= REPORTS_LINGER_S
        simulation = self._clock.simulation if self._standby else None
        if not decodes and simulation is None:
            self._unsubscribe()
            return []
        received = self._receive()
        if simulation is not None and simulation.paused:
            received = [data for _, batch in self._undecoded for data in batch] + received
        elif not decodes:
            self._keep(received)
            return []
        self._undecoded.clear()
        return self._decode(received)

    def _unsubscribe(self) -> None:
        if self._inbox is not None:
            self._endpoints.drop(self._inbox)
            self._inbox = None
            self._undecoded.clear()

    def _receive(self) -> List[bytes]:
        if self._inbox is None:
            self._inbox = self._endpoints.inbox(self._node, topics.ROBOT_REPORT)
        if self._endpoints.frames is not None:
            self._endpoints.frames.receive()
        return self._inbox.all_raw()

    def _keep(self, received: List[bytes]) -> None:
        now_s = self._clock.now_s()
        while self._undecoded and self._undecoded[0][0] < now_s - REPORTS_FRESH_S:
            self._undecoded.popleft()
        if received:
            self._undecoded.append((now_s, received))

    def _decode(self, received: Iterable[bytes]) -> List[Report]:
        wire = self._wire
        newest = dict(wire.hear_all(lambda data: (head(data)[1], data), received))
        return list(wire.hear_all(wire.read_report_bytes, newest.values()))
