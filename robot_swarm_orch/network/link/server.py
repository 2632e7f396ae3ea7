# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A relay's side of the link: the sessions of its robots.

A relay sends only to robots that it has just heard, so one that is switched off costs nothing. It
admits new sessions at a limited rate, because each may open DDS endpoints.
"""

from math import inf
from random import Random
from typing import Any, Dict, List, NamedTuple, Optional, Sequence, Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, decode_message, Message
from robot_swarm_orch.network.link.connection import Connection
from robot_swarm_orch.network.link.datagram import (
    Datagram, Interest, Kind, LinkKeys, parse, Service, SESSION_S, split_interest, to_encrypt,
    TOKEN_SIZE, WANTS_DTLS)
from robot_swarm_orch.network.link.dtls import records
from robot_swarm_orch.network.link.quality import LinkState, PeerStatus
from robot_swarm_orch.util.bounded_dict import BoundedDict
from robot_swarm_orch.util.spelling import is_ros_name

if TYPE_CHECKING:
    from robot_swarm_orch.network.link.dtls.listener import Listener
    from robot_swarm_orch.network.link.roster_transfer import RosterServer

SESSIONS_MAX = 512
SESSIONS_PER_ROBOT = 4  # restarts and new addresses leave old ones behind
ADMISSIONS_PER_S = 40.0

# A robot gets the fleet's messages for this long after its last datagram, and emergency stops for
# that long [s].
_STREAM_S, _REACH_S = 0.6, 2.5
# The longest pause between datagrams to a robot that uses this relay [s].
_PERIOD_S = 0.07
# If leases answer none of this many reports, the robot avoids this relay for that long [s].
_UNANSWERED_MAX, _UNHEARD_S = 8, 60.0
_BURST, _OFFERS_MAX = 4, 4096
# These would be stale by the time that a robot comes back.
_STREAMED = [one for one in channels.DOWNLINK if not one.is_reliable] + [
    channels.STATUS, channels.PEER_NEWS]

Address = Tuple[Any, ...]


class Session:
    """One robot process at one address. `status_count` numbers the last status queued."""

    def __init__(self, token: bytes, robot: str, address: Address, key_id: bytes, now_s: float):
        """Start on standby."""
        self.token, self.robot, self.address, self.key_id = token, robot, address, key_id
        self.connection = Connection(channels.UPLINK.values())
        self.interest = Interest()
        self.is_encrypted = False
        self.heard_s, self.sent_s = now_s, -inf
        self.is_streaming = self.has_resumed = self.is_port_closed = self.owes_answer = False
        self.status_count = 0
        self._renewed: Optional[int] = None
        self._reports, self._unheard_s = 0, -inf

    def note_report(self) -> None:
        """Count a report that the relay has published."""
        self._reports += 1

    def note_lease(self, report_seq: Optional[int], now_s: float) -> None:
        """Note which of the robot's reports a new lease answers, if any."""
        if report_seq != self._renewed:
            self._renewed, self._reports = report_seq, 0
        elif self._reports > _UNANSWERED_MAX:
            self._unheard_s, self._reports = now_s, 0

    def is_unheard(self, now_s: float) -> bool:
        """Return whether the robot should try another way to the leader."""
        return now_s - self._unheard_s < _UNHEARD_S

    def is_due(self, now_s: float) -> bool:
        """Return whether to send to it now."""
        connection = self.connection
        return self.owes_answer or now_s - self.heard_s <= _REACH_S and (
            connection.is_urgent
            or now_s - self.sent_s >= _PERIOD_S and (self.is_streaming or connection.has_backlog))

    def status(self, now_s: float) -> PeerStatus:
        """Return the quality of its link."""
        silent_s = now_s - self.heard_s
        state = (LinkState.PORT_CLOSED if self.is_port_closed
                 else LinkState.SILENT if silent_s > _REACH_S else LinkState.CONNECTED)
        return PeerStatus(self.address[0], state, self.interest.is_active, self.connection.loss,
                          self.connection.round_trip_s, silent_s, self.is_encrypted)


class Received(NamedTuple):
    """What came of a datagram: a reply for its sender, or the messages of a robot."""

    reply: bytes = b''
    robot: str = ''
    messages: Sequence[Tuple[Channel, Message]] = ()


