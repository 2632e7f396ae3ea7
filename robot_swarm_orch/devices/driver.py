# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Selects the driver for a device table: MQTT, Modbus or a plugin."""

from robot_swarm_orch.devices.device_table import DeviceTable
from robot_swarm_orch.devices.plugin_driver import PluginDriver
from robot_swarm_orch.devices.plugins import Driver
from robot_swarm_orch.util.missing_packages import importing, pip_install


def link_of(table: DeviceTable, data_dir: str = '') -> Driver:
    """Return the way to the doors of a table; ConfigError without the library that it needs."""
    if table.kind == 'plugin':
        return PluginDriver(table)
    library = {'mqtt': 'paho-mqtt', 'modbus': 'pymodbus'}[table.kind]
    with importing(f'{table.kind} devices need {library}: {pip_install(library)}'):
        if table.kind == 'mqtt':
            from robot_swarm_orch.devices.mqtt_driver import MqttDriver
            return MqttDriver(table, data_dir=data_dir)
        from robot_swarm_orch.devices.modbus_driver import ModbusDriver
        return ModbusDriver(table, data_dir=data_dir)
