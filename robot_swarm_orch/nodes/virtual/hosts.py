# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Relays, and the robots' ends of their links, as processes in virtual time."""

from collections import deque
from contextlib import suppress
from itertools import count
from random import Random
from types import SimpleNamespace
from typing import (
    Any, Callable, cast, Deque, Dict, FrozenSet, List, Mapping, NamedTuple, Optional, Sequence,
    Set, Tuple)

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.link.client import LinkClient
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.network.link.server import Address, LinkServer
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.nodes.link.relay_core import RelayCore
from robot_swarm_orch.nodes.link.robot_endpoints import LinkEndpoints
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.nodes.topics import Topic
from robot_swarm_orch.nodes.virtual.dds import Domain, VirtualEndpoints
from robot_swarm_orch.sim.checkers.link_checks import LinkStopChecker
from robot_swarm_orch.site import Site

NO_NODE: Any = None
_SOCKET_BUFFER = 256  # datagrams


class Burst(NamedTuple):
    """The datagrams of one moment on one path, and the stops that their relay knew of."""

    sender: str
    receiver: str
    port: int  # of the robot's process
    datagrams: Sequence[bytes]
    known_stops: FrozenSet[str] = frozenset()


class Hosts:
    """The relays and robots that run. `transmit` takes each burst, and may `deliver` it later."""

    def __init__(self, site: Site, relays: Mapping[str, str], rings: Mapping[str, Keyring],
                 domain: Domain, transmit: Callable[[Burst], None], seed: int):
        """Start the relays, each with the key of a coordinator; `rings` is empty without keys."""
        self.site, self.domain, self.transmit = site, domain, transmit
        self.checker, self.rng = LinkStopChecker(), Random(f'link {seed}')
        self._coordinators, self._rings, self._ports = relays, rings, count(1)
        self.robots: Dict[str, VirtualRobot] = {}
        self.relays: Dict[str, VirtualRelay] = {}
        for name in relays:
            self.start_relay(name)

    def guard(self, member: str, wire: Wire) -> Optional[Guard]:
        """Return what signs and verifies messages for a member."""
        files: Any = SimpleNamespace(ring=self._rings.get(member))
        clock = self.domain.unix_ns  # it never steps
        return Guard(files, wire, clock, clock) if self._rings else None

    def link_keys(self, member: str, peer_role: str) -> LinkKeys:
        """Return the keys of a member's link."""
        return LinkKeys(self._rings.get(member), member, peer_role, lambda: self.domain.now_s)

    def start_relay(self, name: str) -> None:
        """Start a relay, in place of one that runs."""
        self.kill(name)
        self.relays[name] = VirtualRelay(self, name, self._coordinators[name])

    def start_robot(self, name: str) -> 'VirtualRobot':
        """Start a robot's link on a new port."""
        self.checker.restarted(name)
        self.robots[name] = VirtualRobot(self, name, next(self._ports), list(self._coordinators))
        return self.robots[name]

    def kill(self, name: str) -> None:
        """End a process."""
        self.robots.pop(name, None)
        self.relays.pop(name, None)
        self.domain.end(name)

    def deliver(self, burst: Burst) -> None:
        """Hand a burst to its receiver, if that still runs."""
        if burst.receiver in self.relays:
            self.relays[burst.receiver].sockets.arrive(burst)
        elif burst.receiver in self.robots and self.robots[burst.receiver].port == burst.port:
            self.robots[burst.receiver].arrive(burst)


class _Sockets:
    """Stands in for `RelaySockets`."""

    def __init__(self) -> None:
        self.closed_ports: Set[Address] = set()
        self.sent: Dict[Address, List[bytes]] = {}
        self._arrived: List[Tuple[bytes, Address]] = []

    def arrive(self, burst: Burst) -> None:
        if len(self._arrived) < _SOCKET_BUFFER:
            self._arrived += [(data, (burst.sender, burst.port)) for data in burst.datagrams]

    def receive(self) -> List[Tuple[bytes, Address]]:
        arrived, self._arrived = self._arrived, []
        return arrived

    def send(self, peer: Address, data: bytes) -> None:
        self.sent.setdefault(peer, []).append(data)

    def connect(self, peers: object) -> None:
        """Do nothing: no peer needs a socket of its own here."""

    keep_only = connect


