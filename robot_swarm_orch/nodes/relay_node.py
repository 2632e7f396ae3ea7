# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The relay node: connects robots on Wi-Fi to the fleet's DDS topics on the wired network.

It runs beside a coordinator, in a process of its own, so consensus never waits for a robot. It
decides nothing and stores nothing.
"""

from contextlib import closing
from random import SystemRandom
import time
from typing import Dict, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.link import channels
from robot_swarm_orch.link.channels import Channel, Message
from robot_swarm_orch.link.datagram import Service
from robot_swarm_orch.link.quality import LinkState, peers_to_json, RELAY_FAULTS, RELAY_KEY
from robot_swarm_orch.link.server import LinkServer, Session, SESSIONS_MAX
from robot_swarm_orch.link.settings import RelayParams
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.fleet_feed import FleetFeed
from robot_swarm_orch.nodes.link.keys import link_keys
from robot_swarm_orch.nodes.link.relay_sockets import RelaySockets
from robot_swarm_orch.nodes.link.robot_proxy import RobotProxy
from robot_swarm_orch.nodes.messages.packed.cdr import HEADER_AT
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.robot.zones import ZoneTopics
from robot_swarm_orch.util.wording import first_few

STEP_S = 0.015
# Robots on standby take turns to be served, each once in this many steps.
_STANDBY_STEPS = 8
# A robot's site file may have more zones than the relay's, but not any number of them.
_EXTRA_ZONES = 256
# An election is over within this time [s].
_PATIENCE_S = 1.0
_REFUSALS = {LinkState.WRONG_KEY: RELAY_FAULTS[LinkState.WRONG_KEY],
             LinkState.WRONG_SITE: 'the `site_id` on the robot is not that of this relay',
             LinkState.FULL: f'this relay has its maximum of {SESSIONS_MAX} sessions'}


class RelayNode(Host):
    """The lifecycle host of one relay. Deactivated it is silent, so robots use another."""

    def __init__(self) -> None:
        """Declare and check parameters; raises ConfigError."""
        super().__init__('relay')
        self._options = declare(self, RelayParams)
        check(not self.shared.simulation_time,
              'a relay serves robots in real time: set simulation_time to false')
        check(bool(self._options.node_id) or not self.shared.fleet_keys,
              'set node_id to the coordinator on this host: the relay uses its key')

    def speaks_for(self) -> Tuple[str, ...]:
        """Return whose key it needs."""
        return (self._options.node_id,)

    def build(self) -> None:
        """Open the port and the fleet's topics."""
        options, node = self._options, self.open_io()
        self._node = node
        self._server = LinkServer(
            self.site_id, link_keys(self.endpoints.guard, options.node_id, 'robot'),
            SystemRandom())
        self._sockets = self.resources.enter_context(closing(
            RelaySockets(options.relay_address, options.relay_port)))
        self._plain = self.resources.enter_context(closing(
            Endpoints(self, self.site_id, self.traffic)))  # keeps the signatures of others
        self._zones = ZoneTopics(node, self.endpoints, self.site, 0.0)
        self._feed = FleetFeed(node, self.endpoints, self._plain, self.wire, self._zones)
        self._outlets = {channel: self._plain.outlet(node, topics.BY_KEY[channel.topic])
                         for channel in channels.UPLINK.values()
                         if channel is not channels.STATE and not channel.is_history}
        self._proxies: Dict[str, RobotProxy] = {}
        self._steps = 0
        self.pulse = Pulse(STEP_S, self._step)

    def _step(self) -> None:
        """Pass on what robots have sent, then what the fleet has published."""
        if not self.active:
            return
        self._receive()
        now_s, sessions = time.monotonic(), self._server.sessions.values()
        self._end_sessions(now_s)
        streaming = [session for session in sessions if session.is_streaming]
        self._zones.cover((session.interest.area for session in sessions), now_s)
        self._feed.forward(sessions, streaming, now_s)
        self._serve_proxies(streaming)
        for session in sessions:
            if session.is_due(now_s):
                for data in self._server.datagrams(session, self._service(session, now_s), now_s):
                    self._sockets.send(session.address, data)

    def _serve_proxies(self, streaming: Sequence[Session]) -> None:
        proxies = self._proxies
        for state in self._feed.stop_states:
            for robot in () if state.is_coordinator else proxies.keys() & state.holders:
                proxies[robot].stops.note_state(state)
        for session in streaming:
            if session.has_resumed:
                proxies[session.robot].resume(session)
            proxies[session.robot].forward(everything=False)
        self._steps += 1
        for proxy in list(proxies.values())[self._steps % _STANDBY_STEPS::_STANDBY_STEPS]:
            proxy.forward()
            proxy.withdraw_latched()

    def _service(self, session: Session, now_s: float) -> Service:
        if not self._feed.has_leader(now_s):
            return Service.NO_LEADER
        if not self._proxies[session.robot].is_matched(now_s):
            return Service.MATCHING
        return Service.UNHEARD if session.is_unheard(now_s) else Service.READY

    def _receive(self) -> None:
        now_s = time.monotonic()  # read once, so that a slow step admits no further robots
        for data, address in self._sockets.receive():
            received = self.wire.hear(self._server.receive, address, data, now_s)
            if received is not None and received.reply:
                self._sockets.send(address, received.reply)
            while self._server.admitted:
                self._begin_session(self._server.admitted.pop(), now_s)
            for channel, message in () if received is None else received.messages:
                self._publish(received.robot, channel, message)

    def _begin_session(self, session: Session, now_s: float) -> None:
        proxies = self._proxies
        if session.robot not in proxies:
            if len(proxies) >= SESSIONS_MAX:
                proxies.pop(min(proxies, key=lambda robot: len(proxies[robot].sessions))).close()
            proxies[session.robot] = RobotProxy(self._node, self._plain, session.robot, now_s)
        self._sockets.connect(session.address)
        proxies[session.robot].sessions.append(session)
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

    def _publish(self, robot: str, channel: Channel, message: Message) -> None:
        """Publish a robot's message as it came; its receivers check it."""
        if len(message.data) <= HEADER_AT or message.label >= self.site.zone_count + _EXTRA_ZONES:
            self.wire.counters.refuse('Datagram.message')
        elif channel is channels.STATE:
            self._zones.send_in(message.label, message.data)
        elif channel.is_history:
            self._proxies[robot].publish_latched(channel, message.data)
        else:
            if channel is channels.LOOK_REQUEST:
                self._proxies[robot].expect_answers()
            self._outlets[channel].send(message.data)

    def gather(self) -> None:
        """Add how many robots use this relay."""
        super().gather()
        self._peers = self._server.status(time.monotonic()) if self.active else {}
        self.metrics.set('link_robots', sum(one.is_active and one.state == LinkState.CONNECTED
                                            for one in self._peers.values()))

    def words(self) -> Dict[str, str]:
        """Return the status of each robot's link."""
        return {RELAY_KEY: peers_to_json(self._peers)}

    def active_health(self) -> Tuple[int, str]:
        """Return how many robots it serves; a warning while it receives no leases."""
        if not self._feed.has_leader(time.monotonic() - _PATIENCE_S):
            return 1, 'no leases from a leader: run `swarm doctor` on this host'
        return 0, (f'{self.metrics.counters["link_robots"]:.0f} robots on UDP port '
                   f'{self._options.relay_port}')

    def troubles(self) -> list:
        """Return the robots that are being refused."""
        return [(1, f'{first_few(robots, 5)} cannot connect: {advice}')
                for state, advice in _REFUSALS.items()
                if (robots := sorted(robot for robot, one in self._peers.items()
                                     if one.state == state))]


main = entry_point(RelayNode)

if __name__ == '__main__':
    main()
