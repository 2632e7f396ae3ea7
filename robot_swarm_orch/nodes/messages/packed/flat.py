# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serializes messages of only numbers and strings, without message objects.

A commit waits for an order and for its status, and to make their objects takes longer than all
that is done with them. The layout is that of `cdr.py`; tests compare both ways.
"""

from struct import error as StructError, Struct
from typing import Any, List, Optional

from robot_swarm_orch.nodes.messages.packed.cdr import HEADER_AT, LENGTH, PLAIN

_TEXT, _EMPTY = '$', '0'
_ZEROS = tuple(map(bytes, range(8)))


class Flat:
    """The layout of one type of message."""

    def __init__(self, kinds: str):
        """Take a sign for each field: that of `struct`, `$` for a text, `0` for an empty list."""
        numbers = (LENGTH if kind in (_TEXT, _EMPTY) else Struct(f'<{kind}') for kind in kinds)
        self._fields = tuple((kind, number, number.size) for kind, number in zip(kinds, numbers))

    def write(self, *values: Any) -> bytes:
        """Return the bytes of a value for each field, 0 for a list; texts end at a NUL."""
        data = b''
        for (kind, number, size), value in zip(self._fields, values, strict=True):
            data += _ZEROS[-len(data) % size]
            if kind == _TEXT:
                text = value.encode().partition(b'\0')[0]
                data += number.pack(len(text) + 1) + text + b'\0'
            else:
                data += number.pack(value)
        return PLAIN + data

    def read(self, data: bytes) -> Optional[List[Any]]:
        """Return the value of each field; None for all that is unusual, which ROS has to read."""
        if not data.startswith(PLAIN):
            return None
        values, at = [], HEADER_AT
        try:
            for kind, number, size in self._fields:
                at += (HEADER_AT - at) % size
                value, = number.unpack_from(data, at)
                at += size
                if kind == _TEXT:
                    end = at + value - 1
                    if data.find(0, at) != end:
                        return None
                    value, at = data[at:end].decode(), end + 1
                elif kind == _EMPTY:
                    if value:
                        return None
                    value = ()
                values.append(value)
        except (StructError, UnicodeDecodeError):
            return None
        return values
