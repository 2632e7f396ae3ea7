# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serializes Raft messages without RaftMessage objects.

Between two coordinators all before the payload is the same each time. What does not begin so, or
is unusual otherwise, is for `Wire.read_raft`, which says what is wrong with it.
"""

from contextlib import suppress
from struct import error as StructError, Struct
from typing import Any, Dict, Tuple

from robot_swarm_orch.msg import RaftMessage
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.packed.cdr import HEADER_AT, LENGTH, padded, PLAIN, strings
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import PAYLOAD_MAX
from robot_swarm_orch.raft import decode, encode, MalformedMessage

_GROUP = Struct('<Q')
_UNSIGNED = padded(strings(''), 4, HEADER_AT) + LENGTH.pack(0)
# What lies between payload and group, by the length so far modulo 8.
_BETWEEN = tuple(bytes(-at % 4) + _UNSIGNED + bytes((at + -at % 4) % 8) for at in range(8))


class Envelopes:
    """Writes and reads what one coordinator and the others of its group tell each other."""

    def __init__(self, wire: Wire, cluster_id: str, own: str):
        """Begin without knowing any other; `own` is the id of this one."""
        self._wire, self._cluster_id, self._own = wire, cluster_id, own
        self._to: Dict[str, bytes] = {}
        self._from: Dict[str, bytes] = {}

    def write(self, message: Any, group_id: int) -> bytes:
        """Return the bytes of what `Wire.write_raft` returns."""
        peer, payload = message.to, encode(message)
        if peer not in self._to:
            self._to[peer] = self._head(self._own, peer)
            self._from[peer] = self._head(peer, self._own)
        data = self._to[peer] + LENGTH.pack(len(payload)) + payload
        return data + _BETWEEN[len(data) % 8] + _GROUP.pack(group_id)

    def read(self, data: bytes) -> Tuple[Any, int]:
        """Return a consensus message and the group of its sender; raises WireError."""
        for peer, head in self._from.items():
            if data.startswith(head) and len(data) <= PAYLOAD_MAX:
                with suppress(StructError, MalformedMessage):
                    begin = len(head) + LENGTH.size
                    end = begin + LENGTH.unpack_from(data, len(head))[0]
                    message, between = decode(data[begin:end]), _BETWEEN[end % 8]
                    if (message.sender == peer and message.to == self._own
                            and data.startswith(between, end)):
                        return message, _GROUP.unpack_from(data, end + len(between))[0]
        msg = read_message(data, RaftMessage)
        return self._wire.read_raft(msg, self._cluster_id), msg.group_id

    def _head(self, sender: str, to: str) -> bytes:
        names = strings(self._wire.site_id, self._cluster_id, sender, to)
        return padded(PLAIN + names + bytes((RaftMessage.VERSION,)), 4, 0)
