# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Numbers straight from, and into, the bytes of serialized messages.

Making a Python message object costs ten times as much as reading the dozen numbers that matter,
and a fleet of 100 robots sends some thousands of messages a second. So the busiest types use
`codec.py` where the encoding is plain CDR in little-endian order, which ROS 2 middlewares use.

Layout (OMG DDS-RTPS 2.3, section 10.2): four bytes of header, then the fields in order, each
number aligned to its size, counted from behind the header. A string is its length with a closing
NUL, its bytes, and the NUL.
"""

import struct

PLAIN = b'\0\1\0\0'
STAMP = struct.Struct('<iI')
LENGTH = struct.Struct('<I')
HEADER_AT = 4
FRAME_AT = 12


def aligned(offset: int, size: int) -> int:
    """Return the first offset from `offset` on where a number of `size` bytes may stand."""
    return ((offset - 4 + size - 1) & -size) + 4


def behind_string(data, offset: int) -> int:
    """Return the offset behind the string that stands at an offset; raises struct.error."""
    offset = aligned(offset, 4)
    end = offset + 4 + LENGTH.unpack_from(data, offset)[0]
    if end > len(data):
        raise struct.error('a string is longer than the message')
    return end


def string_at(data, offset: int) -> bytes:
    """Return the string at an offset, which is aligned; b'' where the message ends before."""
    if len(data) < offset + 4:
        return b''
    return data[offset + 4:offset + 3 + LENGTH.unpack_from(data, offset)[0]]


def strings(*texts: str) -> bytes:
    """Return strings that follow each other from an aligned offset; each ends at a NUL in it."""
    data = b''
    for text in texts:
        encoded = text.encode().partition(b'\0')[0]
        data += bytes(-len(data) % 4) + LENGTH.pack(len(encoded) + 1) + encoded + b'\0'
    return data


def padded(data: bytes, size: int, at: int) -> bytes:
    """Return bytes that begin at an offset, with the padding for a number of `size` bytes."""
    return data + bytes((HEADER_AT - at - len(data)) % size)
