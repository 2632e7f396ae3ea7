# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A relay's UDP port, with a socket for each robot.

Packets for a host that is gone wait for ARP, and count against their socket's send buffer
meanwhile. With a socket each, they take no room from the others. A connected socket also reports
the ICMP error that tells a dead process from a dead host.
"""

from contextlib import suppress
import select
import socket
from typing import Dict, Iterator, Set, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.link.server import Address

_ROUNDS_MAX, _DATAGRAM_MAX = 32, 2048


class RelaySockets:
    """Non-blocking sockets on one port. `closed_ports` collects the peers that ICMP named."""

    def __init__(self, host: str, port: int):
        """Listen; raises ConfigError."""
        self.closed_ports: Set[Address] = set()
        self._family = socket.AF_INET6 if ':' in host else socket.AF_INET
        self._local = host, port
        self._poller = select.epoll()
        self._by_number: Dict[int, Tuple[socket.socket, Address]] = {}
        self._by_peer: Dict[Address, socket.socket] = {}
        try:
            self._shared = self._open(())
        except OSError as error:
            self._poller.close()
            raise ConfigError(f'cannot listen on UDP {host}:{port}: {error.strerror}. Change '
                              '`relay_address` or `relay_port`, or stop the program that uses '
                              'the port') from error

    def _open(self, peer: Address) -> socket.socket:
        opened = socket.socket(self._family, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        try:
            # The first socket shares its port only once it is bound, so a second relay fails.
            opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, bool(peer))
            opened.bind(self._local)
            opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, True)
            if peer:
                opened.connect(peer)
        except OSError:
            opened.close()
            raise
        self._by_number[opened.fileno()] = opened, peer
        self._poller.register(opened, select.EPOLLIN)
        return opened

    def connect(self, peer: Address) -> None:
        """Give a peer a socket of its own; it uses the shared one if that fails."""
        if peer not in self._by_peer:
            with suppress(OSError):
                self._by_peer[peer] = self._open(peer)

    def keep_only(self, peers: Set[Address]) -> None:
        """Close the sockets of all other peers."""
        for peer in self._by_peer.keys() - peers:
            with self._by_peer.pop(peer) as unused:
                self._poller.unregister(unused)
                del self._by_number[unused.fileno()]

    def receive(self) -> Iterator[Tuple[bytes, Address]]:
        """Yield what has arrived. Sockets take turns, so one peer's flood starves no other."""
        for _ in range(_ROUNDS_MAX):
            ready = self._poller.poll(0.0)
            if not ready:
                return
            for number, _ in ready:
                readable, peer = self._by_number[number]
                try:
                    yield readable.recvfrom(_DATAGRAM_MAX)
                except OSError as error:
                    self._note(peer, error)

    def send(self, peer: Address, data: bytes) -> None:
        """Send a datagram, or drop it if there is no room or no route."""
        try:
            self._by_peer.get(peer, self._shared).sendto(data, peer)
        except OSError as error:
            self._note(peer, error)

    def _note(self, peer: Address, error: OSError) -> None:
        if isinstance(error, ConnectionRefusedError):
            self.closed_ports.add(peer)

    def close(self) -> None:
        """Close all sockets."""
        self.keep_only(set())
        self._shared.close()
        self._poller.close()
