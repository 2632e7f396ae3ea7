# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serializes single orders and their statuses for latency-sensitive topics.

What is read has the fields of the message and is checked as that is, by `order_wire.py`. An order
with lists takes the long way, through its message.
"""

from collections import namedtuple
from typing import Any, Tuple

from robot_swarm_orch import msg
from robot_swarm_orch.domain.orders import Order, OrderStatus
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.packed.flat import Flat
from robot_swarm_orch.nodes.messages.wire_checks import time_parts, told
from std_msgs.msg import Header

_Time = namedtuple('_Time', 'sec nanosec')
_Header = namedtuple('_Header', 'stamp frame_id')


class _Form(Flat):
    """The layout of a message that begins with a header and has a deadline."""

    def __init__(self, message: Any, kinds: str):
        super().__init__(kinds)
        names = list(message.get_fields_and_field_types())
        self._message, self._deadline = message, names.index('deadline')
        self._fields_of: Any = namedtuple(message.__name__, names)  # type: ignore[misc]

    def fields(self, data: bytes) -> Any:
        """Return what has the fields of the message in some bytes; raises WireError."""
        values, at = self.read(data), self._deadline
        if values is None:
            return read_message(data, self._message)
        values[:3] = _Header(_Time(*values[:2]), values[2]),
        values[at:at + 2] = _Time(*values[at:at + 2]),
        return self._fields_of(*values)


ORDER = _Form(msg.TaskOrder, 'iI$$$$B$$000$BiI$f0$$0')
STATUS = _Form(msg.TaskStatus, 'iI$$$$QQB$$BiI?QHH$0')


def of_order(header: Header, site_id: str, value: Order) -> bytes:
    """Return the bytes of the TaskOrder of an order without lists."""
    head = (*time_parts(value.created_s), '') if value.created_s else _head(header)
    return ORDER.write(
        *head, site_id, value.order_id, value.trace_id, value.kind, value.pick, value.drop, 0, 0,
        0, value.load_id, value.priority, *time_parts(value.deadline_s), value.robot,
        value.load_mass_kg, 0, value.client, '', 0)


def of_status(header: Header, site_id: str, value: OrderStatus) -> bytes:
    """Return the bytes of a TaskStatus."""
    return STATUS.write(
        *_head(header), site_id, value.order_id, value.trace_id, value.term, value.seq,
        value.state, value.robot, told(value.reason), value.priority,
        *time_parts(value.deadline_s), value.missed_deadline, value.content, value.leg, value.legs,
        '', 0)


def _head(header: Header) -> Tuple[int, int, str]:
    stamp = header.stamp
    return stamp.sec, stamp.nanosec, header.frame_id
