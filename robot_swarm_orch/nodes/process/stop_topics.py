# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the emergency stop topics, with the middleware's metadata for each message."""

from dataclasses import replace
import time
from typing import List, Mapping, Tuple

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.stops.relay import StopState
from robot_swarm_orch.types import EmergencyStop


def _sent_ns(info: Mapping[str, int]) -> int:
    """Return when a message was published; a middleware that does not say so gets the present."""
    return max(0, info.get('source_timestamp') or 0) or time.time_ns()


def received_stops(inbox: Inbox, wire: Wire, is_fleet: bool) -> Tuple[EmergencyStop, ...]:
    """
    Return the new stops and releases on a topic of operators, in their order of publication.

    A latched topic has two subscriptions (`latched_inbox.py`). What the last, volatile one
    receives was published just now; the other one also gets history. Most messages come by both.
    """
    acts = []
    for part in inbox.parts:
        for msg, info in part.all_told():
            act = wire.hear(wire.read_stop, msg)
            if act is not None:
                acts.append(replace(act, is_fleet=is_fleet, sent_ns=_sent_ns(info),
                                    is_replayed=part is not inbox.parts[-1]))
    return tuple(sorted(acts, key=lambda act: act.sent_ns)) if acts else ()


def received_states(of_robots: Inbox, of_coordinators: Inbox, wire: Wire) -> List[StopState]:
    """Return the new states in the two subscriptions."""
    states = [wire.hear(wire.read_stop_state, msg, inbox is of_coordinators, _sent_ns(info))
              for inbox in (of_robots, of_coordinators) for msg, info in inbox.all_told()]
    return [state for state in states if state is not None]


class StopStates:
    """The subscriptions to the stops that robots and coordinators keep."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire):
        """Subscribe on a node."""
        self._wire = wire
        self.inboxes = (endpoints.inbox(node, topics.ROBOT_STOPS),
                        endpoints.inbox(node, topics.FLEET_STOPS))

    def receive(self) -> List[StopState]:
        """Return the new states."""
        return received_states(*self.inboxes, self._wire)
