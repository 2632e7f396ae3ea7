# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Message authentication in virtual time, with the product's keys, roles, signer and verifier.

What is signed is the text form of a message, since its ROS serialization does not exist here.
"""

from dataclasses import dataclass, replace
from hashlib import blake2b
from itertools import count
from math import inf
from typing import Any, Dict, Iterable, Iterator, Optional, Set, Tuple

from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret, SECRET_SIZE
from robot_swarm_orch.network.security.message_authentication import Refused, Signer, Verifier
from robot_swarm_orch.network.security.roster import lock, Member, Roster
from robot_swarm_orch.network.security.topic_rules import TOPIC_RULES
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.stop_topics import KINDS as STOP_KINDS, unix_ns

_ENDPOINTS = {'client': 'client', 'doors': 'device', 'operator': 'operator', 'peers': 'robot'}
_TOPICS = {
    'leases': 'lease', 'grants': 'authority', 'commands': 'command', 'status': 'task_status',
    'call': 'call_for_bids', 'view': 'status', 'site': 'site', 'hear_report': 'robot_report',
    'hear_bid': 'bid', 'hear_ack': 'command_ack', 'news': 'floor_news', 'peer': 'robot_state',
    'words': 'robot_state', None: 'device_request', 'hear_device': 'device_state',
    'submit': 'order', 'track_vehicles': 'tracked_vehicles'}
_STOP_TOPICS = {'operator': 'emergency_stop', 'robot': 'robot_stops', 'coordinator': 'fleet_stops'}
LATE = ('.replayed', '.before', '.old')  # the reasons to reject an authentic message
_FAULT_RATIO = 0.01  # of messages that also arrive corrupted, and later once more


@dataclass
class _Signed:
    sender: str
    topic: str
    data: bytes
    item: Any
    is_reliable: bool
    is_corrupt: bool = False
    accepted_by: Optional[Verifier] = None


def _bytes_of(name: str) -> bytes:
    return blake2b(name.encode(), digest_size=SECRET_SIZE).digest()


class Authentication(Checker):
    """
    The keys and sessions of a fleet; `receivers` are those that have accepted a message.

    Finds a message that is accepted although corrupt or repeated, or rejected although authentic.
    """

    def __init__(self, robots: Iterable[str], coordinators: Iterable[str]):
        """Issue a key to each process."""
        self._roles = {**_ENDPOINTS, **dict.fromkeys(robots, 'robot'),
                       **dict.fromkeys(coordinators, 'coordinator')}
        secrets = {name: Secret(name, _bytes_of(name)) for name in self._roles}
        members = tuple(Member(name, role, secrets[name].public)
                        for name, role in self._roles.items())
        common = lock(1, 0.0, _bytes_of('common key'), Secret('', _bytes_of('')), members)
        roster = Roster('simulated', 'fleet', 1, members, (common,))
        self.rings = {name: Keyring([secret], roster) for name, secret in secrets.items()}
        self._signers: Dict[str, Dict[Tuple[str, str], Signer]] = {}
        self._verifiers: Dict[str, Dict[str, Verifier]] = {}
        self._started_ns: Dict[str, int] = {}
        self._sessions = count()
        self.receivers: Set[str] = set()
        for name in self._roles:
            self.start(name, 0.0)

    def start(self, name: str, now_s: float) -> None:
        """Start a process: it signs in new sessions, and remembers no message."""
        self._signers[name], self._verifiers[name] = {}, {}
        self._started_ns[name] = unix_ns(now_s)

    def sign(self, now_s: float, sender: str, to: str, item: Any, is_reliable: bool) -> _Signed:
        """Sign a Raft message, or a pair of kind and message."""
        topic = ('raft' if type(item) is not tuple else _STOP_TOPICS[self._roles[sender]]
                 if item[0] in ('stops', *STOP_KINDS) else _TOPICS[item[0]])
        signers = self._signers[sender]
        if (topic, to) not in signers:
            signers[topic, to] = Signer(self.rings[sender], topic, TOPIC_RULES[topic], to,
                                        next(self._sessions))
        data = signers[topic, to].seal(repr(item).encode(), unix_ns(now_s))
        return _Signed(sender, topic, data, item, is_reliable)

    def accepts(self, now_s: float, to: str, message: _Signed) -> bool:
        """Return whether a receiver accepts a message."""
        topic, verifiers = message.topic, self._verifiers[to]
        if topic not in verifiers:
            verifiers[topic] = Verifier(self.rings[to], topic, TOPIC_RULES[topic], topic,
                                        self._started_ns[to])
        try:
            verifiers[topic].open(message.data, unix_ns(now_s))
        except Refused as error:
            if not (message.is_corrupt or str(error).partition(':')[0].endswith(LATE)):
                self.report(now_s, f'{to} rejects an authentic message: {error}', (to, topic))
            return False
        if message.is_corrupt or message.accepted_by is verifiers[topic]:
            self.report(now_s, f'{to} accepts a {"corrupt" if message.is_corrupt else "repeated"} '
                        f'message from {message.sender} on {topic}', (to, topic))
        message.accepted_by = verifiers[topic]
        self.receivers.add(to)
        return True


class SignedNetwork(Network):
    """Delivers only what its receiver accepts. Reliable messages keep their order, as in DDS."""

    def __init__(self, authentication: Authentication, seed: int, options: NetworkOptions):
        """Start with nothing on the way."""
        super().__init__(seed, options)
        self._authentication = authentication
        self._last_due_s: Dict[Tuple[str, str, str], float] = {}

    def send(self, now_s: float, sender: str, to: str, item: Any, reliable: bool = False) -> None:
        """Sign and send a message."""
        if to in self.unplugged:
            return
        message, rng = self._authentication.sign(now_s, sender, to, item, reliable), self._rng
        super().send(now_s, sender, to, message, reliable)
        if rng.random() < _FAULT_RATIO and self.is_open(sender, to):
            data = bytearray(message.data)
            data[rng.randrange(len(data))] ^= 1 << rng.randrange(8)
            super()._push(now_s, to, replace(message, data=bytes(data), is_corrupt=True))
            super()._push(now_s + rng.uniform(1.0, 5.0), to, message)

    def _push(self, due_s: float, to: str, item: _Signed) -> None:
        if item.is_reliable:
            key = item.sender, to, item.topic
            due_s = self._last_due_s[key] = max(due_s, self._last_due_s.get(key, -inf))
        super()._push(due_s, to, item)

    def deliver(self, now_s: float) -> Iterator[Tuple[str, Any]]:
        """Yield (receiver, item) for what arrives by now and is accepted."""
        for to, message in super().deliver(now_s):
            if self._authentication.accepts(now_s, to, message):
                yield to, message.item
