# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The DDS endpoints that a relay keeps for one robot."""

from functools import lru_cache
from typing import Dict, Iterable, List

from rclpy.serialization import serialize_message
from robot_swarm_orch.domain.stops.relay import Stops, StopState
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.link.server import Session
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.stop_feed import send_to, StopFeed
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet

URGENT = channels.AUTHORITY, channels.COMMAND
PASSED_ON = *URGENT, channels.LOOK_ANSWER, channels.VIEW_REQUEST
"""The robot's topics whose messages pass through unchanged."""

# DDS has matched new endpoints on both sides within this time [s].
_MATCHING_S = 1.0
# A robot on standby is heard within this time, and an edge node takes longer to restart [s].
_CONTACT_S = 1.5


@lru_cache(maxsize=8)
def _encoded(wire: Wire, stops: Stops) -> bytes:
    """Return the message of some stops; during a fleet stop, most robots get the same."""
    return Message(serialize_message(wire.write_stop_state(StopState((), stops)))).encode()


class RobotProxy:
    """Stands for a robot on DDS. It outlives sessions, so an outage causes little discovery."""

    def __init__(self, wired: WiredSide, robot: str, now_s: float):
        """Subscribe to the robot's topics."""
        self.sessions: List[Session] = []  # several after a restart, or of two robots with one id
        self._node, self._endpoints, self._wire = wired.node, wired.plain, wired.wire
        self._robot, self._opened_s = robot, now_s
        self.stops = StopFeed(wired, robot)
        self._in_force: Stops = ()  # as queued for all sessions
        self._inboxes = {
            channel: wired.plain.inbox(wired.node, topics.BY_KEY[channel.topic], robot=robot)
            for channel in PASSED_ON}
        self._latched: Dict[Channel, Outlet] = {}

    def add(self, session: Session) -> None:
        """Give a new session the robot's stops, whether it is on standby or not."""
        self.sessions.append(session)
        self.stops.known.distrust_reports()
        self.stops.add(session)
        self._send_in_force(session)

    def receive_states(self, states: List[StopState], now_s: float) -> None:
        """Take in which stops the robot reports, unless that may be a process unknown here."""
        if any(now_s - one.heard_s <= _CONTACT_S for one in self.sessions):
            self.stops.forward(self.sessions, states)
        else:
            self.stops.known.distrust_reports()

    def update_stops(self, of_fleet: Stops) -> None:
        """Read the robot's own stops, and queue all that are in force if they have changed."""
        self.stops.forward(self.sessions)
        in_force = of_fleet + self.stops.in_force
        if in_force != self._in_force:
            self._in_force = in_force
            for session in self.sessions:
                self._send_in_force(session)

    def _send_in_force(self, session: Session) -> None:
        session.connection.cancel((channels.STOPS_IN_FORCE,))
        if self._in_force:
            session.connection.send(channels.STOPS_IN_FORCE, _encoded(self._wire, self._in_force))

    def is_matched(self, now_s: float) -> bool:
        """Return whether the leader's messages for the robot should arrive by now."""
        return now_s - self._opened_s >= _MATCHING_S

    def forward(self, some: Iterable[Channel]) -> bool:
        """Queue what has arrived on some channels; return whether there was anything."""
        has_news = False
        for channel in some:
            for data, sent_ns in self._inboxes[channel].all_stamped():
                has_news = True
                send_to([one for one in self.sessions if one.is_streaming], channel,
                        Message(data, sent_ns))
        return has_news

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
        for inbox in (self.stops.inbox, *self._inboxes.values()):
            self._endpoints.drop(inbox)
