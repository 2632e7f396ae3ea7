# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Selects the driver, MQTT or Modbus, for a device table."""

from typing import Dict, Protocol

from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.util.missing_packages import importing, pip_install


class Driver(Protocol):
    """The way to real doors."""

    def ask(self, door: str, opening: str) -> None:
        """Ask a door for OPEN or SHUT; called again and again."""

    def look(self) -> Dict[str, DeviceSignal]:
        """Return how each door is now; one that can't be reached has a fault."""

    def close(self) -> None:
        """Let go of the doors as they are."""


def link_of(table: DeviceTable) -> Driver:
    """Return the way to the doors of a table; ConfigError without the library that it needs."""
    library = {'mqtt': 'paho-mqtt', 'modbus': 'pymodbus'}[table.kind]
    with importing(f'{table.kind} devices need {library}: {pip_install(library)}'):
        if table.kind == 'mqtt':
            from robot_swarm_orch.devices.mqtt_driver import MqttDriver
            return MqttDriver(table)
        from robot_swarm_orch.devices.modbus_driver import ModbusDriver
        return ModbusDriver(table)
