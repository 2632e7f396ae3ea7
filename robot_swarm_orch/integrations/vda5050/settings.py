# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parameters of the VDA 5050 nodes: the vehicles to drive, or the robot's own identity.

A master control has many vehicles; a robot of ours that obeys another one is such a vehicle.
"""

from dataclasses import dataclass

from robot_swarm_orch.config import check, param
from robot_swarm_orch.devices.mqtt import BrokerConfig
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.util.missing_packages import pip_install

HOW_TO_GET = f'VDA 5050 needs paho-mqtt: {pip_install("paho-mqtt")}'


@dataclass(frozen=True)
class MasterConfig(BrokerConfig):
    """Vehicles and MQTT connection of a master control."""

    vehicles_file: str = param(
        '', 'YAML file that lists the VDA 5050 vehicles; see docs/how_to/vda5050.md')
    data_dir: str = param(
        '', "directory for the vehicles' journals; empty: journals are kept in memory only")


@dataclass(frozen=True)
class RobotType:
    """What the factsheet of a robot says that its other parameters do not."""

    series_name: str = 'robot_swarm_orch'
    vehicle_class: str = 'CARRIER'
    height_m: float = 0.0


@dataclass(frozen=True)
class ObedienceConfig(BrokerConfig):
    """Identity of a robot under a VDA 5050 master control."""

    interface: str = param(
        'uagv', "VDA 5050 interface name: the first level of the robot's MQTT topics")
    version: str = param('2.1', 'VDA 5050 version that the robot uses: 2.0, 2.1 or 3.0')
    manufacturer: str = param('robot_swarm_orch', "manufacturer in the robot's MQTT topics")
    serial_number: str = param('', "serial number in the robot's MQTT topics; empty: the robot id")
    map_id: str = param(
        'map', "mapId that the master control uses for the map of the robot's poses")
    visualization_s: float = param(
        1.0, 'interval of visualization messages, which report the position between states; 0: '
        'none [s]', 0.0, 60.0)
    series_name: str = param(RobotType.series_name, "series name in the robot's factsheet")
    vehicle_class: str = param(
        RobotType.vehicle_class, "vehicle class in the robot's factsheet: CARRIER, CONVEYOR, "
        'FORKLIFT or TUGGER')
    vehicle_height_m: float = param(
        RobotType.height_m, "vehicle height in the robot's factsheet; 0: not specified "
        '[m]', 0.0, 20.0)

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
