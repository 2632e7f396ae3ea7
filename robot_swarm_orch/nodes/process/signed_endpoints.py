# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Publishers, subscriptions and services with message authentication.

`Endpoints` makes these in place of its plain ones for topics in `seal_rules.RULES`, so nobody else
knows of keys. What is refused was never heard: it is counted as `refused.<Message>.<reason>`, and
the first of a kind is said in the log. A process that only shows what it hears, as it has no role
among a topic's listeners, reads on as without keys.
"""

from array import array
import base64
import binascii
from contextlib import suppress
from copy import deepcopy
from functools import partial
import os
import secrets
import time
from types import MappingProxyType
from typing import Any, Callable, Mapping, Optional, Sequence, Tuple

from rcl_interfaces.msg import SetParametersResult
from rclpy.node import Node
from rclpy.qos import QoSProfile
from rclpy.serialization import serialize_message
from robot_swarm_orch.network.security.key_files import KeyFiles, KEYS, user_name
from robot_swarm_orch.network.security.message_authentication import (
    Rule, signed_ns, SignedEarlier, Signer, Verifier)
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.messages.operation_wire import SEALED
from robot_swarm_orch.nodes.messages.wire import canonical_bytes, Wire
from robot_swarm_orch.nodes.process.authentication_rules import RULES
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Outlet, Traffic
from robot_swarm_orch.nodes.process.services import Caller, CallInbox
from robot_swarm_orch.nodes.topics import Topic

DEPTH = 512
"""Queues are so deep at least: a thousand false words a second must not push out a true one."""

ANSWERS_S = 1.0
"""Who calls without keys is told so, but only one in this time [s]."""

ROLES = MappingProxyType({'coordinator': 'coordinator', 'device': 'device', 'sim': 'device',
                          'perception': 'device', 'gateway': 'operator', 'relay': 'coordinator'})
"""Which role kinds of node have that are no robots'."""

NO_KEYS = ('this fleet accepts only signed calls: set SWARM_KEYS or the parameter `fleet_keys` to '
           'your key (docs/how_to/authentication.md)')

_WITHOUT_STATE = ('relay', 'action')  # they read the roster that the coordinator has stored
_CHANGING = ('ChangeState', 'SetParameters', 'SetParametersAtomically')

_Parts = Mapping[str, str]


