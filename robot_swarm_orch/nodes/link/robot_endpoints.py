# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's publishers and subscriptions on its link, with the interface of those on DDS.

Topics that other programs on the robot may use stay on its DDS as well: its emergency stops, for
a local panel, and its safety state.
"""

from contextlib import suppress
from functools import partial
from typing import Any, Callable, Deque, Dict, List, Mapping, Optional, Sequence, Tuple

from rclpy.serialization import serialize_message
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.security.message_authentication import signed_ns
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.robot_link import RobotLink
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.nodes.robot.zones import zone_name
from robot_swarm_orch.nodes.topics import Topic
from robot_swarm_orch.site import Site

MARGIN_M = 2.0
"""A robot asks for neighbors this far beyond its radius: they move while their state travels."""

_Parts = Mapping[str, str]


class LinkEndpoints:
    """Makes the endpoints of the topics that cross a link; it is `Endpoints.link`."""

    def __init__(self, link: RobotLink, traffic: Traffic, guard: Optional[Guard]):
        """Use a link; with a `guard`, messages are signed as on DDS."""
        self._link, self._traffic, self._guard = link, traffic, guard

    def outlet(self, topic: Topic, parts: _Parts, on_dds: Callable[[], Any],
               label: int = 0) -> Any:
        """Return a publisher; `on_dds` opens one on DDS, or returns None on a robot without."""
        channel = channels.UPLINK.get(topic.key)
        if channel is None:
            return on_dds()
        sign = None if self._guard is None else self._guard.signer(topic, parts)

        def send(data: bytes) -> None:
            self._traffic.sent += 1
            self._traffic.bytes_sent += len(data)
            self._link.send(channel, Message(data if sign is None else sign(data), 0, label))
            if channel is channels.LOOK_REQUEST:  # its deadline is shorter than a tick
                self._link.flush()
        return LinkOutlet(send, None if topic.is_fleet else on_dds())

    def inbox(self, topic: Topic, parts: _Parts, on_dds: Callable[[], Any]) -> Any:
        """Return a subscription; `on_dds` as in `outlet`."""
        inboxes = [self._inbox(channel, topic, parts) for channel in channels.DOWNLINK
                   if channel.topic == topic.key and channel is not channels.STOPS_IN_FORCE]
        if not inboxes:
            return on_dds()
        if not topic.is_from_others:
            return inboxes[0]
        # A tick reads the robot's own stops after its leases, so no lease can overtake these.
        in_force = () if topic.is_fleet else (
            self._inbox(channels.STOPS_IN_FORCE, topics.ROBOT_STOPS, {}),)
        return StopInbox(inboxes[0], inboxes[1], on_dds(), in_force)

    def _inbox(self, channel: Channel, topic: Topic, parts: _Parts) -> 'LinkInbox':
        guard = self._guard
        verify = None if guard is None or channel.is_verified else guard.verifier(topic, parts)
        if guard is not None and verify is not None and channel.is_history:
            verify = partial(_verified_alone, guard, topic, parts)
        return LinkInbox(self._link.queues[channel], topic.message, verify, self._traffic)

    def zones(self, site: Site, radius_m: float) -> 'LinkZones':
        """Return what exchanges states with the robots within a radius."""
        return LinkZones(self, self._link, site, radius_m + MARGIN_M)


def _verified_alone(guard: Guard, topic: Topic, parts: _Parts, data: bytes) -> Optional[bytes]:
    """Verify history in any order: relays have different parts, and a replay changes nothing."""
    verify = guard.verifier(topic, parts)
    return None if verify is None else verify(data)


class LinkOutlet:
    """A publisher on the link, and perhaps on the robot's own DDS."""

    def __init__(self, send: Callable[[bytes], None], local: Any):
        """Take what sends on the link, and the local publisher or None."""
        self._send, self._local = send, local

    def send(self, msg: Any) -> None:
        """Publish a message, or the bytes of one."""
        self._send(msg if type(msg) is bytes else serialize_message(msg))
        if self._local is not None:
            self._local.send(msg)


class LinkInbox(Inbox):
    """A subscription on the link. It has no `handle`, so no wait set can hold it."""

    __slots__ = ('_queue', '_verify')

    def __init__(self, queue: Deque[Tuple[Message, int]], message: type,
                 verify: Optional[Callable[[bytes], Optional[bytes]]], traffic: Traffic):
        """Read a queue of `RobotLink`; `verify` returns a signed message's content, or None."""
        self._queue, self._verify, self._take = queue, verify, self._take_queued
        self._begin(message, queue.maxlen or 1, traffic)

    def _take_queued(self, message: type, raw: bool) -> Optional[Tuple[Any, Dict[str, int]]]:
        while self._queue:
            (sent, sent_ns, _), received_ns = self._queue.popleft()
            data = sent if self._verify is None else self._verify(sent)
            if data is not None:
                with suppress(RuntimeError, UnicodeDecodeError):  # as the middleware drops it
                    return data if raw else message_of(data, message), {
                        'source_timestamp': sent_ns if self._verify is None else signed_ns(sent),
                        'received_timestamp': received_ns, 'is_from_link': True}
        return None

    @property
    def parts(self) -> Tuple[Inbox, ...]:
        """Return its subscriptions on DDS: none."""
        return ()


class StopInbox:
    """The subscriptions to a topic of emergency stops, on the link and on the robot's DDS."""

    def __init__(self, live: LinkInbox, history: LinkInbox, local: Any,
                 in_force: Sequence[LinkInbox] = ()):
        """Join them; `local` may be None, and `in_force` receives the relays' states."""
        self._local, self.in_force = local, in_force
        self.parts: Tuple[Inbox, ...] = () if local is None else local.parts
        self.live, self.history = (live, *self.parts[-1:]), (history, *self.parts[:-1])

    def __getattr__(self, name: str) -> Any:
        """Show the local subscription to the connection checks."""
        return getattr(self._local, name)


class LinkZones:
    """`ZoneTopics` for a robot whose relay selects its neighbors."""

    def __init__(self, endpoints: LinkEndpoints, link: RobotLink, site: Site, radius_m: float):
        """Receive the robots within a radius."""
        self._endpoints, self._link, self._site, self._radius_m = endpoints, link, site, radius_m
        self._inbox = endpoints.inbox(topics.ROBOT_STATE, {}, lambda: None)
        self._outlets: Dict[int, LinkOutlet] = {}

    def move(self, places: Sequence[Tuple[float, float]], now_s: float) -> None:
        """Ask for the robots around some points."""
        self._link.move(places, self._radius_m)

    def send(self, msg: Any, x_m: float, y_m: float) -> None:
        """Publish the robot's state; its signature names the topic of its zone."""
        zone = self._site.zone_of(x_m, y_m)
        if zone not in self._outlets:
            self._outlets[zone] = self._endpoints.outlet(
                topics.ROBOT_STATE, {'zone': zone_name(zone)}, lambda: None, zone)
        self._outlets[zone].send(msg)

    def received_bytes(self) -> List[bytes]:
        """Return all new robot states, serialized."""
        return self._inbox.all_raw()
