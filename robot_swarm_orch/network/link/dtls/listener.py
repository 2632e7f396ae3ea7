# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A relay's DTLS associations, one for each address.

A sender costs no memory and no public-key operation until it has returned a cookie, which proves
its address. Only a complete handshake of a robot on the roster replaces an association.
"""

from dataclasses import dataclass
from hashlib import blake2b
from math import inf
from typing import Dict, Hashable, NamedTuple, Optional

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link.datagram import Datagram, parse_decrypted, SESSION_S
from robot_swarm_orch.network.link.dtls import records
from robot_swarm_orch.network.link.dtls.association import Association, Credentials
from robot_swarm_orch.network.link.dtls.certificates import Peer
from robot_swarm_orch.util.bounded_dict import BoundedDict

HANDSHAKES_PER_S = 100.0
ASSOCIATIONS_MAX, HANDSHAKES_MAX = 1024, 256

# A cookie is valid for one or two such periods, and a handshake is kept for that long [s].
_COOKIE_S, _HANDSHAKE_S = 10.0, 3.0
# If nothing from an address could be decrypted for this long, its robot has other keys [s].
_STALE_S = 0.3
_BURST_S, _SWEEP_S = 0.1, 1.0


class Outcome(NamedTuple):
    """What came of a datagram: a reply, its content, or a peer that was rejected."""

    reply: bytes = b''
    datagram: Optional[Datagram] = None
    rejected: Optional[Peer] = None


@dataclass
class _Handshake:
    association: Association
    client_random: bytes
    began_s: float
    request: bytes  # the last datagram that was answered
    reply: bytes


class Listener:
    """Accepts handshakes, and encrypts for the robots that have completed one."""

    def __init__(self, credentials: Credentials, cookie_key: bytes):
        """Start without associations; `cookie_key` must be unpredictable."""
        self._credentials, self._cookie_key = credentials, cookie_key
        self._open: Dict[Hashable, Association] = {}
        self._handshakes: Dict[Hashable, _Handshake] = BoundedDict(HANDSHAKES_MAX)
        self._accepted_s = self._swept_s = -inf

    def encrypt(self, address: Hashable, robot: Optional[str], content: bytes) -> Optional[bytes]:
        """Return a datagram for a trusted peer at an address, which must be `robot` if given."""
        known = self._open.get(address)
        if known is None or not known.is_trusted or robot not in (None, known.peer.name):
            return None
        return known.encrypt(content)

    def decrypt(self, address: Hashable, raw: bytes, now_s: float) -> Outcome:
        """Take a data record; raises WireError."""
        known = self._open.get(address)
        if known is None or not known.is_trusted:
            return Outcome(records.UNEXPECTED_MESSAGE)
        content = known.decrypt(raw, now_s)
        if content is None:
            return Outcome(records.UNEXPECTED_MESSAGE if now_s - known.heard_s > _STALE_S else b'')
        return Outcome(records.UNEXPECTED_MESSAGE if known.is_outdated else b'',
                       parse_decrypted(raw, content, known.peer.key_id))

    def negotiate(self, address: Hashable, raw: bytes, now_s: float) -> Outcome:
        """Take any other DTLS datagram; raises WireError."""
        received, random = records.handshake_records(raw), records.client_random(raw)
        handshake = self._handshakes.get(address)
        if random is not None and (handshake is None or handshake.client_random != random):
            return Outcome(self._greet(address, received[0], random, now_s))
        if handshake is None:
            return Outcome()
        if raw == handshake.request:
            return Outcome(handshake.reply)
        pending = handshake.association
        if pending.is_over or not (pending.advance(received, now_s) and pending.is_over):
            return Outcome()
        handshake.request = raw
        handshake.reply = pending.flight if pending.is_open else records.ACCESS_DENIED
        if pending.is_open:
            self._open[address] = pending
        return Outcome(handshake.reply, None, None if pending.is_open else pending.peer)

    def _greet(self, address: Hashable, hello: bytes, random: bytes, now_s: float) -> bytes:
        pending, period = Association(self._credentials, now_s), int(now_s // _COOKIE_S)
        cookies = [blake2b(repr((address, random, period - age)).encode(), key=self._cookie_key,
                           digest_size=16).digest() for age in (0, 1)]
        if not pending.listen(hello, cookies):
            if not pending.flight:
                raise WireError('Datagram.record: it is no valid DTLS 1.2 ClientHello')
            return pending.flight
        if now_s < self._accepted_s or (len(self._open) >= ASSOCIATIONS_MAX
                                        and address not in self._open):
            return b''
        self._accepted_s = max(self._accepted_s, now_s - _BURST_S) + 1.0 / HANDSHAKES_PER_S
        pending.advance((), now_s)
        self._handshakes[address] = _Handshake(pending, random, now_s, hello, pending.flight)
        return pending.flight

    def expire(self, now_s: float) -> None:
        """Forget old handshakes, and the keys of peers that are silent or no longer trusted."""
        if now_s - self._swept_s < _SWEEP_S:
            return
        self._swept_s = now_s
        self._open = {address: one for address, one in self._open.items()
                      if now_s - one.heard_s <= SESSION_S and one.is_trusted}
        for address, handshake in list(self._handshakes.items()):
            if now_s - handshake.began_s > _HANDSHAKE_S:
                del self._handshakes[address]