class Guard:
    """Makes the endpoints of a process that has keys, and looks after these."""

    def __init__(self, files: KeyFiles, wire: Wire,
                 unix_ns: Callable[[], int] = lambda: time.time_ns(),
                 monotonic_ns: Callable[[], int] = time.monotonic_ns):
        """Seal with the keys in some files; what is refused is counted where `wire` counts."""
        self.files, self._wire, self._unix_ns = files, wire, unix_ns
        self._monotonic_ns = monotonic_ns

    def _rule(self, topic: Topic, is_heard: bool) -> Optional[Rule]:
        """Return the rule of a topic if this process has to keep to it, else None."""
        rule = RULES.get(topic.key)
        if rule is None or self.files.ring.roles & (rule.listeners if is_heard else rule.senders):
            return rule
        return None

    def _sealer(self, topic: Topic, parts: _Parts) -> Signer:
        own = _own_parts(topic, parts)
        return Signer(self.files.ring, _channel(topic, parts), RULES[topic.key],
                      own.get('robot') or own.get('coordinator') or '', secrets.randbits(32))

    def _open(self, topic: Topic, parts: _Parts) -> Callable[[bytes], Optional[bytes]]:
        """Return what makes a word of sealed bytes, or None of those that do not count."""
        kind = topic.type_name.rsplit('/', 1)[1]
        opener = Verifier(self.files.ring, _channel(topic, parts), RULES[topic.key], kind,
                          self._unix_ns())
        hear, unix_ns, monotonic_ns = self._wire.hear, self._unix_ns, self._monotonic_ns
        subscribed_ns = monotonic_ns()

        def read(data: bytes) -> bytes:
            # In this order, a delay between the two clocks lets no earlier message in.
            elapsed_ns = monotonic_ns() - subscribed_ns
            return opener.open(data, unix_ns(), elapsed_ns)

        def read_latched(data: bytes) -> Optional[bytes]:
            with suppress(SignedEarlier):  # no fault: every new subscriber gets such a message
                return read(data)
            return None
        chosen = read_latched if topic.qos.latched else read
        return lambda data: hear(chosen, data)

    def signer(self, topic: Topic, parts: _Parts) -> Optional[Callable[[bytes], bytes]]:
        """Return what signs messages of a topic in a session of its own, None if none are."""
        if self._rule(topic, False) is None:
            return None
        seal = self._sealer(topic, parts).seal
        return lambda data: seal(data, self._unix_ns())

    def verifier(self, topic: Topic,
                 parts: _Parts) -> Optional[Callable[[bytes], Optional[bytes]]]:
        """Return what checks messages of a topic as a subscription does, None if none are."""
        return None if self._rule(topic, True) is None else self._open(topic, parts)

    def outlet(self, topic: Topic, parts: _Parts) -> Callable[..., Outlet]:
        """Return what opens a publisher of a topic."""
        if self._rule(topic, False) is None:
            return Outlet
        return partial(SignedOutlet, self._sealer(topic, parts))

    def inbox(self, topic: Topic, parts: _Parts) -> Callable[..., Inbox]:
        """Return what opens a subscription of a topic; each one remembers what it has heard."""
        if self._rule(topic, True) is None:
            return Inbox
        return lambda *given: SignedInbox(self._open(topic, parts), *given)

    def caller(self, topic: Topic) -> Callable[..., Caller]:
        """Return what opens a client of a service."""
        if self._rule(topic, False) is None:
            return Caller
        return partial(SignedCaller, self._sealer(topic, {}))

    def desk(self, topic: Topic) -> Callable[..., CallInbox]:
        """Return what opens a service."""
        if self._rule(topic, True) is None:
            return CallInbox
        return partial(SignedServer, self._open(topic, {}))


def _channel(topic: Topic, parts: _Parts) -> str:
    """Return what both ends call a topic, whatever it is remapped to."""
    return '/'.join((topic.key, *_own_parts(topic, parts).values()))


def _own_parts(topic: Topic, parts: _Parts) -> dict:
    """Return those parts of names that tell a topic from others of its kind."""
    return {name: part for name, part in parts.items() if f'{{{name}}}' in topic.template
            or name == 'robot' and not topic.is_fleet}


class SignedOutlet(Outlet):
    """A publisher that seals what it says."""

    __slots__ = ('_sealer',)

    def __init__(self, sealer: Signer, *given: Any):
        """Open it as an Outlet."""
        super().__init__(*given)
        self._sealer = sealer

    def send(self, msg: Any) -> None:
        """Publish a message, or the bytes of one."""
        data = msg if type(msg) is bytes else serialize_message(msg)
        super().send(self._sealer.seal(data, time.time_ns()))


class SignedInbox(Inbox):
    """A subscription that hears only what is sealed as it should be."""

    __slots__ = ('_open', '_take_raw')

    def __init__(self, open_: Callable[[bytes], Optional[bytes]], node: Node, message: type,
                 name: str, qos: QoSProfile, traffic: Traffic):
        """Open it as an Inbox, with a deeper queue."""
        super().__init__(node, message, name, QoSProfile(
            history=qos.history, depth=max(DEPTH, qos.depth), reliability=qos.reliability,
            durability=qos.durability), traffic)
        self._open, self._take_raw = open_, self.handle.take
        self._take = self._take_sealed

    def verified(self, data: bytes) -> Optional[bytes]:
        """Return a message that came by another path, None if this subscription rejects it."""
        return self._open(data)

    def _take_sealed(self, message: type, raw: bool) -> Optional[Tuple[Any, dict]]:
        """Take the next word that counts, as rcl takes any."""
        for _ in range(self._limit):
            taken = self._take_raw(message, True)
            if taken is None:
                return None
            data = self._open(taken[0])
            if data is None:
                continue
            # The middleware's time is not signed, and a replay would have a fresh one.
            info = {**taken[1], 'source_timestamp': signed_ns(taken[0])}
            if raw:
                return data, info
            with suppress(RuntimeError):
                return message_of(data, message), info
        return None

    def discard(self) -> int:
        """Throw all new messages away, unread, and return how many there were."""
        self._take = self._take_raw
        count = super().discard()
        self._take = self._take_sealed
        return count


