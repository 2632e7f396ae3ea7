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
from typing import Dict, Iterator, List, Set, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.link.server import Address

_ROUNDS_MAX, _DATAGRAM_MAX = 32, 2048
_IP_PKTINFO = 8  # ip(7); `socket` names it from Python 3.12 on


class RelaySockets:
    """Non-blocking sockets on one port. `closed_ports` collects the peers that ICMP named."""

    def __init__(self, host: str, port: int):
        """Listen; raises ConfigError."""
        self.closed_ports: Set[Address] = set()
        self._family = socket.AF_INET6 if ':' in host else socket.AF_INET
        # Replies must come from the address that was dialed, and a host may have several.
        self._dialed, self._port = host, port  # as of the last datagram on the shared socket
        self._source: List[Tuple[int, int, bytes]] = []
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
            opened.bind((self._dialed, self._port))
            opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, True)
            if peer:
                opened.connect(peer)
            elif self._family == socket.AF_INET:
                opened.setsockopt(socket.IPPROTO_IP, _IP_PKTINFO, True)
        except OSError:
            opened.close()
            raise
        self._by_number[opened.fileno()] = opened, peer
        self._poller.register(opened, select.EPOLLIN)
        return opened

    def connect(self, peer: Address) -> None:
        """Give the last sender a socket of its own; it uses the shared one if that fails."""
        if peer not in self._by_peer:
            with suppress(OSError):
                self._by_peer[peer] = self._open(peer)

    def keep_only(self, peers: Set[Address]) -> None:
        """Close the sockets of all other peers."""
        for peer in self._by_peer.keys() - peers:
            with self._by_peer.pop(peer) as unused:
                self._poller.unregister(unused)
                del self._by_number[unused.fileno()]

    def wait(self, for_s: float) -> bool:
        """Wait until a datagram arrives, for some time at most; return whether one has."""
        return bool(self._poller.poll(for_s))

    def receive(self) -> Iterator[Tuple[bytes, Address]]:
        """Yield what has arrived. Sockets take turns, so one peer's flood starves no other."""
        for _ in range(_ROUNDS_MAX):
            ready = self._poller.poll(0.0)
            if not ready:
                return
            for number, _ in ready:
                readable, peer = self._by_number[number]
                try:
                    yield readable.recvfrom(_DATAGRAM_MAX) if peer else self._receive_shared()
                except OSError as error:
                    self._note(peer, error)

    def _receive_shared(self) -> Tuple[bytes, Address]:
        data, ancillary, _, sender = self._shared.recvmsg(_DATAGRAM_MAX, socket.CMSG_SPACE(12))
        for _, _, info in ancillary:
            self._dialed = socket.inet_ntoa(info[4:8])
            self._source = [(socket.IPPROTO_IP, _IP_PKTINFO, bytes(4) + info[4:])]
        return data, sender

    def send(self, peer: Address, data: bytes) -> None:
        """Send a datagram, or drop it if there is no room or no route."""
        try:
            if peer in self._by_peer:
                self._by_peer[peer].send(data)
            else:
                self._shared.sendmsg([data], self._source, 0, peer)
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
