# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An emulated Wi-Fi network: one process forwards Ethernet frames between tap interfaces.

Each robot's host has one, and another is a port of the wired bridge. As with a real access point,
a frame from robot to robot crosses the channel twice, and a broadcast is transmitted once for all.
"""

from contextlib import suppress
from dataclasses import dataclass
import fcntl
from heapq import heappop, heappush
from itertools import count
from multiprocessing.connection import Connection
import os
import random
import select
import struct
import time
from typing import Collection, Dict, Iterable, Iterator, List, Optional, Tuple

from robot_swarm_orch.evaluation.benchmarks.harness import Child
from robot_swarm_orch.evaluation.demo.namespaces import BRIDGE, Host, Network, PREFIX_BITS

WIRED = ''
"""The name of the port that is no robot's."""
TUN_DEVICE = '/dev/net/tun'
QUEUE_S = 0.25  # a frame that would wait longer for the channel is dropped
_BATCH_S = 0.002  # waking for every frame would cost more than forwarding it
_TUNSETIFF, _TAP_WITHOUT_HEADER = 0x400454CA, 0x1002
_UPLINK = 'swarm-wifi'


@dataclass(frozen=True)
class Conditions:
    """The quality of the channel, as the options of the same names describe it."""

    loss: float = 0.0
    delay_s: float = 0.0
    jitter_s: float = 0.0
    packets_per_s: int = 0
    roam_gap_s: float = 0.0
    roam_every_s: float = 30.0


class Channel:
    """Decides which ports get a frame, and when."""

    def __init__(self, robots: Iterable[str], seed: int):
        """Start without faults."""
        self.conditions = Conditions()
        self.unreachable: Collection[str] = ()
        self._random = random.Random(seed).random
        self._roam_phases = {robot: self._random() for robot in robots}
        self._port_of: Dict[bytes, str] = {}
        self._free_s = 0.0

    def route(self, now_s: float, source: str, frame: bytes) -> Iterator[Tuple[float, str]]:
        """Yield the arrival time and the port of each copy of a frame."""
        self._port_of[frame[6:12]] = source
        is_broadcast, target = frame[0] & 1, self._port_of.get(frame[:6], WIRED)
        arrival_s: Optional[float] = now_s
        if source != WIRED:
            arrival_s = None if source in self.unreachable else self._transmit(now_s, now_s)
            if arrival_s is None or self._is_lost(now_s, source):
                return
            if target == WIRED:
                yield arrival_s, WIRED
        if arrival_s is not None and (is_broadcast or target != WIRED):
            arrival_s = self._transmit(now_s, arrival_s)
            for robot in self._roam_phases if is_broadcast else (target,):
                if arrival_s is not None and robot != source and not self._is_lost(now_s, robot):
                    yield arrival_s, robot

    def _transmit(self, now_s: float, ready_s: float) -> Optional[float]:
        """Return when a frame has crossed the channel, None if the queue is full."""
        conditions = self.conditions
        if conditions.packets_per_s:
            if self._free_s > now_s + QUEUE_S:
                return None
            self._free_s = max(self._free_s, now_s) + 1.0 / conditions.packets_per_s
        return (max(ready_s, self._free_s) + conditions.delay_s
                + conditions.jitter_s * self._random())

    def _is_lost(self, now_s: float, robot: str) -> bool:
        conditions, period_s = self.conditions, self.conditions.roam_every_s
        return (robot in self.unreachable or self._random() < conditions.loss or
                (now_s + self._roam_phases[robot] * period_s) % period_s < conditions.roam_gap_s)