def _with_proof(request: Any, proof: bytes) -> Any:
    """
    Return a copy of a request, with a proof where an earlier release has a field for it.

    Services have no room behind their requests, and fields cannot be added to them.
    """
    request = deepcopy(request)
    if hasattr(request, 'order'):
        request.order.signature = array('B', proof)
    else:
        request.operator_id += SEALED + base64.b64encode(proof).decode()
    return request


def _without_proof(request: Any) -> bytes:
    """Take the proof out of a request, and return it; b'' if it has none."""
    if hasattr(request, 'order'):
        proof, request.order.signature = bytes(request.order.signature), array('B')
        return proof
    request.operator_id, _, written = request.operator_id.partition(SEALED)
    try:
        return base64.b64decode(written, validate=True)
    except binascii.Error:
        return b''


def _filled(request: Any) -> bytes:
    """Return what is sealed of a request: both ends make it anew, and CDR leaves gaps open."""
    data = canonical_bytes(request)
    return data + bytes(-len(data) % 4)


class SignedCaller(Caller):
    """A client whose calls are sealed."""

    __slots__ = ('_sealer',)

    def __init__(self, sealer: Signer, *given: Any):
        """Open it as a Caller."""
        super().__init__(*given)
        self._sealer = sealer

    def call(self, request: Any) -> int:
        """Send a request to all who serve it; return the number that its answers have."""
        data = _filled(request)
        proof = self._sealer.seal(data, time.time_ns())[len(data):]
        return super().call(_with_proof(request, proof))


class SignedServer(CallInbox):
    """A service that takes sealed calls only."""

    __slots__ = ('_open', '_told_s')

    def __init__(self, open_: Callable[[bytes], Optional[bytes]], *given: Any):
        """Open it as a CallInbox."""
        super().__init__(*given)
        self._open, self._told_s = open_, 0.0

    def requests(self, *most: float) -> list:
        """Return (ticket, request) of all new calls that count, oldest first."""
        return [call for call in super().requests(*most) if self._counts(*call)]

    def _counts(self, ticket: object, request: Any) -> bool:
        proof = _without_proof(request)
        if self._open(_filled(request) + proof) is not None:
            return True
        now_s = time.monotonic()
        if not proof and now_s - self._told_s > ANSWERS_S:
            self._told_s = now_s
            self.reject(ticket, NO_KEYS)
        return False


def guarded(node: Node, place: str, wire: Wire, kind: str, names: Sequence[str]) -> Guard:
    """
    Return the guard of a node, which takes no word from then on that is not signed.

    place, names: as `KeyFiles` has them; kind: of node, a key's name where there are no names.
    Calls by which anybody may change a node of ROS have no seal, so none of them counts.
    """
    guard = Guard(KeyFiles(place, wire.site_id, names, kind, ROLES.get(kind, 'robot'),
                           stores_roster=kind not in _WITHOUT_STATE), wire)
    for service in node.services:
        if service.srv_type.__name__ in _CHANGING:
            service.callback = _refuse
    return guard


def guard_of_user(wire: Wire) -> Optional[Guard]:
    """Return the guard of a program that a person runs, None without `SWARM_KEYS`; ConfigError."""
    place = os.environ.get(KEYS, '')
    return Guard(KeyFiles(place, wire.site_id, usual=user_name()), wire) if place else None


def _refuse(request: Any, response: Any) -> Any:
    """Answer a call that would change the node."""
    refusal = SetParametersResult(successful=False, reason='this node accepts only signed '
                                  'messages: change its parameter file and restart it')
    if hasattr(response, 'results'):
        response.results = [refusal] * len(request.parameters)
    elif hasattr(response, 'result'):
        response.result = refusal
    return response
