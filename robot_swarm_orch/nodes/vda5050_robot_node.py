# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs one robot as a VDA 5050 vehicle under a third-party master control.

It runs on the robot in place of the edge node, with the same topics to the same base, and hears no
coordinators. Its own safety limiter is last.
"""

from datetime import datetime, timezone
import time
from typing import Iterable, Optional, TYPE_CHECKING

from rclpy.node import Node
from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.vda5050.settings import HOW_TO_GET, ObedienceConfig
from robot_swarm_orch.integrations.vda5050.vehicle_agent import VehicleAgent
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.robot_wire import write_pose
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.robot.fleet_subscriptions import Shared
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot
from robot_swarm_orch.nodes.robot.ros_bases import RosBases
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.robot.stop_link import StopLink
from robot_swarm_orch.perception.onboard.options import DetectorOptions, EffortOptions
from robot_swarm_orch.types import Odometry, STANDSTILL
from robot_swarm_orch.util.missing_packages import importing

if TYPE_CHECKING:
    from robot_swarm_orch.devices.mqtt_client import MqttClient

# A broker that was silent for twice this long is lost [s].
_KEEPALIVE_S = 2


class Vda5050RobotNode(RosBases):
    """The lifecycle host of one such robot."""

    def __init__(self, arguments: Iterable[str] = ()):
        """Declare and check parameters; raises ConfigError. `arguments`: the process's own."""
        super().__init__('vda5050_robot', arguments)
        self._options = declare(self, EdgeParams)
        self._eye = declare(self, DetectorOptions)
        self._effort = declare(self, EffortOptions)
        self._master = declare(self, ObedienceConfig)
        self._data_dir = self._options.data_dir
        namespace = self.get_namespace().strip('/')
        check(is_robot_id(namespace) and not self._options.robots,
              f'the namespace is {self.get_namespace()!r}: run the node in the namespace of its '
              'robot (-r __ns:=/r001); it drives only that robot')
        check(self._options.driver == 'cmd_vel', f'driver {self._options.driver!r}: a robot under '
              'a VDA 5050 master control needs the driver cmd_vel')
        self._robots = (namespace,)
        self._address = self._master.address(namespace)
        self._broker: Optional['MqttClient'] = None

    def uses_network(self) -> bool:
        """Return False: its master control is reached over MQTT."""
        return False

    def _open(self, io: Node) -> None:
        """Prepare to hear the fleet's emergency stop, and to speak with the broker."""
        self._stop_link = StopLink(io, self.endpoints, self.wire)
        self._pose_out = self.endpoints.outlet(io, topics.INITIAL_POSE)

    def _host(self, robot: str) -> HostedRobot[VehicleAgent]:
        """Return the robot with its agent, and look for the broker."""
        with importing(HOW_TO_GET):
            from robot_swarm_orch.devices.mqtt_client import MqttClient
        agent = VehicleAgent(robot, self._address, self._config, self._master.map_id,
                             self._journal(robot), self._master.visualization_s)
        agent.type = self._master.robot_type
        self._limit(agent)
        heard = tuple(map(self._address.topic, ('order', 'instantActions')))
        self._broker = MqttClient(self._master, [heard], _KEEPALIVE_S,
                                  agent.last_will(datetime.now(timezone.utc)), live_only=heard)
        self._broker.start()
        return self._body(agent, self._io, None, self._stop_link.inbox)

    def _tick(self) -> None:
        """Run one control period."""
        with self._pace:
            self._glance.look()
            now_s, broker, robot = time.monotonic(), self._broker, self._hosted[0]
            assert broker is not None
            agent: VehicleAgent = robot.agent
            agent.hear_broker(broker.is_there)
            for _, topic, payload in broker.heard():
                agent.hear(topic, payload)
            robot.tick(Shared(self.active, {}, self._stop_link.receive(), None))
            self._stop_link.publish(now_s, self._hosted)
            if agent.moved_to is not None:
                self._pose_out.send(write_pose(
                    Odometry(agent.moved_to, STANDSTILL, 0.0, self._config.position_error_m),
                    self._options.map_frame, self.get_clock().now().to_msg()))
                agent.moved_to = None
            if broker.is_there:
                for letter in agent.tell(now_s, datetime.now(timezone.utc)):
                    broker.send(letter)

    def dismantle(self) -> None:
        """Say good-bye to the master control, and take the robot down."""
        if self._broker is not None:
            if self._hosted:
                self._broker.send(self._hosted[0].agent.last_word(datetime.now(timezone.utc)))
            self._broker.stop()
            self._broker = None
        super().dismantle()

    def troubles(self) -> list:
        """Return what is wrong with the broker, and around the robot."""
        word = '' if self._broker is None else self._broker.trouble(time.monotonic())
        return [(2, f'{word}. The robot cannot move without the '
                 'broker')] * bool(word) + super().troubles()


main = entry_point(Vda5050RobotNode, takes_arguments=True)

if __name__ == '__main__':
    main()
