# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serializes leases, which list every robot at 20 Hz; the list rarely changes.

So their serialized list is kept and compared instead of converted. What is read has the fields of
the message, and `Wire.read_lease` checks it as that. The layout is that of `cdr.py`.
"""

from collections import namedtuple
from functools import lru_cache
from struct import error as StructError, pack, Struct, unpack_from
from typing import Any, Optional, Sequence, Tuple

from robot_swarm_orch import msg
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.packed import cdr
from robot_swarm_orch.nodes.messages.packed.flat import Flat
from robot_swarm_orch.types import Lease

Time = namedtuple('Time', 'sec nanosec')
Header = namedtuple('Header', 'stamp frame_id')
FleetLease = namedtuple('FleetLease', 'header site_id term leader_id seq duration robots '
                                      'heard_seqs report_period group_id open_nodes')

_START = Flat('iI$$Q$Qf')  # up to the robots, which then begin at a multiple of 4
_END = Struct('<fI4xI')  # report_period, and the sizes of the empty key_id and signature


@lru_cache(maxsize=4)
def _serialized(robots: Tuple[str, ...]) -> bytes:
    """Return a sequence of strings that begins at a multiple of 4, padded to the next one."""
    data = Flat('I' + '$' * len(robots)).write(len(robots), *robots)[cdr.HEADER_AT:]
    return data + bytes(-len(data) % 4)


def lease_bytes(header: Any, site: str, group_id: int, value: Lease) -> bytes:
    """Return a serialized FleetLease."""
    robots, seqs = zip(*value.heard) if value.heard else ((), ())
    stamp, nodes = header.stamp, value.open_nodes
    data = _START.write(stamp.sec, stamp.nanosec, header.frame_id, site, value.term,
                        value.leader_id, value.seq, value.duration_s)
    data += _serialized(robots) + cdr.LENGTH.pack(len(seqs))
    if seqs:
        data = _padded(data) + pack(f'<{len(seqs)}Q', *seqs)
    data = _padded(data + _END.pack(value.report_period_s, 1, 0))
    return data + pack(f'<QI{len(nodes)}I', group_id, len(nodes), *nodes)


def _padded(data: bytes) -> bytes:
    return data.ljust(cdr.aligned(len(data), 8), b'\0')


class LeaseReader:
    """Reads serialized leases, without a message while the robots stay the same."""

    def __init__(self) -> None:
        """Know no robots yet."""
        self._robots: Tuple[str, ...] = ()

    def fields(self, data: bytes) -> Any:
        """Return what has the fields of the FleetLease in some bytes; raises WireError."""
        try:
            found = self._known(data, self._robots)
        except StructError:
            found = None
        if found is None:
            found = read_message(data, msg.FleetLease)
            self._robots = tuple(found.robots)
        return found

    @staticmethod
    def _known(data: bytes, robots: Tuple[str, ...]) -> Optional[FleetLease]:
        start: Optional[Sequence[Any]] = _START.read(data)
        if start is None or not robots:
            return None
        at = cdr.aligned(cdr.behind_string(data, cdr.behind_string(data, cdr.FRAME_AT)), 8)
        at = cdr.aligned(cdr.behind_string(data, at + 8), 8) + 12
        names = _serialized(robots) + cdr.LENGTH.pack(len(robots))
        if not data.startswith(names, at):
            return None
        at = cdr.aligned(at + len(names), 8)
        seqs, at = unpack_from(f'<{len(robots)}Q', data, at), at + 8 * len(robots)
        period_s, *sizes = _END.unpack_from(data, at)
        group_id, count = unpack_from('<QI', data, at + _END.size)
        if sizes != [1, 0] or 4 * count > len(data):
            return None
        return FleetLease._make((
            Header(Time(*start[:2]), start[2]), *start[3:], robots, seqs, period_s, group_id,
            unpack_from(f'<{count}I', data, at + _END.size + 12)))
