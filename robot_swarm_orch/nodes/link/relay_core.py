# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The work of a relay. It gets its time, sockets and topics, so it also runs in virtual time."""

from itertools import chain
from typing import Dict, Iterable, List, Sequence

from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.link.datagram import Service
from robot_swarm_orch.network.link.server import LinkServer, Session, SESSIONS_MAX
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.fleet_feed import FleetFeed
from robot_swarm_orch.nodes.link.relay_sockets import RelaySockets
from robot_swarm_orch.nodes.link.robot_proxy import PASSED_ON, RobotProxy, URGENT
from robot_swarm_orch.nodes.link.stop_feed import send_to
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.messages.packed.cdr import HEADER_AT
from robot_swarm_orch.nodes.process.authentication_rules import file_source_in
from robot_swarm_orch.nodes.robot.zones import ZoneTopics

STEP_S = 0.015
# Robots on standby take turns to be served, each once in this many steps.
_STANDBY_STEPS = 8
# A robot's site file may have more zones than the relay's, but not any number of them.
_EXTRA_ZONES = 256
# The result of offloaded inference is looked for between steps for this long [s].
_ANSWER_S = 0.5


class RelayCore:
    """Passes messages between the sessions of robots and the fleet's topics."""

    def __init__(self, server: LinkServer, sockets: RelaySockets, wired: WiredSide):
        """Open the fleet's topics."""
        self.has_offloads = False  # whether any robot has offloaded inference so far
        self._server, self._sockets, self._wired = server, sockets, wired
        self._zones = ZoneTopics(wired.node, wired.verifying, wired.site, 0.0)
        # Robots in a free zone need each other's states, also those that do not use this relay.
        self._free_zones = [(*map(min, *zone.polygon), *map(max, *zone.polygon), 0.0)
                            for zone in wired.site.free_zones]
        self._feed = FleetFeed(wired, self._zones)
        self._outlets = {channel: wired.plain.outlet(wired.node, topics.BY_KEY[channel.topic])
                         for channel in channels.UPLINK.values()
                         if channel is not channels.STATE and not channel.is_history}
        self._file_requests = wired.plain.inbox(wired.node, topics.INCIDENT_FILE_REQUEST)
        self._proxies: Dict[str, RobotProxy] = {}
        self._asked_s: Dict[str, float] = {}  # robots that wait for a result of inference
        self._steps = 0

    @property
    def awaits_answers(self) -> bool:
        """Return whether a robot waits for a result of offloaded inference."""
        return bool(self._asked_s)

    @property
    def stopped_robots(self) -> List[str]:
        """Return the robots for which this relay keeps a stop of their own."""
        return sorted(robot for robot, proxy in self._proxies.items() if proxy.stops.in_force)

    def has_leader(self, now_s: float) -> bool:
        """Return whether leases are arriving."""
        return self._feed.has_leader(now_s)

    def step(self, now_s: float) -> None:
        """Pass on what robots have sent, then what the fleet has published."""
        self.receive(now_s)
        self._end_sessions(now_s)
        sessions = self._server.sessions.values()
        streaming = [session for session in sessions if session.is_streaming]
        self._zones.cover(chain(self._free_zones, (one.interest.area for one in sessions)), now_s)
        self._feed.forward(sessions, streaming, now_s)
        self.forward_answers(now_s)
        self._serve_proxies(streaming, now_s)
        self._send(sessions, now_s)

    def forward_answers(self, now_s: float) -> None:
        """Send the results of offloaded inference at once: they have a deadline."""
        for robot, asked_s in list(self._asked_s.items()):
            proxy = self._proxies.get(robot)
            if proxy is not None and proxy.forward((channels.LOOK_ANSWER,)):
                self._send([one for one in proxy.sessions if one.is_streaming], now_s)
                del self._asked_s[robot]
            elif now_s - asked_s > _ANSWER_S:
                del self._asked_s[robot]

    def _send(self, sessions: Iterable[Session], now_s: float) -> None:
        """Send what is due. No lease leaves before the stops of its robot are up to date."""
        for session in sessions:
            if session.is_streaming or session.is_due(now_s):
                self._proxies[session.robot].update_stops(self._feed.stops.in_force)
                if session.is_due(now_s):
                    service = self._service(session, now_s)
                    for data in self._server.datagrams(session, service, now_s):
                        self._sockets.send(session.address, data)

    def _serve_proxies(self, streaming: Sequence[Session], now_s: float) -> None:
        proxies = self._proxies
        reports: Dict[str, List[StopState]] = {}
        for state in self._feed.stop_states:
            for robot in () if state.is_coordinator else proxies.keys() & state.holders:
                reports.setdefault(robot, []).append(state)
        for robot, states in reports.items():
            proxies[robot].receive_states(states, now_s)
        for session in streaming:
            proxies[session.robot].forward(PASSED_ON if self.has_offloads else URGENT)
        for data, sent_ns in self._file_requests.all_stamped():
            source = file_source_in(data)
            send_to([one for one in streaming if one.robot == source], channels.FILE_REQUEST,
                    Message(data, sent_ns))
        self._steps += 1
        for proxy in list(proxies.values())[self._steps % _STANDBY_STEPS::_STANDBY_STEPS]:
            proxy.update_stops(self._feed.stops.in_force)
            proxy.forward(PASSED_ON)
            proxy.withdraw_latched()

    def _service(self, session: Session, now_s: float) -> Service:
        if not self._feed.has_leader(now_s):
            return Service.NO_LEADER
        if not self._proxies[session.robot].is_matched(now_s):
            return Service.MATCHING
        return Service.UNHEARD if session.is_unheard(now_s) else Service.READY

    def receive(self, now_s: float) -> None:
        """Publish what robots have sent."""
        for data, address in self._sockets.receive():
            received = self._wired.wire.hear(self._server.receive, address, data, now_s)
            if received is not None and received.reply:
                self._sockets.send(address, received.reply)
            while self._server.admitted:
                self._begin_session(self._server.admitted.pop(), now_s)
            for channel, message in () if received is None else received.messages:
                self._publish(received.robot, channel, message, now_s)

    def _begin_session(self, session: Session, now_s: float) -> None:
        proxies = self._proxies
        if session.robot not in proxies:
            if len(proxies) >= SESSIONS_MAX:
                proxies.pop(min(proxies, key=lambda robot: (
                    len(proxies[robot].sessions), len(proxies[robot].stops.in_force)))).close()
            proxies[session.robot] = RobotProxy(self._wired, session.robot, now_s)
        self._sockets.connect(session.address)
        proxies[session.robot].add(session)
        self._feed.add(session)

    def _end_sessions(self, now_s: float) -> None:
        sessions, closed = self._server.sessions.values(), self._sockets.closed_ports
        for session in sessions if closed else ():
            session.is_port_closed |= session.address in closed
        closed.clear()
        ended = self._server.expire(now_s)
        for session in ended:
            self._proxies[session.robot].sessions.remove(session)
        if ended:
            self._sockets.keep_only({session.address for session in sessions})

    def _publish(self, robot: str, channel: Channel, message: Message, now_s: float) -> None:
        """Publish a robot's message as it came; its receivers check it."""
        zones = self._wired.site.zone_count + _EXTRA_ZONES
        if len(message.data) <= HEADER_AT or message.label >= zones:
            self._wired.wire.counters.refuse('Datagram.message')
        elif channel is channels.STATE:
            self._zones.send_in(message.label, message.data)
        elif channel.is_history:
            self._proxies[robot].publish_latched(channel, message.data)
        else:
            if channel is channels.LOOK_REQUEST:
                self.has_offloads, self._asked_s[robot] = True, now_s
            self._outlets[channel].send(message.data)
