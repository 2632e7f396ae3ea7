# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Brings two rosters to the same number over a relay's UDP port, in either direction.

It needs no session, because a session needs the roster: a new robot is unknown to the relay, and a
robot that was switched off may not know the relay's key. The client asks, and the relay answers
each request once, with no more bytes than it had. Both name the number of their roster. If these
differ, the newer roster moves, one part in each round trip.

The signature decides whether a roster counts. Datagrams are also encrypted, with a key that
follows from any machine's key files, so outsiders neither read members' names nor get an answer.
"""

from functools import lru_cache
from hashlib import blake2b
import os
from struct import Struct
from typing import Any, Dict, NamedTuple, Optional, Tuple
import zlib

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link.datagram import Datagram, Kind, parse, TOKEN_SIZE, without_keys
from robot_swarm_orch.network.security.file_signatures import BEGIN
from robot_swarm_orch.network.security.newest_roster import NewestRoster, TEXT_MAX
from robot_swarm_orch.util.bounded_dict import BoundedDict

_HEAD = Struct('<Q8sII')
_NONCE_SIZE, _PART_SIZE, _PACKED_MAX = 12, 1024, 2 << 20
_UPLOADS_MAX = 32
# After a roster that does not count, a relay takes no upload for this long [s].
_PAUSE_S = 0.5
_REQUEST, _ANSWER = b'?', b'!'


class Part(NamedTuple):
    """
    The content of a datagram. Number, digest and size are those of the sender's roster.

    From the side with the newer roster, `data` are its bytes at `offset`. From the other side,
    `offset` is how many it has, and the `data` of a request are room for the answer.
    """

    number: int
    digest: bytes
    size: int
    offset: int = 0
    data: bytes = b''


@lru_cache(maxsize=2)
def _packed(text: str) -> Tuple[bytes, bytes]:
    """Return the digest of what is signed in a roster, and all its bytes, compressed."""
    content = text.partition(BEGIN)[0]
    return blake2b(content.encode(), digest_size=8).digest(), zlib.compress(text.encode())


class _Side:
    """What client and relay have in common."""

    def __init__(self, newest: NewestRoster):
        from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
        self._newest = newest
        shared = newest.signers[0] + newest.signed.roster.fleet.encode()
        self._cipher = ChaCha20Poly1305(
            blake2b(shared, digest_size=32, person=b'swarm roster').digest())

    def _own_part(self, offset: int = 0, length: int = 0) -> Part:
        roster, text = self._newest.signed
        digest, packed = _packed(text)
        return Part(roster.number, digest, len(packed), offset, packed[offset:offset + length])

    def _write(self, direction: bytes, token: bytes, part: Part) -> bytes:
        nonce, content = os.urandom(_NONCE_SIZE), _HEAD.pack(*part[:-1]) + part.data
        return without_keys(Kind.ROSTER, token,
                            nonce + self._cipher.encrypt(nonce, content, direction + token))

    def _read(self, direction: bytes, datagram: Datagram) -> Optional[Part]:
        from cryptography.exceptions import InvalidTag
        nonce, encrypted = datagram.body[:_NONCE_SIZE], datagram.body[_NONCE_SIZE:]
        try:
            content = self._cipher.decrypt(nonce, encrypted, direction + datagram.token)
        except (InvalidTag, ValueError):
            return None
        if len(content) < _HEAD.size:
            return None
        number, digest, size, offset = _HEAD.unpack_from(content)
        return Part(number, digest, size, offset, content[_HEAD.size:])


class _Assembly:
    """The parts of one roster that have arrived."""

    def __init__(self) -> None:
        self.data, self._digest = bytearray(), b''

    def add(self, part: Part) -> Optional[str]:
        """Take the next part; return the text once it is complete, '' if it is unreadable."""
        if part.digest != self._digest:
            self.data, self._digest = bytearray(), part.digest
        if part.offset == len(self.data):
            self.data += part.data
        if len(self.data) < part.size <= _PACKED_MAX:
            return None
        packed, self.data = self.data, bytearray()
        try:
            return zlib.decompressobj().decompress(packed, TEXT_MAX).decode()
        except (UnicodeDecodeError, zlib.error):
            return ''


class RosterServer(_Side):
    """A relay's side."""

    def __init__(self, newest: NewestRoster):
        """Serve a roster, and offer it the newer ones that clients bring."""
        super().__init__(newest)
        self._uploads: Dict[Any, _Assembly] = BoundedDict(_UPLOADS_MAX)
        self._paused_until_s = float('-inf')

    def answer(self, address: Any, request: Datagram, now_s: float) -> bytes:
        """Return the answer to a request, b'' unless it comes from this fleet."""
        theirs = self._read(_REQUEST, request)
        if theirs is None:
            return b''
        if theirs.number > self._newest.number:
            received = self._receive(address, theirs, now_s)
            part = self._own_part(received)
        else:
            part = self._own_part(theirs.offset, len(theirs.data))
        return self._write(_ANSWER, request.token, part)

    def _receive(self, address: Any, part: Part, now_s: float) -> int:
        """Take a part of a client's roster; return how many of its bytes are here."""
        if now_s < self._paused_until_s:
            return 0
        if address not in self._uploads:
            self._uploads[address] = _Assembly()
        text = self._uploads[address].add(part)
        if text is None:
            return len(self._uploads[address].data)
        del self._uploads[address]
        self._newest.offer(text)
        if self._newest.number < part.number:
            self._paused_until_s = now_s + _PAUSE_S
        return 0


class RosterClient(_Side):
    """One exchange with one relay. `theirs` is the relay's last answer."""

    def __init__(self, newest: NewestRoster):
        """Begin by asking for the relay's number."""
        super().__init__(newest)
        self.theirs: Optional[Part] = None
        self._download = _Assembly()
        self._token = os.urandom(TOKEN_SIZE)
        self._furthest = -1

    @property
    def is_done(self) -> bool:
        """Return whether both sides have the same number."""
        return self.theirs is not None and self.theirs.number == self._newest.number

    @property
    def has_same_roster(self) -> bool:
        """Return whether the relay has this very roster, and not another with its number."""
        return self.theirs is not None and self.theirs.digest == self._own_part().digest

    def request(self) -> bytes:
        """Return the next request, or the last one again if it had no answer."""
        if self.theirs is None:
            part = self._own_part()
        elif self.theirs.number < self._newest.number:
            part = self._own_part(self.theirs.offset, _PART_SIZE)
        else:
            part = self._own_part(len(self._download.data))._replace(data=bytes(_PART_SIZE))
        return self._write(_REQUEST, self._token, part)

    def receive(self, raw: bytes) -> bool:
        """Take a datagram; return whether the exchange has got further than ever before."""
        try:
            datagram = parse(raw)
        except WireError:
            return False
        theirs = self._read(_ANSWER, datagram) if datagram.token == self._token else None
        if theirs is None:
            return False
        self.theirs, position = theirs, theirs.offset
        if theirs.number > self._newest.number:
            text = self._download.add(theirs)
            if text is not None:
                self._newest.offer(text)
            position = len(self._download.data)
        has_advanced, self._furthest = position > self._furthest, max(position, self._furthest)
        return has_advanced or self.is_done
