# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the clear-text headers of DTLS records, to decide where a datagram goes."""

from struct import Struct
from typing import List, Optional

from robot_swarm_orch.errors import WireError

MTU = 1232
"""The longest datagram that fits the smallest MTU of IPv6 [bytes]."""

_CHANGE_CIPHER_SPEC, _ALERT, _HANDSHAKE, _DATA = range(20, 24)
_HEAD = Struct('>B2sH6xH')  # content type, version, epoch, length
_VERSION, _TAG_BYTES = b'\xfe\xfd', 16
_DATA_START = bytes((_DATA,)) + _VERSION + b'\0\1'
_CLIENT_HELLO, _HANDSHAKE_HEAD_BYTES = 1, 12
# OpenSSL would reserve up to 100 kB for a handshake message that claims to be so long.
_HANDSHAKE_BYTES_MAX = 2048

# These alerts are not authenticated, so neither ends an association.
UNEXPECTED_MESSAGE = _HEAD.pack(_ALERT, _VERSION, 0, 2) + bytes((2, 10))
"""Asks a robot for a new handshake."""
ACCESS_DENIED = _HEAD.pack(_ALERT, _VERSION, 0, 2) + bytes((2, 49))
"""Tells a robot that its certificate is not that of a robot on the roster."""


def is_dtls(raw: bytes) -> bool:
    """Return whether a datagram begins like a record."""
    return len(raw) > _HEAD.size and _CHANGE_CIPHER_SPEC <= raw[0] <= _DATA and raw[1] == 0xfe


def is_data(raw: bytes) -> bool:
    """Return whether a datagram is exactly one record of encrypted application data."""
    return (raw.startswith(_DATA_START) and _HEAD.size + _TAG_BYTES < len(raw) <= MTU
            and _HEAD.unpack_from(raw)[3] == len(raw) - _HEAD.size)


def client_random(raw: bytes) -> Optional[bytes]:
    """Return the random value that names a handshake, if a datagram is a ClientHello."""
    at = _HEAD.size + _HANDSHAKE_HEAD_BYTES + len(_VERSION)
    is_hello = raw[0] == _HANDSHAKE and raw[3:5] == bytes(2) and raw[_HEAD.size] == _CLIENT_HELLO
    return raw[at:at + 32] if is_hello else None


def handshake_records(raw: bytes) -> List[bytes]:
    """Return the records in a datagram of a handshake; raises WireError."""
    found = []
    while len(raw) > _HEAD.size:
        kind, _, epoch, size = _HEAD.unpack_from(raw)
        claimed = int.from_bytes(raw[_HEAD.size + 1:_HEAD.size + 4], 'big')
        if (not _CHANGE_CIPHER_SPEC <= kind <= _HANDSHAKE or _HEAD.size + size > len(raw)
                or (kind, epoch) == (_HANDSHAKE, 0) and claimed > _HANDSHAKE_BYTES_MAX):
            break
        found.append(raw[:_HEAD.size + size])
        raw = raw[_HEAD.size + size:]
    if raw:
        raise WireError('Datagram.record: it is no valid DTLS record')
    return found
