# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet's emergency stops for the robots of one process: received, relayed and reported."""

from itertools import chain
from typing import Iterable, List, Protocol, Sequence, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.stops.relay import relayed, StopAnnouncer
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.process.stop_topics import received_stops, StopStates
from robot_swarm_orch.types import EmergencyStop

# A flood on the stop topics must not take the time of the ticks, and a stopped fleet publishes
# many states. So each kind of topic wakes the process only until it has woken this often between
# two ticks; what arrives later waits for the next tick.
RELAY_WAKEUPS_MAX, DIRECT_WAKEUPS_MAX = 3, 12


class StoppableRobot(Protocol):
    """The part of a `FleetRobot` that emergency stops need."""

    robot: str

    @property
    def agent(self) -> HostedAgent:
        """Return the agent, which keeps the stops."""

    @property
    def stop_inboxes(self) -> Tuple[Inbox, ...]:
        """Return the subscriptions to the stops of this robot alone."""

    def receive_own_stops(self) -> Tuple[EmergencyStop, ...]:
        """Return this robot's new stops and releases between two ticks."""

    def stand(self) -> None:
        """Command standstill now."""


class StopLink:
    """The stop topics that all robots of a process share; `inbox` is that of operators."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire):
        """Open the topics on a node."""
        self._wire = wire
        self._outlet = endpoints.outlet(node, topics.ROBOT_STOPS)
        self._states = StopStates(node, endpoints, wire)
        self.inbox = endpoints.inbox(node, topics.EMERGENCY_STOP)
        self._announcer = StopAnnouncer()

    def direct_inboxes(self, robots: Iterable[StoppableRobot]) -> List[Inbox]:
        """Return the subscriptions on which operators stop the fleet, or one of the robots."""
        return list(chain(self.inbox.parts, *(one.stop_inboxes for one in robots)))

    def relay_inboxes(self) -> List[Inbox]:
        """Return the subscriptions on which robots and coordinators relay stops."""
        return [part for inbox in self._states.inboxes for part in inbox.parts]

    def stop_between_ticks(self, now_s: float, robots: Sequence[StoppableRobot]) -> None:
        """Stop robots and publish their stops now; a release takes effect in a later tick."""
        before = [robot.agent.latch.stops for robot in robots]
        of_fleet = self.receive()
        for robot in robots:
            for act in of_fleet + robot.receive_own_stops():
                robot.agent.latch.hear(act)
        for robot, stops in zip(robots, before):
            if robot.agent.latch.stops and not stops:
                robot.stand()
        if before != [robot.agent.latch.stops for robot in robots]:
            self.publish(now_s, robots)

    def receive(self) -> Tuple[EmergencyStop, ...]:
        """Return the fleet's stops and releases that arrived since the last tick."""
        return received_stops(self.inbox, self._wire, True) + tuple(dict.fromkeys(
            act for state in self._states.receive() for act in relayed(state)))

    def publish(self, now_s: float, robots: Iterable[StoppableRobot]) -> None:
        """Publish the stops of hosted robots if that is due; call it after they have ticked."""
        stopped = {robot.robot: robot.agent.latch.stops for robot in robots
                   if robot.agent.latch.stops}
        for state in self._announcer.due(now_s, stopped):
            self._outlet.send(self._wire.write_stop_state(state))
