# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The VDA 5050 master control node: runs an agent for each third-party AGV, over MQTT.

To the fleet they are robots like others, each with its topics in a namespace of its own. A
vehicle says something once a second rather than twenty times, so a robot ticks when something came
for it, or when its next report is due.
"""

from functools import lru_cache
from pathlib import Path
import time
from typing import Dict, Iterable, List, Optional, TYPE_CHECKING

from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.options import config_of
from robot_swarm_orch.integrations.vda5050.pause_file import PauseFile
from robot_swarm_orch.integrations.vda5050.roster import read_roster
from robot_swarm_orch.integrations.vda5050.settings import HOW_TO_GET, MasterConfig
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.robot.fleet_subscriptions import Shared
from robot_swarm_orch.nodes.robot.robot_host import RobotHost, TimedPlanner
from robot_swarm_orch.nodes.vda5050.hosted_vehicle import HostedVehicle
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.util.missing_packages import importing

if TYPE_CHECKING:
    from robot_swarm_orch.devices.mqtt_client import MqttClient

# How often to look whether something came: a grant becomes an order update within this [s].
LOOK_S = 0.025
_MODELS = 8  # planners that are kept, one for each site version and set of factsheet limits
_TABLES = 8  # route tables that such a planner keeps for each vehicle


class Vda5050Node(RobotHost[HostedVehicle]):
    """The lifecycle host of robots that speak VDA 5050."""

    def __init__(self, arguments: Iterable[str] = ()):
        """Declare and check parameters; raises ConfigError. `arguments`: the process's own."""
        super().__init__('vda5050', arguments)
        self._options = declare(self, MasterConfig)
        self._data_dir = self._options.data_dir
        check(bool(self._options.vehicles_file),
              'vehicles_file is missing: set it to the file that lists the vehicles; see '
              'docs/how_to/vda5050.md for an example')
        self._entries = {entry.robot: entry for entry in read_roster(self._options.vehicles_file)}
        self._robots = tuple(self._entries)
        self._check_size()
        self._broker: Optional['MqttClient'] = None
        self._limited_planner = lru_cache(_MODELS)(lambda site, config: TimedPlanner(
            Planner(site, config, _TABLES * len(self._robots)), self.metrics.histogram('route_s')))

    @property
    def _period_s(self) -> float:
        """Return how often to look which robots tick [s]."""
        return LOOK_S

    def build(self) -> None:
        """Make the minds, and connect to the broker."""
        with importing(HOW_TO_GET):
            from robot_swarm_orch.devices.mqtt_client import MqttClient
        super().build()
        self._leases: Dict[str, tuple] = {}
        self._by_topic = {topic: robot for robot in self._hosted
                          for topic in robot.vehicle.topics}
        self._broker = MqttClient(
            self._options, [robot.vehicle.topics for robot in self._hosted],
            live_only=[entry.address.topic(kind) for entry in self._entries.values()
                       for kind in ('state', 'visualization')])
        self.resources.callback(setattr, self, '_broker', None)
        self.resources.callback(self._broker.stop)  # first sends what the robots were told last
        self._broker.start()

    def _host(self, robot: str) -> HostedVehicle:
        """Return one robot with its agent."""
        entry = self._entries[robot]
        config = config_of(self._config, entry.options)
        vehicle = Vehicle(robot, entry.address, self.site, config, entry.options,
                          self._limited_planner)
        return HostedVehicle(
            self._agent(robot, vehicle, config), vehicle, self.open_node('_edge', f'/{robot}'),
            self.endpoints, self.wire, self.metrics, self._fleet, self, self._send,
            PauseFile(Path(self._data_dir, f'{robot}.pause')) if self._data_dir else None)

    def _send(self, letter: MqttMessage) -> None:
        """Give a message to the broker, once there is one."""
        if self._broker is not None:
            self._broker.send(letter)

    def _due(self, shared: Shared, now_s: float) -> List[HostedVehicle]:
        """Return the robots for which something came, and those whose reports are due."""
        assert self._broker is not None
        for came_s, topic, payload in self._broker.heard():
            robot = self._by_topic.get(topic)
            if robot is None:
                continue
            try:
                robot.hear(topic, payload, now_s - came_s)
            except Exception as error:  # as in a tick: this vehicle is paused, the others go on
                if not robot.halted:
                    robot.halt(error)
                    self._halted(robot, error)
        self._leases.update(shared.leases)
        is_for_all = bool(shared.stops or shared.view or shared.call)
        due = [robot for robot in self._hosted
               if is_for_all or now_s >= robot.due_s or robot.has_mail]
        shared.leases = {robot.robot: self._leases.pop(robot.robot, ()) for robot in due}
        trouble = self._broker.trouble(time.monotonic())
        for robot in due:
            robot.vehicle.broker_trouble = trouble
            robot.due_s = now_s + self._config.report_period_s
        return due

    def gather(self) -> None:
        """Add what went to and came from the broker."""
        super().gather()
        if self._broker is not None:
            self.metrics.set('vda5050_connects', self._broker.connects)
            self.metrics.set('vda5050_lost_words', self._broker.lost)

    def troubles(self) -> list:
        """Return what is wrong with the broker and the vehicles."""
        word = '' if self._broker is None else self._broker.trouble(time.monotonic())
        return [(2, f'{word}. VDA 5050 robots drive to the end of their base and stop'
                 )] * bool(word) + super().troubles()


main = entry_point(Vda5050Node, takes_arguments=True)

if __name__ == '__main__':
    main()
