# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The socket and the thread of the roster transfer, for robots and for the key authority."""

from contextlib import suppress
from itertools import cycle
import socket
from threading import Event, Thread
import time
from typing import Sequence

from robot_swarm_orch.network.link.roster_transfer import RosterClient
from robot_swarm_orch.network.link.settings import split_address
from robot_swarm_orch.network.security.newest_roster import NewestRoster

PERIOD_S = 2.0
"""A robot compares its roster with that of one relay this often [s]."""

_ANSWER_S, _ATTEMPTS = 0.4, 5
_DATAGRAM_MAX = 2048


def exchange(relay: str, newest: NewestRoster) -> RosterClient:
    """Exchange rosters with a relay until that is done or makes no progress; raises OSError."""
    client = RosterClient(newest)
    family, kind, _, _, address = min(  # IPv4 first, as relays listen
        socket.getaddrinfo(*split_address(relay), type=socket.SOCK_DGRAM))
    with socket.socket(family, kind) as connection:
        connection.connect(address)
        failures = 0
        while not client.is_done and failures < _ATTEMPTS:
            connection.send(client.request())
            failures = 0 if _advances(client, connection) else failures + 1
    return client


def _advances(client: RosterClient, connection: socket.socket) -> bool:
    """Wait for an answer that advances the exchange; late copies of earlier ones do not."""
    end_s = time.monotonic() + _ANSWER_S
    while (left_s := end_s - time.monotonic()) > 0.0:
        connection.settimeout(left_s)
        with suppress(socket.timeout):
            if client.receive(connection.recv(_DATAGRAM_MAX)):
                return True
    return False


class RosterCourier:
    """A thread that exchanges a robot's roster with each of its relays in turn."""

    def __init__(self, relays: Sequence[str], newest: NewestRoster):
        """Start the thread."""
        self._relays, self._newest, self._ending = relays, newest, Event()
        Thread(target=self._run, name='roster', daemon=True).start()

    def _run(self) -> None:
        for relay in cycle(self._relays):
            with suppress(OSError):  # the link reports a relay that cannot be reached
                exchange(relay, self._newest)
            if self._ending.wait(PERIOD_S):
                return

    def close(self) -> None:
        """Let the thread end. Nothing waits for it, since it may be waiting for DNS."""
        self._ending.set()
