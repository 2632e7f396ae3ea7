# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The factory of a process's endpoints: publishers, subscriptions and services by the topic table.

They stay cheap with 100 robots in a few processes, since no executor serves them
(`polled_endpoints.py`, `services.py`). They stand on the host node, where `ros2 node info` shows
them, and those of robots that share a process on a plain node in each robot's namespace
(`quiet_node.py`).
"""

from functools import partial
from typing import (
    Any, Callable, Dict, List, Mapping, Optional, Protocol, Sequence, Tuple, TYPE_CHECKING)

from rclpy.node import Node
from rclpy.qos import QoSProfile, ReliabilityPolicy
from robot_swarm_orch.nodes.process.latched_inbox import heard_from_all
from robot_swarm_orch.nodes.process.polled_endpoints import (  # noqa: F401 - SAMPLE_MASK, released
    Inbox, Outlet, SAMPLE_MASK, Traffic)
from robot_swarm_orch.nodes.process.qos import overridden_qos, profile
from robot_swarm_orch.nodes.process.quiet_node import (  # noqa: F401 - released
    quiet_node, remappings)
from robot_swarm_orch.nodes.process.rclpy_internals import parameter_overrides
from robot_swarm_orch.nodes.process.services import Caller, CallInbox
from robot_swarm_orch.nodes.topics import Topic
from robot_swarm_orch.site import Site

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.process.signed_endpoints import Guard

Desk = CallInbox  # released under this name


class Endpoint(Protocol):
    """A publisher, subscription, service or client."""

    def close(self, node: Node) -> None:
        """Destroy it."""


class Framing(Protocol):
    """The interface of `frames.Frames`, which opens its own topics through `Endpoints`."""

    def wrap(self, end: Endpoint, node: Node, topic: Topic, parts: Mapping[str, str]) -> Endpoint:
        """Return an endpoint that uses frames too, or `end` itself if its topic has none."""

    def exclude(self, topic: Topic) -> None:
        """Open endpoints of a topic without frames from now on."""

    def receive(self) -> None:
        """Hand the messages of all new frames to their subscriptions."""

    def discard(self) -> None:
        """Throw all new frames away, unread."""

    def flush(self) -> None:
        """Publish what was sent since the last call."""


class Zones(Protocol):
    """Exchanges states with the robots nearby, on DDS or over a link."""

    def send(self, msg: Any, x_m: float, y_m: float) -> None:
        """Publish the state of a robot at a position [m; map frame]."""

    def move(self, places: Sequence[Tuple[float, float]], now_s: float) -> None:
        """Subscribe to the states of the robots around some positions."""

    def received_bytes(self) -> List[bytes]:
        """Return the states that have arrived since the last call."""


class Link(Protocol):
    """The interface of `link.robot_endpoints.LinkEndpoints`."""

    def outlet(self, topic: Topic, parts: Mapping[str, str], on_dds: Callable[[], Any]) -> Any:
        """Return a publisher; `on_dds` opens one on DDS."""

    def inbox(self, topic: Topic, parts: Mapping[str, str], on_dds: Callable[[], Any]) -> Any:
        """Return a subscription; `on_dds` opens one on DDS."""

    def zones(self, site: Site, radius_m: float) -> Zones:
        """Return what exchanges states with the robots within a radius."""


class Endpoints:
    """
    Makes a process's endpoints by their row in the topic table, with the host's overrides.

    Keeps what it made, so that `close` can end all of it. With a `guard`, messages are signed.
    """

    def __init__(self, host: Node, site: str, traffic: Traffic, guard: Optional['Guard'] = None):
        """Make endpoints for a site; the host node carries the QoS parameters."""
        self.traffic = traffic
        self.guard = guard
        self.frames: Optional[Framing] = None  # in a simulated fleet that uses them
        self.link: Optional[Link] = None  # on a robot that uses relays
        self._host = host
        self._site = site
        self._profiles: Dict[Tuple[str, str, str], QoSProfile] = {}
        # Topics that parameters call by their full names, as `qos_overrides./r001/odom.`.
        self._given = {f'{name.rsplit(".", 2)[0]}.' for name in parameter_overrides(host)
                       if name.startswith('qos_overrides./')}
        self._made: List[Tuple[Node, Endpoint]] = []
        self._services: List[CallInbox] = []

    def _make(self, kind: Callable, direction: str, node: Node, topic: Topic,
              message: Optional[type], parts: Mapping[str, str]) -> Any:
        """Open an endpoint of a kind, with the QoS of its topic in that direction."""
        own = '' if topic.template.startswith('/') else node.resolve_topic_name(topic.template)
        if f'qos_overrides.{own}.' not in self._given:
            own = ''
        known = self._profiles.get((topic.key, direction, own))
        if known is None:
            known = overridden_qos(self._host, topic, direction, self._site, own)
            self._profiles[topic.key, direction, own] = known
        made = kind(node, message or topic.message, topic.name(site=self._site, **parts), known,
                    self.traffic)
        if self.frames is not None:
            made = self.frames.wrap(made, node, topic, parts)
        self._made.append((node, made))
        return made

    def outlet(self, node: Node, topic: Topic, message: Optional[type] = None,
               **parts: str) -> Outlet:
        """Return a publisher; `message` replaces the table's type, `parts` name robot or zone."""
        kind: Callable = Outlet if self.guard is None else self.guard.outlet(topic, parts)
        on_dds = partial(self._make, kind, 'publisher', node, topic, message, parts)
        return on_dds() if self.link is None else self.link.outlet(topic, parts, on_dds)

    def inbox(self, node: Node, topic: Topic, message: Optional[type] = None,
              **parts: str) -> Inbox:
        """Return a polled subscription; of a latched topic of others, one that hears all."""
        kind: Callable = Inbox if self.guard is None else self.guard.inbox(topic, parts)
        if topic.is_from_others and topic.qos.latched:
            kind = partial(heard_from_all, kind)
        on_dds = partial(self._make, kind, 'subscription', node, topic, message, parts)
        return on_dds() if self.link is None else self.link.inbox(topic, parts, on_dds)

    def tap(self, node: Node, topic: Topic, **parts: str) -> Inbox:
        """
        Return a polled subscription of an observer, for which no publisher waits.

        It is best effort unless the topic is latched. It checks no signatures, and ignores frames
        and QoS parameters.
        """
        qos = profile(topic, 'subscription')
        if not (topic.heard or topic.qos).latched:
            qos = QoSProfile(depth=max(qos.depth, 64), reliability=ReliabilityPolicy.BEST_EFFORT)
        name = topic.name(site=self._site, **parts)
        return self._open(Inbox, node, topic, qos,
                          name if name.startswith('/') else f'/{parts["robot"]}/{name}')

    def desk(self, node: Node, topic: Topic) -> CallInbox:
        """Return a polled service."""
        kind: Callable = CallInbox if self.guard is None else self.guard.desk(topic)
        service = self._open(kind, node, topic, profile(topic), topic.name(site=self._site))
        self._services.append(service)
        return service

    def answer_overdue(self) -> None:
        """Reject the requests that any service has left unanswered for too long."""
        for service in self._services:
            service.answer_overdue()

    def caller(self, node: Node, topic: Topic) -> Caller:
        """Return a client of a service, polled."""
        kind: Callable = Caller if self.guard is None else self.guard.caller(topic)
        return self._open(kind, node, topic, profile(topic), topic.name(site=self._site))

    def _open(self, kind: Callable, node: Node, topic: Topic, qos: QoSProfile, name: str) -> Any:
        made = kind(node, topic.message, name, qos, self.traffic)
        self._made.append((node, made))
        return made

    def drop(self, made: Endpoint) -> None:
        """Close one endpoint."""
        for index, (node, known) in enumerate(self._made):
            if known is made:
                del self._made[index]
                self._services = [one for one in self._services if one is not made]
                made.close(node)
                return

    def close(self) -> None:
        """Close all endpoints."""
        self._services.clear()
        while self._made:
            node, made = self._made.pop()
            made.close(node)
