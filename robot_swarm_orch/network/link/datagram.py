# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The format and the authentication of the link's datagrams.

    inside DTLS:    kind | session token | body
    in clear text:  magic and version | kind | session token | sender's key id | body | MAC

A fleet without keys uses clear text, and leaves key id and MAC at zero. Robots of release 0.2.0
use it with keys too; the MAC then has the key that only the robot and the relay's coordinator
share.
"""

from enum import IntEnum
from hashlib import blake2b
import hmac
from math import nan
from struct import Struct
from typing import Callable, NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import InvariantError, WireError
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret

TOKEN_SIZE = 8
NO_KEY = bytes(4)
SESSION_S = 20.0
"""A session ends when the other side has been silent for this long [s]."""
WANTS_DTLS = 'dtls'
"""The third field of a HELLO whose robot takes no session in clear text."""

_MAGIC = b'SL\x01'
_HEAD = Struct(f'<3sB{TOKEN_SIZE}s4s')
_NO_MAC = bytes(8)
_INTEREST = Struct('<??I5f')


class Kind(IntEnum):
    """What a datagram is for."""

    HELLO = 1  # a robot asks for a session; body: site id and robot id, each ended by NUL
    WELCOME = 2  # body: the token of the new session
    DATA = 3  # body: the robot's Interest or the relay's Service, then a `connection` packet
    RESET = 4  # the relay has no such session with this address
    REFUSAL = 5  # body: a LinkState
    ROSTER = 6  # outside any session, and protected as `roster_transfer.py` says


class Service(IntEnum):
    """What a relay can do for a robot; lower is better."""

    READY = 0
    UNHEARD = 1  # the leader has lately missed reports that this relay published for the robot
    MATCHING = 2  # DDS is still matching the robot's topics
    NO_LEADER = 3


class Interest(NamedTuple):
    """
    What a robot wants of a relay. Each of its datagrams repeats it.

    is_active: the fleet's messages; a standby relay sends only emergency stops.
    is_home: to keep its latched topics.
    site: the checksum of the site that it has received.
    area: the robots within a radius of a box, as (x0, y0, x1, y1, radius) [m; map frame].
    """

    is_active: bool = False
    is_home: bool = False
    site: int = 0
    area: Tuple[float, ...] = (nan,) * 5

    def encode(self) -> bytes:
        """Return its bytes."""
        return _INTEREST.pack(self.is_active, self.is_home, self.site, *self.area)


def split_interest(body: bytes) -> Tuple[Interest, bytes]:
    """Return the interest and the packet in a robot's DATA; raises WireError."""
    if len(body) < _INTEREST.size:
        raise WireError('Datagram.body: it is truncated')
    fields = _INTEREST.unpack_from(body)
    return Interest(fields[0], fields[1], fields[2], fields[3:]), body[_INTEREST.size:]


class Datagram(NamedTuple):
    """A received datagram. Unless it `is_encrypted`, it is not authenticated yet."""

    kind: int
    token: bytes
    key_id: bytes
    body: bytes
    raw: bytes
    is_encrypted: bool = False


def parse(raw: bytes) -> Datagram:
    """Return the parts of a datagram; raises WireError."""
    if len(raw) < _HEAD.size + len(_NO_MAC) or not raw.startswith(_MAGIC):
        raise WireError('Datagram.magic: another program, or an incompatible release, sends to '
                        'this UDP port')
    _, kind, token, key_id = _HEAD.unpack_from(raw)
    return Datagram(kind, token, key_id, raw[_HEAD.size:-len(_NO_MAC)], raw)


def without_keys(kind: Kind, token: bytes, body: bytes) -> bytes:
    """Return a datagram that names no key, and has no MAC."""
    return _HEAD.pack(_MAGIC, kind, token, NO_KEY) + body + _NO_MAC


def to_encrypt(kind: Kind, token: bytes, body: bytes) -> bytes:
    """Return the content of a DTLS record."""
    return bytes((kind,)) + token + body


def parse_decrypted(raw: bytes, content: bytes, key_id: bytes) -> Datagram:
    """Return the parts of a DTLS record from the owner of a key; raises WireError."""
    if len(content) <= TOKEN_SIZE:
        raise WireError('Datagram.body: it is truncated')
    return Datagram(content[0], content[1:1 + TOKEN_SIZE], key_id, content[1 + TOKEN_SIZE:],
                    raw, True)


class LinkKeys:
    """The identity of one side, and whom it trusts. It also writes datagrams in clear text."""

    def __init__(self, ring: Optional[Keyring], name: str, peer_role: str,
                 unix_time: Callable[[], float]):
        """Use the key of the member `name`, unless `ring` is None; keys expire by `unix_time`."""
        self._ring, self.name, self._peer_role, self._unix_time = ring, name, peer_role, unix_time
        self.has_keys = ring is not None

    @property
    def secret(self) -> Secret:
        """Return the present key of this side, which must have keys."""
        if self._ring is None:
            raise InvariantError('a link without keys has no secret')
        return self._ring.speaking_as(self.name)

    def has_signed(self, key_id: bytes, name: str, signature: bytes, content: bytes) -> bool:
        """Return whether `name`, of the other side, has signed something with a valid key."""
        ring = self._ring
        if ring is None or (member := ring.member(key_id, self._unix_time())) is None:
            return False
        return ((member.name, member.role) == (name, self._peer_role)
                and ring.has_signed(member, signature, content))

    def knows(self, key_id: bytes, name: str = '') -> bool:
        """Return whether a key is a valid one of the other side, and of `name` if given."""
        if self._ring is None:
            return key_id == NO_KEY
        member = self._ring.member(key_id, self._unix_time())
        return member is not None and member.role == self._peer_role and name in ('', member.name)

    def write(self, kind: Kind, token: bytes, body: bytes, peer_key: bytes) -> bytes:
        """Return a datagram for the owner of a key."""
        own = NO_KEY if self._ring is None else self.secret.id
        content = _HEAD.pack(_MAGIC, kind, token, own) + body
        return content + (self._mac(content, peer_key) or _NO_MAC)

    def is_authentic(self, datagram: Datagram, name: str = '') -> bool:
        """Return whether the other side, and `name` if given, has written a datagram for us."""
        if datagram.is_encrypted:
            return self.knows(datagram.key_id, name)
        content, mac = datagram.raw[:-len(_NO_MAC)], datagram.raw[-len(_NO_MAC):]
        return self.knows(datagram.key_id, name) and (
            self._ring is None or hmac.compare_digest(mac, self._mac(content, datagram.key_id)))

    def _mac(self, content: bytes, peer_key: bytes) -> bytes:
        ring = self._ring
        member = None if ring is None else ring.member(peer_key, self._unix_time())
        if ring is None or member is None:
            return b''
        return blake2b(content, key=ring.pair(self.secret, member),
                       digest_size=len(_NO_MAC), person=b'swarm link').digest()
