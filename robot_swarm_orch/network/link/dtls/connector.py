# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's DTLS association with one relay.

A new handshake runs beside the association in use, and replaces it only once it has succeeded. So
a change of keys costs only the datagrams under way, and no alert in clear text ends a session.
"""

from math import inf
from typing import List, Optional, Sequence

from robot_swarm_orch.network.link.datagram import Datagram, parse_decrypted, SESSION_S
from robot_swarm_orch.network.link.dtls import records
from robot_swarm_orch.network.link.dtls.association import Association, Credentials
from robot_swarm_orch.network.link.quality import LinkState

# A flight is repeated after this time, until the relay has been silent for that long [s].
_REPEAT_S, _PATIENCE_S = 0.1, 1.5
# Single losses on Wi-Fi are no congestion. After so many repeats, each pause is twice the last
# (RFC 6347, 4.2.4.1).
_QUICK_REPEATS = 3
# The pause after a handshake that has failed [s].
_BACK_OFF_S = 0.5


class Connector:
    """Encrypts for one relay. `fault` is why the last handshake failed, for the caller to take."""

    def __init__(self, credentials: Credentials):
        """Start without an association."""
        self.fault: Optional[LinkState] = None
        self._credentials = credentials
        self._current: Optional[Association] = None
        self._next: Optional[Association] = None
        self._due_s = self._answered_s = self._failed_s = -inf
        self._pause_s, self._sendings = _REPEAT_S, 0
        self._began_s = self._settled_s = -inf
        self._unanswered = 0

    @property
    def is_ignored(self) -> bool:
        """Return whether the relay answers no handshake, as if it did not know DTLS."""
        return self._current is None and self._unanswered > 1

    def encrypt(self, contents: Sequence[bytes], now_s: float) -> List[bytes]:
        """Return a datagram for each content; without an association, try to get one instead."""
        current = self._usable(now_s)
        sent = [] if current is None else list(filter(None, map(current.encrypt, contents)))
        if current is None or current.is_outdated:
            self._begin(now_s)
            sent += self._flight(now_s)
        return sent

    def restart(self, now_s: float) -> None:
        """Forget the keys of a former address, and expect the relay to answer."""
        self._current = self._next = None
        self._answered_s = now_s

    def flights(self, now_s: float) -> List[bytes]:
        """Return what a handshake must send now, as long as the relay answers."""
        return self._flight(now_s) if now_s - self._answered_s <= _PATIENCE_S else []

    def decrypt(self, raw: bytes, now_s: float) -> Optional[Datagram]:
        """Return what a data record holds, or None; raises WireError."""
        current = self._usable(now_s)
        if current is None or (content := current.decrypt(raw, now_s)) is None:
            return None
        return parse_decrypted(raw, content, current.peer.key_id)

    def negotiate(self, raw: bytes, now_s: float) -> bool:
        """Take any other DTLS datagram; return whether a new association is open now."""
        received, pending = records.handshake_records(raw), self._next
        self._unanswered = 0
        if raw == records.UNEXPECTED_MESSAGE:
            if now_s > self._settled_s:
                self._answered_s = now_s
                self._begin(now_s)
        elif pending is not None and raw == records.ACCESS_DENIED:
            self._fail(pending.identify().fault or LinkState.WRONG_KEY, now_s)
        elif pending is not None:
            if pending.advance(received, now_s):
                self._answered_s = now_s
                self._send_anew()
            if pending.is_open:
                self._current, self._next = pending, None
                # Records under the former keys are still on their way, and may draw alerts.
                self._settled_s = now_s + min(now_s - self._began_s, _PATIENCE_S)
                return True
            if pending.is_over:
                self._fail(None if pending.peer.name is None else pending.peer.fault, now_s)
        return False

    def _usable(self, now_s: float) -> Optional[Association]:
        current = self._current
        if current is not None and (now_s - current.heard_s > SESSION_S or not current.is_trusted):
            self._current = None
        return self._current

    def _begin(self, now_s: float) -> None:
        is_running = self._next is not None and now_s - self._next.heard_s <= _PATIENCE_S
        if not is_running and now_s - self._failed_s >= _BACK_OFF_S:
            self._next, self._began_s = Association(self._credentials, now_s), now_s
            self._next.connect()
            self._send_anew()

    def _send_anew(self) -> None:
        self._due_s, self._pause_s, self._sendings = -inf, _REPEAT_S, 0

    def _flight(self, now_s: float) -> List[bytes]:
        if self._next is None or now_s < self._due_s:
            return []
        self._sendings += 1
        if self._sendings > _QUICK_REPEATS:
            self._pause_s = min(2 * self._pause_s, _PATIENCE_S)
        self._due_s = now_s + self._pause_s
        self._unanswered += 1
        return [self._next.flight]

    def _fail(self, fault: Optional[LinkState], now_s: float) -> None:
        self.fault, self._failed_s, self._next = fault, now_s, None