class VirtualRelay:
    """A relay's process. While it `is_stalled`, datagrams and samples queue up."""

    def __init__(self, hosts: Hosts, name: str, coordinator: str):
        """Start without sessions."""
        self.is_stalled, self.sockets, self.wire = False, _Sockets(), Wire(hosts.site.name)
        self.known_stops: FrozenSet[str] = frozenset()
        self._hosts, self._name = hosts, name
        verifying: Any = VirtualEndpoints(hosts.domain, name, hosts.guard(coordinator, self.wire))
        plain: Any = VirtualEndpoints(hosts.domain, name)
        self.core = RelayCore(
            LinkServer(hosts.site.name, hosts.link_keys(coordinator, 'robot'), hosts.rng),
            cast(Any, self.sockets),
            WiredSide(NO_NODE, verifying, plain, self.wire, hosts.site))

    def receive(self) -> None:
        """Do the first part of a step early: publish what robots have sent."""
        if not self.is_stalled:
            self.core.receive(self._hosts.domain.now_s)

    def step(self) -> None:
        """Do one step."""
        if self.is_stalled:
            return
        hosts = self._hosts
        self.known_stops = self.known_stops.union(hosts.domain.new_stops(self._name))
        self.core.step(hosts.domain.now_s)
        sent, self.sockets.sent = self.sockets.sent, {}
        for (robot, port), datagrams in sent.items():
            hosts.transmit(Burst(self._name, robot, port, datagrams, self.known_stops))


class VirtualRobot:
    """Stands in for a robot's `RobotLink`, and for its `Endpoints`."""

    def __init__(self, hosts: Hosts, name: str, port: int, relays: Sequence[str]):
        """Start without sessions."""
        self.name, self.port, self.wire, self._hosts = name, port, Wire(hosts.site.name), hosts
        self.queues: Dict[Channel, Deque[Tuple[Message, int]]] = {
            channel: deque(maxlen=4 * channel.depth) for channel in channels.DOWNLINK}
        self.client = LinkClient(hosts.site.name, name, relays,
                                 hosts.link_keys(name, 'coordinator'), hosts.rng,
                                 hosts.domain.now_s)
        self.send, self.move = self.client.send, self.client.move
        self.link = LinkEndpoints(cast(Any, self), Traffic(), hosts.guard(name, self.wire))

    def inbox(self, node: None, topic: Topic) -> Any:
        """Return a subscription on the link."""
        return self.link.inbox(topic, {'robot': self.name}, lambda: None)

    def outlet(self, node: None, topic: Topic) -> Any:
        """Return a publisher on the link."""
        return self.link.outlet(topic, {}, lambda: None)

    def arrive(self, burst: Burst) -> None:
        """Receive datagrams, as the link's thread does."""
        domain, has_lease = self._hosts.domain, False
        silent_s = self.client.silent_s(burst.sender, domain.now_s)
        for data in burst.datagrams:
            with suppress(WireError):
                for channel, message in self.client.receive(burst.sender, data, domain.now_s):
                    self.queues[channel].append((message, domain.unix_ns()))
                    has_lease |= channel is channels.LEASE
        if has_lease or self.client.silent_s(burst.sender, domain.now_s) < silent_s:
            self._hosts.checker.received(self.name, burst.sender, burst.known_stops, has_lease)

    def flush(self) -> None:
        """Send what is due."""
        bursts: Dict[str, List[bytes]] = {}
        for relay, data in self.client.datagrams(self._hosts.domain.now_s):
            bursts.setdefault(relay, []).append(data)
        for relay, datagrams in bursts.items():
            self._hosts.transmit(Burst(self.name, relay, self.port, datagrams))
