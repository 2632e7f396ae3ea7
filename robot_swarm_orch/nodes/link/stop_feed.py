# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A relay's subscription to the emergency stops of the fleet, or of one robot."""

from typing import Callable, Collection, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.domain.stops.relay import Stops, StopState
from robot_swarm_orch.domain.stops.stop_set import kind_of
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Channel, Message
from robot_swarm_orch.network.link.known_stops import KnownStops
from robot_swarm_orch.network.link.server import Session
from robot_swarm_orch.network.security.message_authentication import signed_ns
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.process.stop_topics import as_received
from robot_swarm_orch.types import EmergencyStop

# A session's queue starts anew once it holds this many messages that no longer matter.
_OUTDATED_MAX = 16
_STOP = topics.ROBOT_STOP.message
_Arrival = Tuple[bool, Message, Optional[EmergencyStop]]  # is live; None: this relay rejects it


def send_to(sessions: Iterable[Session], channel: Channel, message: Message) -> None:
    """Queue a message for some sessions."""
    encoded = message.encode()
    for session in sessions:
        session.connection.send(channel, encoded)


class StopFeed:
    """
    Keeps which stops of one scope are `in_force`, and passes on the operators' own messages.

    Robots need those for the signature of a release. Robots of earlier releases read nothing else.
    """

    def __init__(self, wired: WiredSide, robot: Optional[str] = None):
        """Subscribe to the stops of a robot, or of the fleet."""
        self.in_force: Stops = ()
        self._wired, self.known = wired, KnownStops(robot is None)
        self._live, self._history = (
            (channels.FLEET_STOP, channels.FLEET_STOP_HISTORY) if robot is None
            else (channels.ROBOT_STOP, channels.ROBOT_STOP_HISTORY))
        topic, guard = topics.BY_KEY[self._live.topic].of_a_robot, wired.verifying.guard
        names = {} if robot is None else {'robot': robot}
        self.inbox = wired.plain.inbox(wired.node, topic, None, **names)
        # Live messages come first, as in `received_stops`.
        self._parts = [(part, part is self.inbox.parts[-1],
                        None if guard is None else guard.verifier(topic, names))
                       for part in reversed(self.inbox.parts)]

    def add(self, session: Session) -> None:
        """Give a session all messages that still matter."""
        session.connection.cancel((self._history,))
        for message in self.known.messages:
            send_to((session,), self._history, message)

    def forward(self, sessions: Collection[Session], states: Sequence[StopState] = ()) -> None:
        """Take in all that has arrived before any of it is sent: this relay may have stalled."""
        arrivals = [(is_live, Message(data, sent_ns),
                     self._read(data, sent_ns, received_ns, is_live, verify))
                    for part, is_live, verify in self._parts
                    for data, sent_ns, received_ns in part.all_with_times()]
        if not (arrivals or states):
            return
        known, before = self.known, set(self.known.messages)
        for _, message, act in arrivals:
            if act is not None:
                known.receive(act, message)
        for state in states:
            known.receive_state(state)
        kinds, self.in_force = set(map(kind_of, self.in_force)), known.in_force
        if kinds - set(map(kind_of, self.in_force)):  # a stop that has ended may still be queued
            for session in sessions:
                if session.connection.backlog(self._history):
                    self.add(session)
        self._send(sessions, arrivals, [one for one in known.messages if one not in before])

    def _send(self, sessions: Collection[Session], arrivals: Sequence[_Arrival],
              kept: List[Message]) -> None:
        """Queue new messages. The robot judges those that this relay rejects by its own roster."""
        for is_live, message, act in arrivals:
            if is_live and not (act is not None and act.active and self.known.is_over(act)):
                send_to(sessions, self._live, message)
        backlog_max = len(self.known.messages) + _OUTDATED_MAX
        for message in kept + [one for is_live, one, act in arrivals if not (is_live or act)]:
            for session in sessions:
                if session.connection.backlog(self._history) >= backlog_max:
                    self.add(session)
            send_to(sessions, self._history, message)

    def _read(self, data: bytes, sent_ns: int, received_ns: int, is_live: bool,
              verify: Optional[Callable[[bytes], Optional[bytes]]]) -> Optional[EmergencyStop]:
        wire, content = self._wired.wire, data if verify is None else verify(data)
        msg = None if content is None else wire.hear(read_message, content, _STOP)
        act = None if msg is None else wire.hear(wire.read_stop, msg)
        if act is None:
            return None
        info = {'source_timestamp': sent_ns if verify is None else signed_ns(data),
                'received_timestamp': received_ns}
        return as_received(act, info, self.known.is_fleet, is_live)
