# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The DDS endpoints that a relay keeps for one robot. Their messages pass through unchanged."""

from contextlib import suppress
from typing import Dict, Iterable, Iterator, List, Tuple

from rclpy.node import Node
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.link import channels
from robot_swarm_orch.link.channels import Channel, Message
from robot_swarm_orch.link.selection import StopHistory
from robot_swarm_orch.link.server import Session
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Outlet

# DDS has matched new endpoints on both sides within this time [s].
_MATCHING_S = 1.0
_STOP = topics.ROBOT_STOP.message


def send_to(sessions: Iterable[Session], channel: Channel, message: Message) -> None:
    """Queue a message for some sessions."""
    encoded = message.encode()
    for session in sessions:
        session.connection.send(channel, encoded)


def stop_messages(inbox: Inbox) -> Iterator[Tuple[bool, Message]]:
    """Yield the new messages of a stop topic, and whether each is live (`received_stops`)."""
    for part in reversed(inbox.parts):
        for data, sent_ns in part.all_stamped():
            yield part is inbox.parts[-1], Message(data, sent_ns)


class RobotProxy:
    """Stands for a robot on DDS. It outlives sessions, so an outage causes little discovery."""

    def __init__(self, node: Node, endpoints: Endpoints, robot: str, now_s: float):
        """Subscribe with `endpoints`, which must neither sign nor verify."""
        self.sessions: List[Session] = []  # several after a restart, or of two robots with one id
        self._node, self._endpoints, self._robot, self._opened_s = node, endpoints, robot, now_s
        self._stops_in = endpoints.inbox(node, topics.ROBOT_STOP.of_a_robot, robot=robot)
        self._inboxes = {
            channel: endpoints.inbox(node, topics.BY_KEY[channel.topic], robot=robot)
            for channel in (channels.AUTHORITY, channels.COMMAND, channels.LOOK_ANSWER,
                            channels.VIEW_REQUEST)}
        self._urgent = {channels.AUTHORITY: None, channels.COMMAND: None}
        self.stops = StopHistory()
        self._latched: Dict[Channel, Outlet] = {}

    def resume(self, session: Session) -> None:
        """Queue the stops that a robot may have missed; it drops those that it has."""
        for message in self.stops:
            send_to((session,), channels.ROBOT_STOP_HISTORY, message)

    def expect_answers(self) -> None:
        """Note that the robot offloads inference, whose results have a deadline."""
        self._urgent[channels.LOOK_ANSWER] = None

    def is_matched(self, now_s: float) -> bool:
        """Return whether the leader's messages for the robot should arrive by now."""
        return now_s - self._opened_s >= _MATCHING_S

    def forward(self, everything: bool = True) -> None:
        """Queue what has arrived for the robot, or only what cannot wait for a few steps."""
        for is_live, message in stop_messages(self._stops_in):
            if is_live:
                send_to(self.sessions, channels.ROBOT_STOP, message)
            with suppress(WireError):  # the robot could not read it either
                if self.stops.add(read_message(message.data, _STOP).source, message):
                    send_to(self.sessions, channels.ROBOT_STOP_HISTORY, message)
        for channel in self._inboxes if everything else self._urgent:
            for data, sent_ns in self._inboxes[channel].all_stamped():
                send_to([one for one in self.sessions if one.is_streaming], channel,
                        Message(data, sent_ns))

    def publish_latched(self, channel: Channel, data: bytes) -> None:
        """Publish for the robot on a topic that keeps each publisher's last message."""
        if channel not in self._latched:
            self._latched[channel] = self._endpoints.outlet(
                self._node, topics.BY_KEY[channel.topic].of_a_robot, robot=self._robot)
        self._latched[channel].send(data)

    def withdraw_latched(self) -> None:
        """Close those publishers if the robot is gone, or has moved them to another relay."""
        while self._latched and not any(one.interest.is_home for one in self.sessions):
            self._endpoints.drop(self._latched.popitem()[1])

    def close(self) -> None:
        """Close all endpoints."""
        self.sessions.clear()
        self.withdraw_latched()
        for inbox in (self._stops_in, *self._inboxes.values()):
            self._endpoints.drop(inbox)
