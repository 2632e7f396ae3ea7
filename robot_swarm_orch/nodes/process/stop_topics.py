# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the emergency stop topics, with the middleware's metadata for each message."""

from dataclasses import replace
from typing import List, Mapping, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.domain.stops.stop_set import is_prompt
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.types import EmergencyStop


def _time_ns(info: Mapping[str, int], key: str = 'source_timestamp') -> int:
    """Return when a message was published or received, 0 if the middleware does not say so."""
    return max(0, info.get(key) or 0)


def received_stops(inbox: Inbox, wire: Wire, is_fleet: bool) -> Tuple[EmergencyStop, ...]:
    """
    Return the new stops and releases on a topic of operators, in their order of arrival.

    A latched topic has two subscriptions (`latched_inbox.py`). What the last, volatile one
    receives was published just now; the other one also gets history. Most messages come by both.
    History comes last, so that a release ends no stop whose place in the order is unknown.
    """
    acts = []
    live = getattr(inbox, 'live', inbox.parts[-1:])  # a robot's link adds one of each kind
    for part in (*live, *getattr(inbox, 'history', inbox.parts[:-1])):
        for msg, info in part.all_told():
            act = wire.hear(wire.read_stop, msg)
            if act is not None:
                acts.append(as_received(act, info, is_fleet, part in live))
                wire.hear(_report_clock, acts[-1])
    for part in getattr(inbox, 'in_force', ()):
        for state in wire.hear_all(wire.read_stop_state, part.all()):
            acts += [replace(stop, is_replayed=True, may_be_late=True) for stop in state.stops]
    return tuple(acts)


def as_received(act: EmergencyStop, info: Mapping[str, int], is_fleet: bool,
                is_live: bool) -> EmergencyStop:
    """Return a stop or release with what its subscription knows of it."""
    sent_ns = _time_ns(info)
    # Without a publication time, nothing shows that a stop in a history is an old one.
    return replace(act, is_fleet=is_fleet, sent_ns=sent_ns,
                   is_replayed=not is_live and bool(sent_ns or not act.active),
                   received_ns=_time_ns(info, 'received_timestamp'),
                   may_be_late=bool(info.get('is_from_link')))


def _report_clock(act: EmergencyStop) -> None:
    """Raise WireError for a release that spares the stops of other sources because of its time."""
    if not (act.active or act.ends is not None or act.is_replayed or is_prompt(act)):
        raise WireError(
            f'EmergencyStop.stamp: a release by {act.source!r} names no stops and its time '
            f'differs from this clock by {1e-9 * (act.sent_ns - act.received_ns):+.1f} s, so it '
            'ends only stops of the same source. List the stops in `ends`, or synchronize '
            'the clocks (NTP, chrony)')


def received_states(of_robots: Inbox, of_coordinators: Inbox, wire: Wire) -> List[StopState]:
    """Return the new states in the two subscriptions."""
    states = [wire.hear(wire.read_stop_state, msg, inbox is of_coordinators, _time_ns(info))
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
