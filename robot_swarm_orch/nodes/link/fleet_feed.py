# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A relay's subscriptions to the fleet-wide topics, of which each robot gets its part.

What is rewritten here has no stamp, so all relays send equal bytes and a robot can drop copies.
"""

from dataclasses import replace
from itertools import product
from math import inf
from typing import Collection, Dict, List, Optional, Sequence, Set, Tuple
import zlib

from rclpy.serialization import serialize_message
from robot_swarm_orch.domain.standstills.records import Receipt
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Message
from robot_swarm_orch.network.link.selection import (
    neighbors, StatusExcerpts, StopFilter, zone_members)
from robot_swarm_orch.network.link.server import Session
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.stop_feed import send_to, StopFeed
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.model_wire import read_model_word
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.standstill_wire import read_receipt, write_receipt
from robot_swarm_orch.nodes.process.stop_topics import StopStates
from robot_swarm_orch.nodes.robot.zones import ZoneTopics
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.types import Lease
from robot_swarm_orch.util.bounded_dict import BoundedDict

# A step cuts the status down for at most this many robots, so that leases do not wait.
_EXCERPTS_MAX = 8
# At most this many robots get a new site at the same time.
_SITE_TRANSFERS_MAX = 8
# The leader counts as gone when no lease has come for this share of a lease's duration.
_LEASE_PAUSE = 0.22
_STATE = topics.ROBOT_STATE.message


class FleetFeed:
    """Receives each fleet-wide message once, and queues for each robot what concerns it."""

    def __init__(self, wired: WiredSide, zones: ZoneTopics):
        """Subscribe."""
        node, verifying, plain, wire, self._site_at_start = wired
        self.stop_states: List[StopState] = []  # those of the last `forward`
        self._wire, self._zones = wire, zones
        self.stops = StopFeed(wired)
        self._leases_in, self._calls_in, self._status_in, self._site_in, self._news_in = (
            verifying.inbox(node, topic) for topic in (
                topics.LEASE, topics.CALL_FOR_BIDS, topics.FLEET_STATUS, topics.SITE,
                topics.FLOOR_NEWS))
        self._receipts_in = verifying.inbox(node, topics.STANDSTILL_RECEIPTS)
        # Only news are verified: a robot repeats its very bytes when it changes relays.
        self._models_in = plain.inbox(node, topics.MODELS)
        self._verify_rollout = verifying.guard and verifying.guard.verifier(topics.MODELS, {})
        self._obstacles = ObstacleBoard()
        self._stop_states, self._stop_filter = StopStates(node, verifying, wire), StopFilter()
        self._leases: List[Tuple[Lease, Dict[str, int]]] = []
        self._led_until_s = -inf
        self._places: Dict[str, Tuple[float, float]] = {}
        self._status: Optional[StatusExcerpts] = None
        self._status_count = 0
        self._zone_members: List[Set[str]] = []
        self._site, self._site_sum = b'', 0
        # By what each says about the fleet.
        self._rollout: Dict[object, Message] = BoundedDict(channels.ROLLOUT.depth)

    def has_leader(self, now_s: float) -> bool:
        """Return whether leases are arriving."""
        return now_s <= self._led_until_s

    def add(self, session: Session) -> None:
        """Give a new session the fleet's stops and the state of the model rollout."""
        self.stops.add(session)
        for message in self._rollout.values():
            send_to((session,), channels.ROLLOUT, message)

    def forward(self, sessions: Collection[Session], streaming: Sequence[Session],
                now_s: float) -> None:
        """Queue what has arrived; `streaming` are the sessions that use this relay."""
        # Leases are read first, so that none is newer than the stops that are sent with it.
        self._forward_leases(sessions, now_s)
        self._forward_stops(sessions, streaming, now_s)
        self._forward_states(streaming)
        self._forward_call(streaming)
        self._forward_receipts(streaming)
        self._forward_obstacles(streaming, now_s)
        for data in self._models_in.all_raw():
            self._wire.hear(self._forward_rollout, data, sessions)
        self._receive_site()
        if self.has_leader(now_s):  # otherwise another relay may know better
            self._forward_site(streaming)
            self._forward_status(streaming)

    def _forward_stops(self, sessions: Collection[Session], streaming: Sequence[Session],
                       now_s: float) -> None:
        self.stop_states = self._stop_states.receive()
        self.stops.forward(sessions, self.stop_states)
        for state in self.stop_states:
            if state.is_coordinator or self._stop_filter.passes(state, now_s):
                msg = self._wire.write_stop_state(
                    replace(state, holders=state.holders[:1], enrolled=()))
                send_to(streaming,
                        channels.COORDINATOR_STOPS if state.is_coordinator
                        else channels.PEER_STOPS, Message(serialize_message(msg), state.sent_ns))

    def _forward_leases(self, sessions: Collection[Session], now_s: float) -> None:
        """Give robots on standby a lease too, so that they notice a second cluster."""
        wire = self._wire
        newest = {(msg.group_id, msg.term): msg for msg in wire.lease_messages(self._leases_in)}
        fresh = [(lease, dict(lease.heard))
                 for lease in wire.hear_all(wire.read_lease, newest.values())]
        if fresh:
            self._leases = fresh
            self._led_until_s = now_s + _LEASE_PAUSE * fresh[-1][0].duration_s
        for lease, heard in self._leases if self.has_leader(now_s) else ():
            wire.group_id = lease.group_id
            for session in sessions:
                if session.owes_answer or fresh and session.is_streaming:
                    robot = session.robot
                    session.note_lease(heard.get(robot), now_s)
                    own = replace(lease, heard=((robot, heard[robot]),) if robot in heard else ())
                    send_to((session,), channels.LEASE, Message(wire.lease_to_send(own)))

    def _forward_states(self, streaming: Sequence[Session]) -> None:
        states, places, senders = [], [], []
        for data in self._zones.received_bytes():
            msg = self._wire.hear(fields_of, data, _STATE, 'yaw')
            if msg is not None:
                states.append(Message(data).encode())
                places.append((msg.x, msg.y))
                senders.append(msg.robot_id)
                self._places[msg.robot_id] = places[-1]
        pairs = set(map(tuple, neighbors([one.interest.area for one in streaming], places)))
        for members in self._zone_members if states else ():
            pairs.update(product((at for at, one in enumerate(streaming) if one.robot in members),
                                 (at for at, robot in enumerate(senders) if robot in members)))
        for receiver, sender in sorted(pairs):
            streaming[receiver].connection.send(channels.PEER_STATE, states[sender])

    def _forward_call(self, streaming: Sequence[Session]) -> None:
        call = self._wire.hear_newest(self._wire.read_call, self._calls_in)
        for session in () if call is None else streaming:
            if session.robot in call.robots:
                own = self._wire.write_call(replace(call, robots=(session.robot,)))
                send_to((session,), channels.CALL_FOR_BIDS, Message(serialize_message(own)))

    def _forward_receipts(self, streaming: Sequence[Session]) -> None:
        wire = self._wire
        receipts = wire.hear_all(lambda msg: read_receipt(wire, msg), self._receipts_in.all())
        stored = dict(pair for receipt in receipts for pair in receipt.batches)
        for session in streaming if stored else ():
            if session.robot in stored:
                own = write_receipt(wire, Receipt(((session.robot, stored[session.robot]),)))
                send_to((session,), channels.STANDSTILL_RECEIPT, Message(serialize_message(own)))

    def _forward_obstacles(self, streaming: Sequence[Session], now_s: float) -> None:
        wire, board = self._wire, self._obstacles
        changes = [news for news in wire.hear_all(wire.read_floor_news, self._news_in.all())
                   if board.hear(now_s, news) and (news.sightings or not news.asks)]
        resumed = [one for one in streaming if one.has_resumed]
        for sessions, all_news in ((streaming, changes),
                                   (resumed, board.all_news(now_s) if resumed else ())):
            for news in all_news:
                msg = wire.write_floor_news(replace(news, asks=False))
                send_to(sessions, channels.PEER_NEWS, Message(serialize_message(msg)))

    def _forward_rollout(self, data: bytes, sessions: Collection[Session]) -> None:
        """Pass a rollout message on unless it only repeats another robot's; raises WireError."""
        rollout = read_model_word(read_message(data, topics.MODELS.message))
        key = rollout.plan, rollout.signature, frozenset(rollout.said.items())
        if rollout.plan and key not in self._rollout and (
                not self._verify_rollout or self._verify_rollout(data)):
            self._rollout[key] = Message(data)
            send_to(sessions, channels.ROLLOUT, self._rollout[key])

    def _receive_site(self) -> None:
        site = self._wire.hear_newest(self._wire.read_site, self._site_in)
        if site is not None:
            msg = self._wire.write_site(replace(site, in_the_way=(), history=()), '', '')
            checksum = zlib.crc32(msg.payload) or 1
            if checksum != self._site_sum:
                self._site_sum = checksum
                self._site = Message(serialize_message(msg), label=checksum).encode()

    def _forward_site(self, streaming: Sequence[Session]) -> None:
        lacking = [one for one in streaming if self._site and one.interest.site != self._site_sum]
        for session in lacking[:_SITE_TRANSFERS_MAX]:
            if not session.connection.is_sending(channels.SITE):
                session.connection.send(channels.SITE, self._site)

    def _forward_status(self, streaming: Sequence[Session]) -> None:
        wire = self._wire
        view = wire.hear_newest(wire.read_view, self._status_in)
        if view is not None:
            self._places = {robot: self._places[robot] for robot in view.robots
                            if robot in self._places}
            self._status = StatusExcerpts(view, self._places)
            self._status_count += 1
            self._zone_members = zone_members(view, self._site_at_start)
        if self._status is None:
            return
        # Those that have waited longest come first, however often the status changes.
        lacking = sorted((one for one in streaming if one.status_count < self._status_count),
                         key=lambda one: one.status_count)
        for session in lacking[:_EXCERPTS_MAX]:
            own = self._status.for_robot(session.robot, session.interest.area)
            session.status_count, wire.group_id = self._status_count, own.group_id
            send_to((session,), channels.STATUS, Message(serialize_message(wire.write_view(own))))
