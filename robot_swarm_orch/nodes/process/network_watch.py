# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when a process must start again because its network has changed.

DDS lists the machine's addresses, and resolves its peers' names, once in the life of a process.
Fast DDS also derives its host id from that list, so a new participant would not help. What comes
later, such as the link to a switch that boots slowly, is of use only to a new process.

Most new addresses are irrelevant: a container's bridge, a USB device. Nothing tells them from the
fleet's network except that the fleet works without them. So a process restarts when both hold:

-   The network has something that its DDS does not know.
-   It is cut off: no robot is getting leases, as far as this process can see.

No robot that depends on it is driving then, and each change causes one restart at most.
"""

from contextlib import suppress
from math import inf
import os
from threading import Event, Thread
import time
from typing import Any, FrozenSet, Iterable, List, Tuple, Union

from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.operations.bringup.middleware import peer_names
from robot_swarm_orch.util.network_state import Address, resolvable, usable_addresses

PERIOD_S = 0.5
CUT_OFF_S = 10.0
"""A process is cut off after this long without contact; an election is much shorter [s]."""
SETTLED_S = 2.0
"""
Contact counts once it has lasted this long [s].

With a new address, robots reach a lone server through its relay before the address is noticed. Its
DDS is still blind to other machines.
"""

Network = FrozenSet[Union[Address, str]]
"""The addresses of this machine, and the names of DDS peers that resolve."""


def read_network(resolved: Iterable[object] = ()) -> Network:
    """Return the network as it is now; names in `resolved` are not looked up again."""
    names = peer_names(os.environ)
    known = names.intersection(resolved)
    addresses: FrozenSet[Address] = frozenset()
    with suppress(OSError):  # an interface has just gone, or a sandbox hides them all
        addresses = usable_addresses()
    return addresses | known | resolvable(names - known)


class Contact:
    """Whether a process is cut off from a working fleet. It begins that way."""

    def __init__(self) -> None:
        """Start without any contact."""
        self._first_s = self._last_s = -inf

    def note(self, now_s: float) -> None:
        """Take in a sign that the fleet works with this process."""
        if now_s - self._last_s >= CUT_OFF_S:
            self._first_s = now_s
        self._last_s = now_s

    def is_cut_off(self, now_s: float) -> bool:
        """Return whether contact is lost, or too recent to count."""
        return now_s - self._last_s >= CUT_OFF_S or now_s - self._first_s < SETTLED_S


class NetworkWatch:
    """Watches the network for a node. A thread reads it, so that no tick waits for the kernel."""

    def __init__(self, host: Any, node: Any, known: Network):
        """Subscribe on `node` of a `Host`; known: the network that its DDS has seen."""
        self._host, self._known, self._current = host, known, known
        # SROS2 hides leases from the role `device`. The status shows that a leader is in reach.
        self._topic = topics.FLEET_STATUS if host.role == 'device' else topics.LEASE
        self._inbox = Endpoints(host, host.site_id, Traffic()).tap(node, self._topic)
        self._contact, self._due_s = Contact(), -inf
        self._closing = Event()
        self.troubles: List[Tuple[int, str]] = []
        Thread(target=self._read, name='network', daemon=True).start()

    def _read(self) -> None:
        while not self._closing.wait(PERIOD_S):
            self._current = read_network(self._current)

    def why_restart(self) -> str:
        """Return why the process should restart now, '' if it should not."""
        now_s = time.monotonic()
        if now_s < self._due_s:
            return ''
        self._due_s, self.troubles = now_s + PERIOD_S, []
        if self._sees_robots() or self._host.has_contact():
            self._contact.note(now_s)
        unknown = self._current - self._known
        if not unknown or not self._contact.is_cut_off(now_s):
            return ''
        reason = (f'{", ".join(sorted(map(str, unknown)))} came up after DDS had started, and '
                  'this node has no contact with a working fleet')
        if obstacle := self._host.why_not_restart():
            self.troubles = [(1, f'{reason}. It does not restart by itself while {obstacle}; see '
                              'docs/how_to/middleware.md, "Late links and new addresses"')]
            return ''
        return reason

    def _sees_robots(self) -> bool:
        """Return whether a leader has named any robot since the last look."""
        messages = (self._host.wire.hear(fields_of, data, self._topic.message)
                    for data in self._inbox.all_raw())
        return any(message is not None and len(message.robots) for message in messages)

    def close(self) -> None:
        """End the thread."""
        self._closing.set()
