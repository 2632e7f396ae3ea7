# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What can be chosen of the processes that speak VDA 5050: the broker, and who speaks.

A master control has many vehicles; a robot of ours that obeys another one is such a vehicle.
"""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.installing import pip_install
from robot_swarm_orch.vda5050.dialects import Address

HOW_TO_GET = f'robots that speak VDA 5050 need paho-mqtt: {pip_install("paho-mqtt")}'


@dataclass(frozen=True)
class BrokerConfig:
    """How a process reaches the MQTT broker."""

    broker: str = param('127.0.0.1', 'name or address of the MQTT broker')
    broker_port: int = param(
        0, 'its port; 0: the usual one, 8883 with TLS and 1883 without', 0, 65535)
    mqtt_version: str = param('3.1.1', 'what the broker speaks: 3.1.1 or 5')
    client_id: str = param(
        '', 'name towards the broker, which serves one client of a name; empty: a random one')
    user: str = param('', 'user name towards the broker; empty: none')
    password_file: str = param('', 'file with the password; empty: none')
    tls: bool = param(False, 'speak with the broker over TLS')
    tls_ca_file: str = param(
        '', "authorities (PEM) that may sign the broker's certificate; empty: the system's")
    tls_cert_file: str = param('', 'own certificate (PEM), if the broker asks for one')
    tls_key_file: str = param('', 'its private key (PEM)')

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(self.mqtt_version in ('3.1.1', '5'),
              f'mqtt_version {self.mqtt_version!r} is not 3.1.1 or 5')
        check(bool(self.user) or not self.password_file, 'password_file needs user')
        check(bool(self.tls_cert_file) == bool(self.tls_key_file),
              'tls_cert_file and tls_key_file need each other')
        for name in ('tls_ca_file', 'tls_cert_file'):
            check(self.tls or not getattr(self, name), f'{name} needs tls: true')

    @property
    def port(self) -> int:
        """Return the port of the broker."""
        return self.broker_port or (8883 if self.tls else 1883)


@dataclass(frozen=True)
class MasterConfig(BrokerConfig):
    """Which vehicles a process drives, and how it reaches them."""

    vehicles_file: str = param('', 'YAML file that names the vehicles; docs/vda5050.md')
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
