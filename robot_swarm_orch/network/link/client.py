# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's side of the link: it keeps a session with every relay, and uses the best one.

Each robot ranks the relays in an order of its own, which spreads the fleet over them. It uses the
first that answers, has a leader and is not much slower than another. The others are on standby.
"""

from collections import Counter, deque
from hashlib import blake2b
from math import inf
from random import Random
from typing import Deque, Dict, List, Optional, Sequence, Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, decode_message, Message
from robot_swarm_orch.network.link.connection import Connection
from robot_swarm_orch.network.link.datagram import (
    Datagram, Interest, Kind, LinkKeys, NO_KEY, parse, Service, SESSION_S, to_encrypt, TOKEN_SIZE,
    WANTS_DTLS)
from robot_swarm_orch.network.link.dtls import records
from robot_swarm_orch.network.link.quality import Gap, GAP_S, LinkState, RobotLinkStatus

if TYPE_CHECKING:
    from robot_swarm_orch.network.link.dtls.connector import Connector

FAILOVER_S = 0.2
"""A relay that owes an answer for this long is passed over [s]."""

# The longest pause between datagrams: to the relay in use, to the others, and to any while a
# better one is sought [s].
_ACTIVE_S, _STANDBY_S, _SEARCH_S = 0.11, 1.0, 0.2
# A relay that is silent for this long is tried only at random intervals, so that a fleet does not
# come back all at once [s].
_LOST_S, _RETRY_S = 2.5, (0.5, 1.5)
# After an outage of this length, returning robots cost the leader new plans. Each then tries all
# its silent relays at a moment of its own, once in that period [s].
_OUTAGE_S, _SPREAD_S = 10.0, 3.0
# Latched topics move to a relay after it has been in use for this long [s].
_SETTLE_S = 2.0
# An error explains a relay's silence for this long [s].
_FAULT_S = 4.0
# All relays have delivered a stop, or given up, within this time [s].
_COPIES_S = 5.0
# A relay is slow once its round trip has exceeded the best by this much for that long, and until
# half of the excess is gone [s]. They are compared this often [s].
_SLOWER_BY_S, _SLOWER_FOR_S, _COMPARE_S = 0.01, 10.0, 1.0
_BURST, _GAPS_KEPT, _MESSAGES_KEPT = 32, 16, 1024
_HELLO_BYTES = 32  # no answer is longer, so a forged sender address amplifies nothing
_REFUSALS = {state.value.encode(): state
             for state in (LinkState.WRONG_KEY, LinkState.WRONG_SITE, LinkState.FULL)}
_USABLE = False, False, Service.UNHEARD, True
_LATCHED = [one for one in channels.UPLINK.values() if one.is_history]
_VOLATILE = [one for one in channels.UPLINK.values() if not one.is_history]


class _Relay:
    """What a robot knows of one relay."""

    def __init__(self, name: str, token: bytes):
        self.name, self.token = name, token
        self.connection: Optional[Connection] = None
        self.dtls: Optional['Connector'] = None
        self.service: int = Service.NO_LEADER
        self.fault, self.fault_s = LinkState.SILENT, -inf
        self.heard_s = self.led_s = self.sent_s = self.retry_s = -inf
        self.awaited_s = inf  # since when it owes a datagram
        self.slow_s = inf  # from when it counts as slow

    def rank(self, now_s: float) -> Tuple[bool, bool, int, bool]:
        if self.connection is None or now_s - self.heard_s > _LOST_S:
            return True, True, Service.NO_LEADER, True
        late_s = max(now_s - self.awaited_s, self.connection.overdue_s(now_s) - _ACTIVE_S)
        return False, late_s > FAILOVER_S, self.service, now_s >= self.slow_s

    def state(self, now_s: float) -> LinkState:
        if self.rank(now_s)[0]:
            return self.fault if now_s - self.fault_s <= _FAULT_S else LinkState.SILENT
        return LinkState.NO_LEADER if self.heard_s - self.led_s > _LOST_S else LinkState.CONNECTED


class LinkClient:
    """Turns a robot's messages into datagrams for its relays, and back."""

    def __init__(self, site_id: str, robot: str, relays: Sequence[str], keys: LinkKeys,
                 rng: Random, now_s: float):
        """Start without sessions; `rng` makes tokens, so it must be unpredictable."""
        self._robot, self._keys, self._rng = robot, keys, rng
        self.dropped = 0  # datagrams that failed authentication or were replayed
        hello = f'{site_id}\0{robot}\0{WANTS_DTLS * keys.has_keys}'
        self._hello = hello.encode().ljust(_HELLO_BYTES, b'\0')
        ranked = sorted(relays, key=lambda name: blake2b(f'{robot} {name}'.encode()).digest())
        self._relays = {name: _Relay(name, rng.randbytes(TOKEN_SIZE)) for name in ranked}
        self._active, self._active_s = self._relays[ranked[0]], now_s
        self._home: Optional[Connection] = None
        self._latched: Dict[Channel, bytes] = {}
        self._site, self._area = 0, Interest().area
        self._arrivals: Dict[Channel, Dict[int, Tuple[float, Counter[str]]]] = {}
        self._heard_s, self._was_connected = now_s, False
        self._place: Optional[Tuple[float, float]] = None
        self._heard_at: Optional[Tuple[float, float]] = None
        self._gaps: Deque[Tuple[float, float, float, float]] = deque(maxlen=_GAPS_KEPT)
        self._gap_count, self._compared_s = 0, now_s
        self._started_s, self._phase_s = now_s, rng.uniform(0.0, _SPREAD_S)
        if keys.has_keys:  # a fleet without keys needs no OpenSSL
            from robot_swarm_orch.network.link.dtls import association, connector
            credentials = association.Credentials(site_id, keys)
            for relay in self._relays.values():
                relay.dtls = connector.Connector(credentials)

    def move(self, places: Sequence[Tuple[float, float]], radius_m: float) -> None:
        """Ask for the robots near some points, of which the first is this robot's position."""
        if places:
            self._place, (xs, ys) = places[0], zip(*places)
            self._area = min(xs), min(ys), max(xs), max(ys), radius_m

    def send(self, channel: Channel, message: Message) -> None:
        """Queue a message; without a session it is lost, unless its topic is latched."""
        encoded, connection = message.encode(), self._active.connection
        if channel.is_history:
            self._latched[channel], connection = encoded, self._home
        if connection is not None:
            connection.send(channel, encoded)

    def datagrams(self, now_s: float) -> List[Tuple[str, bytes]]:
        """Return (relay, datagram) of all that is to be sent now."""
        self._choose(now_s)
        due = [(relay.name, data) for relay in self._relays.values()
               if self._is_due(relay, now_s) for data in self._write(relay, now_s)]
        return due + [(relay.name, data) for relay in self._relays.values()
                      if relay.dtls is not None for data in relay.dtls.flights(now_s)]

    def _choose(self, now_s: float) -> None:
        for relay in self._relays.values():
            if relay.connection is not None and now_s - relay.heard_s > SESSION_S:
                self._end_session(relay)
        if now_s - self._compared_s >= _COMPARE_S:
            self._compare_delays(now_s)
        best = min(self._relays.values(), key=lambda relay: relay.rank(now_s))
        if best is not self._active:
            if self._active.connection is not None:
                self._active.connection.cancel(_VOLATILE)
            best.sent_s = self._active.sent_s = -inf
            self._active, self._active_s = best, now_s
        if (best.connection is not None and best.connection is not self._home
                and now_s - self._active_s >= _SETTLE_S):
            if self._home is not None:
                self._home.cancel(_LATCHED)
            self._home = best.connection
            for channel, encoded in self._latched.items():
                self._home.send(channel, encoded)

    def _compare_delays(self, now_s: float) -> None:
        self._compared_s = now_s
        delays = {relay: relay.connection.path_delay_s for relay in self._relays.values()
                  if relay.connection is not None and relay.state(now_s) == LinkState.CONNECTED}
        for relay, delay_s in delays.items():
            margin_s = _SLOWER_BY_S * (0.5 if now_s >= relay.slow_s else 1.0)
            is_slower = delay_s > min(delays.values()) + margin_s
            relay.slow_s = min(relay.slow_s, now_s + _SLOWER_FOR_S) if is_slower else inf

    def _is_due(self, relay: _Relay, now_s: float) -> bool:
        connection, pause_s = relay.connection, now_s - relay.sent_s
        if now_s - relay.heard_s > _LOST_S:
            return now_s >= relay.retry_s
        if connection is None:
            return pause_s >= _SEARCH_S
        if relay is self._active:
            return connection.is_urgent or pause_s >= _ACTIVE_S
        is_searching = relay.awaited_s < inf or self._active.rank(now_s) > _USABLE
        return pause_s >= (_ACTIVE_S if connection.owes_ack
                           else _SEARCH_S if is_searching else _STANDBY_S)

    def _write(self, relay: _Relay, now_s: float) -> List[bytes]:
        relay.sent_s, relay.awaited_s = now_s, min(relay.awaited_s, now_s)
        if now_s >= relay.retry_s:
            relay.retry_s = now_s + self._retry_pause_s(relay, now_s)
        if relay.connection is None:
            return self._wrap(relay, Kind.HELLO, [self._hello], now_s)
        interest = Interest(relay is self._active, relay.connection is self._home, self._site,
                            self._area).encode()
        return self._wrap(relay, Kind.DATA, [
            interest + packet for packet in relay.connection.packets(now_s, _BURST)], now_s)

    def _wrap(self, relay: _Relay, kind: Kind, bodies: List[bytes], now_s: float) -> List[bytes]:
        if relay.dtls is None:
            return [self._keys.write(kind, relay.token, body, NO_KEY) for body in bodies]
        sent = relay.dtls.encrypt([to_encrypt(kind, relay.token, body) for body in bodies], now_s)
        if relay.dtls.is_ignored:  # the answer only explains the fault; see `_unwrap`
            sent.append(self._keys.write(Kind.HELLO, relay.token, self._hello, NO_KEY))
        return sent

    def _retry_pause_s(self, relay: _Relay, now_s: float) -> float:
        if (now_s - max(relay.heard_s, self._started_s) > _OUTAGE_S
                and relay.state(now_s) == LinkState.SILENT):
            return _SPREAD_S - (now_s + self._phase_s) % _SPREAD_S
        return self._rng.uniform(*_RETRY_S)

    def _end_session(self, relay: _Relay) -> None:
        relay.connection, relay.token = None, self._rng.randbytes(TOKEN_SIZE)
        relay.service = Service.NO_LEADER

    def note_route(self, name: str, now_s: float) -> None:
        """Ask a relay for a new session at once, because either side has a new address."""
        relay = self._relays[name]
        self._end_session(relay)
        relay.sent_s = relay.retry_s = -inf
        if relay.dtls is not None:
            relay.dtls.restart(now_s)

    def note_fault(self, name: str, fault: LinkState, now_s: float) -> None:
        """Note why a relay cannot be used."""
        self._relays[name].fault, self._relays[name].fault_s = fault, now_s

    def receive(self, name: str, raw: bytes, now_s: float) -> List[Tuple[Channel, Message]]:
        """Return the new messages in a datagram from a relay; raises WireError."""
        relay = self._relays[name]
        datagram = (self._decrypt(relay, relay.dtls, raw, now_s)
                    if relay.dtls is not None and records.is_dtls(raw)
                    else self._unwrap(relay, parse(raw), now_s))
        if datagram is None or datagram.token != relay.token:
            return []
        if datagram.kind == Kind.REFUSAL:
            self.note_fault(name, _REFUSALS.get(datagram.body, LinkState.SILENT), now_s)
        elif datagram.kind == Kind.RESET:
            self._end_session(relay)
            relay.sent_s = relay.retry_s = -inf
        elif datagram.kind == Kind.WELCOME and relay.connection is None:
            if len(datagram.body) != TOKEN_SIZE:
                raise WireError('Datagram.body: it is no session token')
            relay.token, relay.connection = datagram.body, Connection(channels.DOWNLINK)
            relay.heard_s, relay.sent_s = now_s, -inf
        elif datagram.kind == Kind.DATA and relay.connection is not None:
            return self._read(relay, relay.connection, datagram, now_s)
        return []

    def _decrypt(self, relay: _Relay, dtls: 'Connector', raw: bytes,
                 now_s: float) -> Optional[Datagram]:
        if records.is_data(raw):
            datagram = dtls.decrypt(raw, now_s)
            self.dropped += datagram is None
            return datagram
        if dtls.negotiate(raw, now_s):
            relay.sent_s = relay.retry_s = -inf
        if dtls.fault is not None:
            relay.fault, relay.fault_s, dtls.fault = dtls.fault, now_s, None
        return None

    def _unwrap(self, relay: _Relay, datagram: Datagram, now_s: float) -> Optional[Datagram]:
        """Return a datagram in clear text only if neither side has keys."""
        is_authentic = self._keys.is_authentic(datagram)
        if is_authentic and relay.dtls is None:
            return datagram
        self.dropped += 1
        if datagram.token == relay.token:
            is_foreign = _REFUSALS.get(datagram.body) == LinkState.WRONG_SITE
            self.note_fault(relay.name, LinkState.WRONG_SITE if is_foreign else
                            LinkState.UNENCRYPTED if is_authentic else LinkState.WRONG_KEY, now_s)
        return None

    def _read(self, relay: _Relay, connection: Connection, datagram: Datagram,
              now_s: float) -> List[Tuple[Channel, Message]]:
        newest = connection.newest
        received = connection.receive(now_s, datagram.body[1:])
        if connection.newest > newest:
            relay.heard_s, relay.service = now_s, datagram.body[0]
            if relay.service != Service.NO_LEADER:
                relay.led_s = now_s
            relay.awaited_s = now_s if relay is self._active else inf
            self._note_contact(now_s)
        messages = [(channel, decode_message(encoded)) for channel, encoded in received
                    if self._is_new(channel, encoded, relay.name, now_s)]
        for channel, message in messages:
            if channel is channels.SITE:
                self._site = message.label
        return messages

    def _is_new(self, channel: Channel, encoded: bytes, relay: str, now_s: float) -> bool:
        """
        Return whether a message is no copy of one that was delivered.

        A panel without a clock repeats its bytes. So an equal stop is no copy if it comes from
        the same relay, or much later.
        """
        if channel.is_verified and channel is not channels.LEASE:
            return True  # its receiver does not mind a copy
        known = self._arrivals.setdefault(channel, {})
        first_s, counts = known.setdefault(hash(encoded), (now_s, Counter()))
        is_live = channel in channels.LIVE_STOPS
        if is_live and now_s - first_s > _COPIES_S:
            first_s, counts = known[hash(encoded)] = now_s, Counter[str]()
        if len(known) > _MESSAGES_KEPT:
            del known[next(iter(known))]
        delivered = max(counts.values(), default=0)
        counts[relay] += 1
        return counts[relay] > delivered if is_live else not delivered

    def _note_contact(self, now_s: float) -> None:
        if self._was_connected and now_s - self._heard_s >= GAP_S:
            self._gap_count += 1
            if self._heard_at is not None:
                self._gaps.append((*self._heard_at, now_s - self._heard_s, now_s))
        self._heard_s, self._heard_at, self._was_connected = now_s, self._place, True

    def silent_s(self, name: str, now_s: float) -> float:
        """Return for how long a relay has not been heard [s]."""
        return now_s - self._relays[name].heard_s

    def status(self, now_s: float) -> RobotLinkStatus:
        """Return the quality of the link."""
        connection = self._active.connection or Connection(())
        return RobotLinkStatus(
            self._robot, self._active.name,
            {name: relay.state(now_s) for name, relay in sorted(self._relays.items())},
            connection.loss, connection.round_trip_s, now_s - self._heard_s, self._gap_count,
            tuple(Gap(*(round(value, 1) for value in (x_m, y_m, duration_s, now_s - ended_s)))
                  for x_m, y_m, duration_s, ended_s in self._gaps))
