# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The sockets of a robot's link, and the thread that serves them between control ticks.

No socket blocks. Names are resolved by threads of their own, because that can take seconds.
"""

from collections import deque
from concurrent.futures import Future
import errno
from math import inf
from random import SystemRandom
import select
import socket
from threading import Event, Lock, Thread
import time
from typing import Any, Callable, Deque, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.link.client import LinkClient
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.network.link.quality import LinkState, RobotLinkStatus
from robot_swarm_orch.network.link.settings import split_address

# The route to a relay that is silent for this long is looked up again, this often [s].
_LOOK_UP_S = 1.5
# While all relays are silent for this long, the robot checks its own address this often [s].
_CUT_OFF_S = 0.2
_WAKE_S = 0.025
_READS_MAX, _DATAGRAM_MAX = 256, 2048
_FAULTS: Dict[Optional[int], LinkState] = {
    errno.ECONNREFUSED: LinkState.PORT_CLOSED,
    **dict.fromkeys((errno.ENETUNREACH, errno.ENETDOWN, errno.EADDRNOTAVAIL, errno.EINVAL),
                    LinkState.NO_ROUTE)}
_STOPS = frozenset((channels.FLEET_STOP, channels.ROBOT_STOP, channels.ROBOT_STOP_HISTORY,
                    channels.COORDINATOR_STOPS, channels.PEER_STOPS, channels.STOPS_IN_FORCE))


def _resolve(relay: str) -> 'Future[Any]':
    """Begin to look up the addresses of a relay."""
    (host, port), found = split_address(relay), Future[Any]()

    def look_up() -> None:
        try:
            found.set_result(socket.getaddrinfo(host, port, type=socket.SOCK_DGRAM))
        except OSError:
            found.set_result([])
    try:
        found.set_result(socket.getaddrinfo(host, port, type=socket.SOCK_DGRAM,
                                            flags=socket.AI_NUMERICHOST))
    except OSError:
        Thread(target=look_up, name='resolver', daemon=True).start()
    return found


class RobotLink:
    """
    A robot's link. Either `start` its thread, or call `poll` before each tick.

    `queues` has the received messages of each channel, with their time of arrival [ns, Unix].
    """

    def __init__(self, site_id: str, robot: str, relays: Sequence[str], keys: LinkKeys,
                 open_socket: Callable[[int, int], socket.socket] = socket.socket):
        """Begin without sockets, so that the network may come up later."""
        self.queues: Dict[Channel, Deque[Tuple[Message, int]]] = {
            channel: deque(maxlen=4 * channel.depth) for channel in channels.DOWNLINK}
        self._client = LinkClient(site_id, robot, relays, keys, SystemRandom(), time.monotonic())
        self._open_socket = open_socket
        self._sockets: Dict[str, socket.socket] = {}
        self._addresses: Dict[str, List[Any]] = {}  # kept for when DNS is down
        self._lookups: Dict[str, 'Future[Any]'] = {}
        self._looked_up_s = dict.fromkeys(relays, -inf)
        self._checked_s, self._malformed = -inf, 0
        self._lock, self._ending = Lock(), Event()
        self._thread: Optional[Thread] = None

    def start(self, on_stop: Callable[[], None]) -> None:
        """Serve the link in a thread, which calls `on_stop` when a stop or release arrives."""
        def serve() -> None:
            while not self._ending.is_set():
                waiting = select.poll()
                for one in self._sockets.values():
                    waiting.register(one, select.POLLIN)
                waiting.poll(1e3 * _WAKE_S)
                if self.poll():
                    on_stop()
                self.flush()
        self._thread = Thread(target=serve, name='link', daemon=True)
        self._thread.start()

    @property
    def has_failed(self) -> bool:
        """Return whether an exception has ended the thread."""
        return not (self._thread is None or self._thread.is_alive() or self._ending.is_set())

    @property
    def dropped(self) -> int:
        """Return how many datagrams were malformed, not authentic or replayed."""
        return self._malformed + self._client.dropped

    def close(self) -> None:
        """End the thread, and close the sockets."""
        self._ending.set()
        if self._thread is not None:
            self._thread.join()
        while self._sockets:
            self._sockets.popitem()[1].close()

    def send(self, channel: Channel, message: Message) -> None:
        """Queue a message for the next `flush`."""
        with self._lock:
            self._client.send(channel, message)

    def move(self, places: Sequence[Tuple[float, float]], radius_m: float) -> None:
        """Ask for the robots near some points, of which the first is this robot's position."""
        with self._lock:
            self._client.move(places, radius_m)

    def status(self) -> RobotLinkStatus:
        """Return the quality of the link."""
        with self._lock:
            return self._client.status(time.monotonic())

    def flush(self) -> None:
        """Send what is due."""
        with self._lock:
            for relay, data in self._client.datagrams(time.monotonic()):
                try:
                    if relay in self._sockets:
                        self._sockets[relay].send(data)
                except OSError as error:
                    self._note(relay, error)

    def poll(self) -> bool:
        """Receive what has arrived; return whether any of it is about emergency stops."""
        has_stop = False
        for relay in self._looked_up_s:
            for data in self._read(relay):
                with self._lock:
                    for channel, message in self._receive(relay, data):
                        self.queues[channel].append((message, time.time_ns()))
                        has_stop |= channel in _STOPS
            self._keep_route(relay, time.monotonic())
        self._check_address(time.monotonic())
        return has_stop

    def _receive(self, relay: str, data: bytes) -> List[Tuple[Channel, Message]]:
        try:
            return self._client.receive(relay, data, time.monotonic())
        except WireError:
            self._malformed += 1
            return []

    def _read(self, relay: str) -> List[bytes]:
        found: List[bytes] = []
        try:
            while relay in self._sockets and len(found) < _READS_MAX:
                found.append(self._sockets[relay].recv(_DATAGRAM_MAX))
        except BlockingIOError:
            pass
        except OSError as error:
            self._note(relay, error)
        return found

    def _note(self, relay: str, error: OSError) -> None:
        self._client.note_fault(relay, _FAULTS.get(error.errno, LinkState.SILENT),
                                time.monotonic())

    def _keep_route(self, relay: str, now_s: float) -> None:
        """Look for a silent relay again: this robot, or the relay, may have a new address."""
        if min(self._client.silent_s(relay, now_s), now_s - self._looked_up_s[relay]) < _LOOK_UP_S:
            return
        lookup = self._lookups.get(relay) or self._lookups.setdefault(relay, _resolve(relay))
        if lookup.done():
            self._addresses[relay] = (self._lookups.pop(relay).result()
                                      or self._addresses.get(relay, []))
        if relay not in self._addresses:
            return
        self._looked_up_s[relay] = now_s
        if not self._addresses[relay]:
            self._client.note_fault(relay, LinkState.UNKNOWN_HOST, now_s)
            return
        self._reconnect(relay)

    def _check_address(self, now_s: float) -> None:
        """Notice a new address of this robot soon, without asking DNS."""
        if now_s - self._checked_s >= _CUT_OFF_S and all(
                self._client.silent_s(relay, now_s) >= _CUT_OFF_S for relay in self._sockets):
            self._checked_s = now_s
            for relay in list(self._sockets):
                self._reconnect(relay)

    def _reconnect(self, relay: str) -> None:
        family, kind, _, _, address = min(self._addresses[relay])  # IPv4 first, as relays listen
        try:
            self._connect(relay, self._open_socket(family, kind), address)
        except OSError as error:
            self._note(relay, error)

    def _connect(self, relay: str, fresh: socket.socket, address: Any) -> None:
        """Use a fresh socket if it gets another route; the old one keeps its session otherwise."""
        spare: Optional[socket.socket] = fresh
        try:
            fresh.setblocking(False)
            fresh.connect(address)
            old = self._sockets.get(relay)
            if old is None or _route(old) != _route(fresh):
                with self._lock:
                    self._sockets[relay], spare = fresh, old
                    self._client.note_route(relay, time.monotonic())
        finally:
            if spare is not None:
                spare.close()


def _route(connected: socket.socket) -> Tuple[str, Any]:
    return connected.getsockname()[0], connected.getpeername()
