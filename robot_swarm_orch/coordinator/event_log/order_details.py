# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The full status of an order after each log entry that changed it.

Live events and webhooks are both made from these values. They depend on the log alone, so an event
has the same content on every replica, however late it is read.
"""

from dataclasses import replace
from typing import Dict, Iterable, List, NamedTuple, Tuple

from robot_swarm_orch.coordinator.event_log.log_clock import LogClock
from robot_swarm_orch.coordinator.event_log.order_search import facts_at, with_facts
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.domain.orders import OrderStatus
from robot_swarm_orch.util.bounded_dict import BoundedDict
from robot_swarm_orch.util.codec import pack, unpack
from robot_swarm_orch.util.documents import Document

RECENT_MAX = 10_000
"""Number of statuses that are kept until the leader has published them."""

_STATUS = ('trace_id', 'reason', 'priority', 'deadline_s', 'leg', 'legs', 'missed_deadline')
_FACTS = ('load_id', 'pick', 'drop', 'client', 'group', 'accepted_s')


class Detail(NamedTuple):
    """An order's status, with its facts, and the log time at which it was accepted [ms]."""

    status: OrderStatus
    placed_ms: int

    def packed(self) -> bytes:
        """Return what the table `detail` stores."""
        facts = self.status.facts
        assert facts is not None
        return pack((*(getattr(self.status, name) for name in _STATUS),
                     *(getattr(facts, name) for name in _FACTS), int(facts.kind)))


def unpacked(data: bytes) -> Document:
    """Return the values of `Detail.packed` by name."""
    return dict(zip((*_STATUS, *_FACTS, 'kind'), unpack(data)))


class OrderDetails:
    """
    Makes the details while a replica applies entries, and keeps the recent ones.

    accepted_ms: exact ROS time at which each live order was accepted, where that is known [ms].
    """

    def __init__(self, clock: LogClock):
        """Use a clock to estimate the acceptance times that are not known."""
        self.accepted_ms: Dict[str, int] = {}
        self._clock = clock
        self._recent: BoundedDict[Tuple[str, int], OrderStatus] = BoundedDict(RECENT_MAX)

    def note(self, state: FleetState, effects: Effects, ros_time_ms: int) -> Tuple[Detail, ...]:
        """Return the details of the orders that the entry just applied to a FleetState changed."""
        for mark, order_id in effects.marks:
            if mark == 'accepted':
                self.accepted_ms[order_id] = ros_time_ms
        details, now_s = [], 0.001 * ros_time_ms
        for order_id in dict.fromkeys(change.order_id for change in effects.changes):
            order = state.order(order_id)
            assert order is not None  # the entry has just changed it
            accepted_s = (0.001 * self.accepted_ms.get(order_id, 0)
                          or self._clock.ros_s(order.placed_ms))
            if saga.State(order.state) in saga.ENDED:
                self.accepted_ms.pop(order_id, None)
            status = replace(state.status_of(order, 0), facts=facts_at(order, accepted_s, now_s))
            self._recent[order_id, status.seq] = status
            details.append(Detail(status, order.placed_ms))
        return tuple(details)

    def forget_ended(self, state: FleetState) -> None:
        """Forget the acceptance times of orders that ended in entries which were not applied."""
        for order_id in list(self.accepted_ms):
            if order_id not in state.live:
                self.accepted_ms.pop(order_id, None)

    def news(self, statuses: Iterable[OrderStatus], state: FleetState) -> List[OrderStatus]:
        """Return a leader's statuses as the log has them, with the facts as of their entries."""
        found = []
        for status in statuses:
            noted = self._recent.get((status.order_id, status.seq))
            if noted is not None and noted.state == status.state:
                found.append(replace(noted, term=status.term))
            else:
                found += with_facts((status,), state, self._clock)
        return found
