# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes tf2_msgs/TFMessage as CDR without message objects, which cost a large fleet too much."""

from functools import lru_cache
import struct
from typing import Sequence, Tuple

from builtin_interfaces.msg import Time
from robot_swarm_orch.nodes.messages.packed import cdr

_TRANSFORM = struct.Struct('<7d')


def write_transforms(stamp: Time, edges: Sequence[Tuple[str, str, Sequence[float]]]) -> bytes:
    """Return the message of (parent, child, (x, y, z, quaternion x, y, z, w)) at one time."""
    time = cdr.STAMP.pack(stamp.sec, stamp.nanosec)
    parts = [cdr.PLAIN, cdr.LENGTH.pack(len(edges))]
    offset = 16  # of the frames, modulo 8: first behind the count, later behind doubles
    for parent, child, transform in edges:
        parts += (time, _frames(parent, child, offset), _TRANSFORM.pack(*transform))
        offset = 12
    return b''.join(parts)


@lru_cache(maxsize=1 << 15)
def _frames(parent: str, child: str, offset: int) -> bytes:
    """Return two strings that begin at an offset, padded for the doubles that follow."""
    return cdr.padded(cdr.strings(parent, child), 8, offset)