class LinkServer:
    """Turns the datagrams of robots into sessions and messages, and back."""

    def __init__(self, site_id: str, keys: LinkKeys, rng: Random,
                 require_encryption: bool = False, rosters: Optional['RosterServer'] = None):
        """Start without sessions; `rng` makes tokens, so it must be unpredictable."""
        self.sessions: Dict[bytes, Session] = {}
        self.admitted: List[Session] = []  # new ones, for the caller to take
        self._site_id, self._keys, self._rng = site_id, keys, rng
        self.dropped = 0  # datagrams that failed authentication or were replayed
        self._require_encryption, self._rosters = require_encryption, rosters
        # By token: the address, the robot, and whether it asked inside DTLS.
        self._offers: Dict[bytes, Tuple[Address, str, bool]] = BoundedDict(_OFFERS_MAX)
        self._latest: Dict[str, Session] = BoundedDict(SESSIONS_MAX)  # by robot; it may have ended
        self._refused: Dict[str, Tuple[Address, LinkState, float]] = BoundedDict(SESSIONS_MAX)
        self._admitted_s = -inf
        self._displaced: List[Session] = []
        self._dtls: Optional['Listener'] = None
        if keys.has_keys:  # a fleet without keys needs no OpenSSL
            from robot_swarm_orch.network.link.dtls import association, listener
            self._dtls = listener.Listener(association.Credentials(site_id, keys),
                                           rng.randbytes(32))

    def receive(self, address: Address, raw: bytes, now_s: float) -> Received:
        """Take a datagram; raises WireError."""
        if not records.is_dtls(raw):
            return self._take(address, parse(raw), now_s)
        if self._dtls is None:  # the robot will ask in clear text why it gets no answer
            self.dropped += 1
            return Received()
        if not records.is_data(raw):
            reply, _, peer = self._dtls.negotiate(address, raw, now_s)
            self.dropped += peer is not None
            if peer is not None and peer.fault and peer.name and is_ros_name(peer.name):
                self._refused[peer.name] = address, peer.fault, now_s
            return Received(reply)
        reply, datagram, _ = self._dtls.decrypt(address, raw, now_s)
        self.dropped += datagram is None
        received = Received() if datagram is None else self._take(address, datagram, now_s)
        return received._replace(reply=received.reply or reply) if reply else received

    def _take(self, address: Address, datagram: Datagram, now_s: float) -> Received:
        if datagram.kind == Kind.HELLO:
            reply = self._greet(address, datagram, now_s)
            return Received(reply if len(reply) <= len(datagram.raw) else b'')
        if datagram.kind == Kind.ROSTER and self._rosters is not None:
            reply = self._rosters.answer(address, datagram, now_s)
            self.dropped += not reply
            return Received(reply)
        if datagram.kind != Kind.DATA:
            self.dropped += 1
            return Received()
        interest, packet = split_interest(datagram.body)
        session = self.sessions.get(datagram.token)
        known_address, robot, is_encrypted = (
            (session.address, session.robot, session.is_encrypted) if session is not None
            else self._offers.get(datagram.token, ((), '', False)))
        if address != known_address or datagram.is_encrypted != is_encrypted:
            self.dropped += 1
            return Received(self._reply(address, datagram, Kind.RESET, b''))
        if not self._keys.is_authentic(datagram, robot):
            self.dropped += 1
            return Received(self._refuse(address, datagram, robot, LinkState.WRONG_KEY, now_s))
        session = session or self._admit(datagram, now_s)
        if session is None:
            return Received()
        newest = session.connection.newest
        received = session.connection.receive(now_s, packet)
        if session.connection.newest > newest:
            session.owes_answer = not (session.is_streaming and interest.is_active)
            session.interest, session.key_id, session.heard_s = interest, datagram.key_id, now_s
            session.is_port_closed = False
            if self._latest.get(robot) is not session:
                self._latest[robot] = session
        if any(channel is channels.REPORT for channel, _ in received):
            session.note_report()
        return Received(b'', robot, [(channel, decode_message(encoded))
                                     for channel, encoded in received])

    def _greet(self, address: Address, hello: Datagram, now_s: float) -> bytes:
        """Offer a token. Only a robot that returns it, from this address, gets a session."""
        site_id, robot, *more = *hello.body.decode(errors='replace').split('\0'), ''
        if not is_ros_name(robot):
            raise WireError(f'Datagram.robot: {robot[:80]!r} from {address[0]} is no robot id')
        if WANTS_DTLS in more and self._dtls is not None and not hello.is_encrypted:
            return b''  # its handshake was lost, and it will try again
        is_barred = self._require_encryption and not hello.is_encrypted
        for state, applies in ((LinkState.WRONG_SITE, site_id != self._site_id),
                               (LinkState.WRONG_KEY, not self._keys.knows(hello.key_id, robot)),
                               (LinkState.UNENCRYPTED, is_barred),
                               (LinkState.FULL, len(self.sessions) >= SESSIONS_MAX)):
            if applies:
                return self._refuse(address, hello, robot, state, now_s)
        token = self._rng.randbytes(TOKEN_SIZE)
        self._offers[token] = address, robot, hello.is_encrypted
        return self._reply(address, hello, Kind.WELCOME, token)

    def _admit(self, datagram: Datagram, now_s: float) -> Optional[Session]:
        if now_s < self._admitted_s or len(self.sessions) >= SESSIONS_MAX:
            return None
        self._admitted_s = max(self._admitted_s, now_s - 0.1) + 1.0 / ADMISSIONS_PER_S
        address, robot, _ = self._offers.pop(datagram.token)
        session = Session(datagram.token, robot, address, datagram.key_id, now_s)
        session.is_encrypted = datagram.is_encrypted
        own = [one for one in self.sessions.values() if one.robot == robot]
        if len(own) >= SESSIONS_PER_ROBOT:
            self._displaced.append(self.sessions.pop(min(own, key=lambda one: one.heard_s).token))
        self.sessions[session.token] = session
        self.admitted.append(session)
        return session

    def _refuse(self, address: Address, datagram: Datagram, robot: str, state: LinkState,
                now_s: float) -> bytes:
        self._refused[robot] = address, state, now_s
        if state == LinkState.UNENCRYPTED:
            state = LinkState.WRONG_KEY  # the nearest that release 0.2.0 knows
        return self._reply(address, datagram, Kind.REFUSAL, state.value.encode())

    def _reply(self, address: Address, to: Datagram, kind: Kind, body: bytes) -> bytes:
        if self._dtls is not None and to.is_encrypted:
            return self._dtls.encrypt(address, None, to_encrypt(kind, to.token, body)) or b''
        return self._keys.write(kind, to.token, body, to.key_id)

    def expire(self, now_s: float) -> List[Session]:
        """Update which sessions get the fleet's messages; end and return those that are over."""
        if self._dtls is not None:
            self._dtls.expire(now_s)
        ended = []
        for session in self.sessions.values():
            silent_s = now_s - session.heard_s
            is_streaming = session.interest.is_active and silent_s <= _STREAM_S
            if session.is_streaming and not is_streaming:
                session.connection.cancel(_STREAMED)
                session.status_count = 0
            session.has_resumed = is_streaming and not session.is_streaming
            session.is_streaming = is_streaming
            # Delivered late, a released stop without a unique `seq` would count as a new one.
            if silent_s > _REACH_S or session.connection.overdue_s(now_s) > _REACH_S:
                session.connection.cancel(channels.LIVE_STOPS)
            if silent_s > SESSION_S or not self._keys.knows(session.key_id):
                ended.append(session)
        displaced, self._displaced = self._displaced, []
        return displaced + [self.sessions.pop(session.token) for session in ended]

    def datagrams(self, session: Session, service: Service, now_s: float) -> List[bytes]:
        """Return what to send to a session that is due."""
        session.sent_s, session.owes_answer = now_s, False
        bodies = [bytes((service,)) + one for one in session.connection.packets(now_s, _BURST)]
        if self._dtls is not None and session.is_encrypted:
            return [data for body in bodies if (data := self._dtls.encrypt(
                session.address, session.robot, to_encrypt(Kind.DATA, session.token, body)))]
        return [self._keys.write(Kind.DATA, session.token, body, session.key_id)
                for body in bodies]

    def status(self, now_s: float) -> Dict[str, PeerStatus]:
        """Return the link of each robot that has had a session, or is being refused one."""
        peers = {robot: session.status(now_s) for robot, session in self._latest.items()}
        for robot, (address, state, refused_s) in self._refused.items():
            is_connected = robot in peers and peers[robot].state == LinkState.CONNECTED
            if now_s - refused_s <= _REACH_S and not is_connected:
                peers[robot] = PeerStatus(address[0], state, False, 0.0, 0.0, now_s - refused_s)
        return peers
