# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What can be chosen of the processes that speak VDA 5050: the broker, and who speaks.

A master control has many vehicles; a robot of ours that obeys another one is such a vehicle.
"""

from dataclasses import dataclass

from robot_swarm_orch.config import check, param
from robot_swarm_orch.devices.mqtt import BrokerConfig
from robot_swarm_orch.util.missing_packages import pip_install
from robot_swarm_orch.vda5050.dialects import Address

HOW_TO_GET = f'robots that speak VDA 5050 need paho-mqtt: {pip_install("paho-mqtt")}'


@dataclass(frozen=True)
class MasterConfig(BrokerConfig):
    """Which vehicles a process drives, and how it reaches them."""

    vehicles_file: str = param('', 'YAML file that names the vehicles; docs/how_to/vda5050.md')
    data_dir: str = param('', "directory of the vehicles' journals; empty: kept in memory only")


@dataclass(frozen=True)
class RobotType:
    """What the factsheet of a robot says that its other parameters do not."""

    series_name: str = 'robot_swarm_orch'
    vehicle_class: str = 'CARRIER'
    height_m: float = 0.0


@dataclass(frozen=True)
class ObedienceConfig(BrokerConfig):
    """Who a robot is to the master control that it obeys."""

    interface: str = param('uagv', 'first level of its topics')
    version: str = param('2.1', 'version of VDA 5050 that it speaks: 2.0, 2.1 or 3.0')
    manufacturer: str = param('robot_swarm_orch', 'second name in its topics')
    serial_number: str = param('', "last name in its topics; empty: the robot's id")
    map_id: str = param('map', "what the master control calls the map of the robot's poses")
    visualization_s: float = param(
        1.0, 'how often it tells where it is, besides its state; 0: never [s]', 0.0, 60.0)
    series_name: str = param(RobotType.series_name, 'name of its series in the factsheet')
    vehicle_class: str = param(
        RobotType.vehicle_class, 'its factsheet class: CARRIER, CONVEYOR, FORKLIFT or TUGGER')
    vehicle_height_m: float = param(
        RobotType.height_m, 'its height in the factsheet; 0: not specified [m]', 0.0, 20.0)

    def __post_init__(self) -> None:
        """Check the class too."""
        super().__post_init__()
        check(self.vehicle_class in ('CARRIER', 'CONVEYOR', 'FORKLIFT', 'TUGGER'),
              f'vehicle_class {self.vehicle_class!r} is not CARRIER, CONVEYOR, FORKLIFT or TUGGER')

    @property
    def robot_type(self) -> RobotType:
        """Return what the factsheet says of the robot's type."""
        return RobotType(self.series_name, self.vehicle_class, self.vehicle_height_m)

    def address(self, robot: str) -> Address:
        """Return who a robot is to the broker; ConfigError."""
        return Address(self.interface, self.version, self.manufacturer,
                       self.serial_number or robot)
