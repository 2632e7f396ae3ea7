# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The part of MCAP (https://mcap.dev/spec) that recordings use: messages, attachments, a summary.

Robots record without the optional `mcap` package, and encode a file in many short steps.
"""

from collections import Counter
from struct import error as StructError, pack, unpack_from
from typing import Dict, List, Mapping, NamedTuple
from zlib import crc32

from robot_swarm_orch.about import PACKAGE
from robot_swarm_orch.errors import RecordingError

_MAGIC = b'\x89MCAP0\r\n'
_HEADER, _FOOTER, _SCHEMA, _CHANNEL, _MESSAGE = 1, 2, 3, 4, 5
_ATTACHMENT, _ATTACHMENT_INDEX, _STATISTICS, _DATA_END = 9, 10, 11, 15


class Channel(NamedTuple):
    """A topic, and the type of its messages."""

    topic: str
    encoding: str
    schema_name: str
    schema_encoding: str
    schema: str


def _texts(*texts: str) -> bytes:
    return b''.join(pack('<I', len(data)) + data for data in map(str.encode, texts))


def _record(opcode: int, *parts: bytes) -> bytes:
    return b''.join((pack('<BQ', opcode, sum(map(len, parts))), *parts))


class McapBuilder:
    """Collects the records of one file."""

    def __init__(self) -> None:
        """Start with the header."""
        self._parts = [_MAGIC, _record(_HEADER, _texts('', PACKAGE))]
        self._summary: List[bytes] = []
        self._numbers: Dict[Channel, int] = {}
        self._counts = Counter[int]()
        self._times_ns: List[int] = []

    def add(self, channel: Channel, time_s: float, data: bytes) -> None:
        """Add a message."""
        if channel not in self._numbers:
            number = self._numbers[channel] = len(self._numbers) + 1
            self._summary += (
                _record(_SCHEMA, pack('<H', number), _texts(*channel[2:])),
                _record(_CHANNEL, pack('<HH', number, number), _texts(*channel[:2]), bytes(4)))
            self._parts += self._summary[-2:]
        number, time_ns = self._numbers[channel], max(0, round(time_s * 1e9))
        self._counts[number] += 1
        self._times_ns.append(time_ns)
        self._parts.append(_record(
            _MESSAGE, pack('<HIQQ', number, self._counts[number], time_ns, time_ns), data))

    def finish(self, attachments: Mapping[str, bytes]) -> bytes:
        """Return the file, with attachments whose names end in their media subtype."""
        parts, summary, times = list(self._parts), sorted(self._summary), self._times_ns
        for name, data in attachments.items():
            names = _texts(name, f'application/{name.rpartition(".")[2]}')
            head, offset = bytes(16) + names + pack('<Q', len(data)), sum(map(len, parts))
            parts.append(_record(_ATTACHMENT, head, data, pack('<I', crc32(data, crc32(head)))))
            summary.append(_record(
                _ATTACHMENT_INDEX, pack('<5Q', offset, len(parts[-1]), 0, 0, len(data)), names))
        parts.append(_record(_DATA_END, bytes(4)))
        channels = len(self._numbers)
        summary.append(_record(
            _STATISTICS, pack('<QH4IQQI', len(times), channels, channels, len(attachments), 0, 0,
                              min(times), max(times), 10 * channels),
            *(pack('<HQ', *count) for count in self._counts.items())))
        footer = _record(_FOOTER, pack('<QQI', sum(map(len, parts)), 0, 0))
        return b''.join((*parts, *summary, footer, _MAGIC))


def attachments_in(file: bytes) -> Dict[str, bytes]:
    """Return the attachments of a file by name; raises RecordingError."""
    if not file.startswith(_MAGIC):
        raise RecordingError('it is not an MCAP file')
    found, at = {}, len(_MAGIC)
    try:
        while file[at] != _FOOTER:
            opcode, size = unpack_from('<BQ', file, at)
            body, at = file[at + 9:at + 9 + size], at + 9 + size
            if opcode == _ATTACHMENT:
                name_end = 20 + unpack_from('<I', body, 16)[0]
                start = name_end + 12 + unpack_from('<I', body, name_end)[0]
                found[body[20:name_end].decode()] = body[start:-4]
    except (IndexError, StructError, UnicodeDecodeError) as error:
        raise RecordingError('it is truncated or damaged: copy it again') from error
    return found