class _AccessPoint:
    """The forwarding process; `Wifi` calls its public methods through a pipe."""

    def __init__(self, channel: Channel):
        self._channel = channel
        self._taps: Dict[str, int] = {}
        self._ports: Dict[int, str] = {}
        self._ready = select.epoll()
        self._in_flight: List[Tuple[float, int, str, bytes]] = []
        self._numbers = count()

    def plug(self, port: str, host: Host, interface: str) -> None:
        with host.inside():
            tap = os.open(TUN_DEVICE, os.O_RDWR | os.O_NONBLOCK)
            fcntl.ioctl(tap, _TUNSETIFF,
                        struct.pack('16sH22x', interface.encode(), _TAP_WITHOUT_HEADER))
        self._taps[port], self._ports[tap] = tap, port
        self._ready.register(tap, select.EPOLLIN)

    def unplug(self, port: str) -> None:
        os.close(self._taps.pop(port))

    def configure(self, name: str, value: object) -> None:
        setattr(self._channel, name, value)

    def serve(self, pipe: Connection) -> None:
        requests, in_flight = pipe.fileno(), self._in_flight
        self._ready.register(requests, select.EPOLLIN)
        while True:
            ready = dict(self._ready.poll(0 if in_flight else None))
            now_s = time.monotonic()
            for tap in ready.keys() - {requests}:
                self._receive(now_s, tap)
            while in_flight and in_flight[0][0] <= now_s:
                _, _, port, frame = heappop(in_flight)
                with suppress(KeyError, OSError):  # the interface is gone or down
                    os.write(self._taps[port], frame)
            if requests in ready:
                method, *arguments = pipe.recv()
                pipe.send(getattr(self, method)(*arguments))
            time.sleep(_BATCH_S)

    def _receive(self, now_s: float, tap: int) -> None:
        with suppress(BlockingIOError):
            while True:
                frame = os.read(tap, 2048)
                for arrival_s, port in self._channel.route(now_s, self._ports[tap], frame):
                    heappush(self._in_flight, (arrival_s, next(self._numbers), port, frame))


def _forward(pipe: Connection, robots: List[str], seed: int) -> None:
    with suppress(PermissionError):
        os.nice(-5)  # a real network does not wait for its hosts' CPUs
    with suppress(EOFError, ConnectionError):
        _AccessPoint(Channel(robots, seed)).serve(pipe)


class Wifi(Child):
    """The hosts of robots, and the faults of their links."""

    def __init__(self, network: Network, robots: Collection[str], seed: int):
        """Give each robot a host, an interface and an address."""
        super().__init__('Wi-Fi', _forward, list(robots), seed)
        self._network = network
        self._interfaces: Dict[str, str] = {}
        self._addresses: Dict[str, str] = {}
        self._numbers = count()
        self.ask(('plug', WIRED, network.floor, _UPLINK))
        network.floor.ip(f'link set {_UPLINK} txqueuelen 10000 master {BRIDGE} up')
        for robot in robots:
            network.add_host(robot)
            self.connect(robot)

    def connect(self, robot: str) -> None:
        """Give a robot a new address, and a new interface if it has none."""
        host, number = self._network.hosts[robot], next(self._numbers)
        if robot not in self._interfaces:
            self._interfaces[robot] = f'wlan{number}'
            self.ask(('plug', robot, host, self._interfaces[robot]))
        interface = self._interfaces[robot]
        address = self._addresses[robot] = f'10.77.{1 + number // 250}.{1 + number % 250}'
        # Without IPv6, whose start-up multicasts would count as the fleet's traffic.
        with host.inside(), suppress(OSError), open(
                f'/proc/sys/net/ipv6/conf/{interface}/disable_ipv6', 'wb') as setting:
            setting.write(b'1')
        host.ip(f'addr add {address}/{PREFIX_BITS} dev {interface}', f'link set {interface} up')

    def remove_address(self, robot: str) -> None:
        """Leave a robot's interface without an address."""
        self._network.hosts[robot].ip(f'addr flush dev {self._interfaces[robot]}')

    def remove_interface(self, robot: str) -> None:
        """Leave a robot with nothing but loopback."""
        del self._interfaces[robot]
        self.ask(('unplug', robot))

    def set_conditions(self, conditions: Conditions) -> None:
        """Change the quality of the channel."""
        self.ask(('configure', 'conditions', conditions))

    def set_unreachable(self, robots: Collection[str]) -> None:
        """Drop all frames of exactly these robots, and delete all ARP entries for them."""
        self.ask(('configure', 'unreachable', frozenset(robots)))
        for host in (self._network.floor, *self._network.hosts.values()) if robots else ():
            with host.inside(), open('/proc/thread-self/net/arp', encoding='utf-8') as table:
                known = {line.split()[0] for line in table}
            if stale := known.intersection(map(self._addresses.get, robots)):
                host.ip(*(f'neigh flush to {address}' for address in stale))
