# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The topics of the wired network in virtual time: no delay and no loss, but paths can be cut."""

from collections import defaultdict, deque
from functools import partial
from types import SimpleNamespace
from typing import Any, Callable, Deque, Dict, List, NamedTuple, Optional, Sequence, Tuple

from rclpy.serialization import serialize_message
from robot_swarm_orch.network.link.channels import Message
from robot_swarm_orch.nodes.link.robot_endpoints import LinkInbox
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.nodes.topics import Topic
from robot_swarm_orch.sim.stop_topics import unix_ns

Name = Tuple[str, ...]  # the key of a topic, and its robot or zone
_Queue = Deque[Tuple[Message, int]]


class Sample(NamedTuple):
    """A published message. `stops` tells the checkers the reasons of the stops in it."""

    sender: str
    name: Name
    message: Message
    stops: Sequence[str]


class Domain:
    """Carries samples to subscriptions. `on_sample` sees each one when it is published."""

    def __init__(self, is_open: Callable[[str, str], bool]):
        """Take what says whether a sender reaches a receiver."""
        self.now_s = 0.0
        self.on_sample: Callable[[Sample], None] = lambda sample: None
        self._is_open = is_open
        self._readers: Dict[Name, List[Tuple[str, _Queue]]] = defaultdict(list)
        self._kept: Dict[Tuple[str, Name], Deque[Sample]] = {}
        self._unsent: List[Tuple[Sample, str, _Queue]] = []  # latched, and behind a cut
        self._stops: Dict[str, List[Tuple[Sample, _Queue]]] = defaultdict(list)

    def unix_ns(self) -> int:
        """Return the Unix time of all hosts."""
        return unix_ns(self.now_s)

    def advance(self, now_s: float) -> None:
        """Set the time, and retransmit what latched publishers still have."""
        self.now_s, unsent, self._unsent = now_s, self._unsent, []
        for sample, receiver, queue in unsent:
            if sample in self._kept.get((sample.sender, sample.name), ()):
                self._carry(sample, receiver, queue)

    def subscribe(self, receiver: str, name: Name, depth: int, is_latched: bool) -> _Queue:
        """Return the queue of a new subscription."""
        queue: _Queue = deque(maxlen=depth)
        self._readers[name].append((receiver, queue))
        if is_latched:
            self._unsent += [(sample, receiver, queue) for (_, kept), samples in self._kept.items()
                             if kept == name for sample in samples]
        return queue

    def publish(self, sample: Sample, depth: int) -> None:
        """Publish a sample, of which its publisher keeps the last `depth`."""
        self.advance(self.now_s)
        if depth:
            self._kept.setdefault((sample.sender, sample.name), deque(maxlen=depth)).append(sample)
        for receiver, queue in self._readers[sample.name]:
            self._carry(sample, receiver, queue)
        self.on_sample(sample)

    def _carry(self, sample: Sample, receiver: str, queue: _Queue) -> None:
        if sample.sender != receiver and not self._is_open(sample.sender, receiver):
            self._unsent.append((sample, receiver, queue))
            return
        queue.append((sample.message, self.unix_ns()))
        if sample.stops:
            self._stops[receiver].append((sample, queue))

    def new_stops(self, receiver: str) -> List[str]:
        """Return the reasons of the stops that a process can read since the last call."""
        return [reason for sample, queue in self._stops.pop(receiver, ())
                if any(message is sample.message for message, _ in queue)
                for reason in sample.stops]

    def end(self, process: str) -> None:
        """Close the publishers and subscriptions of a process."""
        for readers in self._readers.values():
            readers[:] = [one for one in readers if one[0] != process]
        self._kept = {key: samples for key, samples in self._kept.items() if key[0] != process}
        self._unsent = [one for one in self._unsent if one[1] != process]
        self._stops.pop(process, None)


class VirtualEndpoints:
    """The `Endpoints` of one process on a `Domain`."""

    frames = None

    def __init__(self, domain: Domain, process: str, guard: Optional[Guard] = None):
        """Sign and verify with `guard`, if there is one."""
        self.guard, self._domain, self._process = guard, domain, process
        self._signers: Dict[Name, Optional[Callable[[bytes], bytes]]] = {}

    def publish(self, topic: Topic, msg: Any, stops: Sequence[str] = (), stays: bool = True,
                /, **parts: str) -> None:
        """Publish a message, or its bytes; a latched topic keeps it if its publisher `stays`."""
        name = topic.key, *parts.values()
        if name not in self._signers:
            self._signers[name] = None if self.guard is None else self.guard.signer(topic, parts)
        sign, data = self._signers[name], msg if type(msg) is bytes else serialize_message(msg)
        message = Message(data if sign is None else sign(data), self._domain.unix_ns())
        self._domain.publish(Sample(self._process, name, message, stops),
                             topic.qos.depth * (topic.qos.latched and stays))

    def outlet(self, node: None, topic: Topic, **parts: str) -> SimpleNamespace:
        """Return a publisher."""
        return SimpleNamespace(send=partial(self.publish, topic, **parts))

    def inbox(self, node: None, topic: Topic, message: None = None, **parts: str) -> Any:
        """Return a subscription; of a topic of operators, one with history and one without."""
        qos, guard = topic.heard or topic.qos, self.guard

        def subscription(is_latched: bool) -> LinkInbox:
            queue = self._domain.subscribe(self._process, (topic.key, *parts.values()), qos.depth,
                                           is_latched)
            return LinkInbox(queue, topic.message,
                             None if guard is None else guard.verifier(topic, parts), Traffic())
        if topic.is_from_others:
            return SimpleNamespace(parts=(subscription(True), subscription(False)))
        return subscription(qos.latched)

    def drop(self, endpoint: object) -> None:
        """Do nothing: an unused queue is bounded, and ends with its process."""
