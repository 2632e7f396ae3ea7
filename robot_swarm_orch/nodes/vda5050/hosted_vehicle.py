# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One fleet robot whose mobile base is a VDA 5050 vehicle."""

from datetime import datetime, timezone
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.sensor_views import LaserState
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.integrations.vda5050.conditions import by_key, stop_cause
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.pause import Pause
from robot_swarm_orch.integrations.vda5050.pause_file import PauseFile
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.msg import MovementAuthority
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.nodes.robot.fleet_subscriptions import Shared
from robot_swarm_orch.types import Grant, LoadRequest, Odometry, Reason
from robot_swarm_orch.util.metrics import Metrics


class HostedVehicle(FleetRobot[RobotAgent]):
    """Hands a vehicle what its mind decides, and the mind what the vehicle says."""

    def __init__(self, agent: RobotAgent, vehicle: Vehicle, node: Node, endpoints: Endpoints,
                 wire: Wire, metrics: Metrics, fleet: FleetOutlets, host: Host,
                 send: Callable[[MqttMessage], None], pause_file: Optional[PauseFile] = None):
        """Open the robot's endpoints on its own node; `send` is the broker's."""
        super().__init__(agent, node, endpoints, wire, metrics, fleet, host,
                         f'{agent.robot}/base_link')
        self.vehicle, self._send, self._pause_file = vehicle, send, pause_file
        if pause_file is not None:
            vehicle.pause = Pause(pause_file.is_ours)
        self.due_s = 0.0  # when it ticks, though nothing came for it [steady s]
        self.wiring = self  # `swarm why` names what is found here
        self._seen: Optional[Odometry] = None
        self._granted_s = 0.0  # when the leader sent the newest authority [ROS s]
        self._updates = metrics.histogram('order_update_s')
        self._inboxes = [part for inbox in self.inboxes for part in inbox.parts]

    @property
    def has_mail(self) -> bool:
        """Return whether the fleet has said something to this robot."""
        return any(inbox.has_news for inbox in self._inboxes)

    def hear(self, topic: str, payload: bytes, age_s: float) -> None:
        """Take in what the vehicle said so long ago; a new state is worth a tick at once."""
        ears = self.vehicle.ears
        before = ears.state
        self.vehicle.hear(topic, payload, self._ros_s() - age_s)
        if ears.state is not before:
            self.due_s = 0.0

    def _ros_s(self) -> float:
        return self._times()[1] * 1e-9

    def phases(self, shared: Shared) -> Iterator[None]:
        """Run one control period, and tell the vehicle what comes of it."""
        held = len(self.agent.book.held)
        try:
            yield from super().phases(shared)
            self.vehicle.follow(self.agent)
        finally:
            told = self._say()
        if not self.halted and self.inputs.grants and len(self.agent.book.held) > held and any(
                letter.topic.endswith('/order') for letter in told):
            self._updates.observe(self._ros_s() - self._granted_s)

    def stand(self) -> None:
        """Tell the vehicle to stand now."""
        super().stand()
        self._say()

    def _say(self) -> List[MqttMessage]:
        """Send what the vehicle is to be told now, repetitions too; return it."""
        if self.program.is_hushed(self._times()[0]):
            return []
        self.vehicle.is_stopped = bool(self.agent.latch.by)
        letters = self.vehicle.tell(self._ros_s(), datetime.now(timezone.utc))
        for letter in letters:
            self._send(letter)
        if self._pause_file is not None:
            self._pause_file.keep(self.vehicle.pause.is_ours)
        return letters

    def _read_grant(self, data: bytes) -> Grant:
        """Return the movement authority in a serialized message, and note when it was sent."""
        grant = super()._read_grant(data)
        self._granted_s = seconds_of(fields_of(data, MovementAuthority, 'site_id').header.stamp)
        return grant

    def _hear_base(self) -> Optional[Odometry]:
        """
        Return where the vehicle is, None if that is not new.

        One that has rested was there until now. With an order it is as its last state says, which
        may be older: that is no news.
        """
        seen = self.vehicle.odometry()
        if seen is None or self._seen is not None and seen.taken_s <= self._seen.taken_s:
            return None
        self._seen = seen
        return seen

    def _senses(self, body: Optional[Odometry], now_s: float) -> Dict[str, Any]:
        """Return what the vehicle says of load, battery, and who drives it."""
        vehicle = self.vehicle
        return {'load': vehicle.reading(), 'battery': vehicle.battery,
                'manual': vehicle.is_by_hand, 'tools': vehicle.ears.sheet.tools}

    @property
    def laser_fault(self) -> LaserState:
        """Return that the protocol carries no scans."""
        return LaserState.VDA5050

    def base_cause(self) -> Optional[Tuple[str, Optional[str]]]:
        """Return what stops the vehicle by its own account."""
        if self.vehicle.broker_trouble and self.agent.safety.reason == Reason.STALE_ODOM:
            return 'no_link', self.vehicle.broker_trouble  # long before it counts as offline
        return super().base_cause() or stop_cause(self.vehicle.conditions())

    def _tell(self, outputs: Outputs) -> None:
        """Publish what the agent decided, and whether the vehicle takes orders."""
        super()._tell(self.vehicle.amend(outputs))

    def _handle(self, request: LoadRequest) -> None:
        """Let the vehicle pick, drop or charge."""
        self.vehicle.request(request)

    def troubles(self, now_s: float) -> List[Tuple[int, str]]:
        """Return (level, sentence) of what is wrong with this robot and needs a person."""
        return super().troubles(now_s) + self.vehicle.troubles()

    @property
    def found(self) -> Dict[str, str]:
        """Return what keeps the vehicle from its work, as wiring.Wiring does."""
        return by_key(self.vehicle.conditions())
