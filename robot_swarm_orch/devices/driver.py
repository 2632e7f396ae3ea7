# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Starts the driver that the connection of a device table needs."""

from contextlib import nullcontext
from pkgutil import resolve_name

from robot_swarm_orch.config import check
from robot_swarm_orch.devices.device_table import CONNECTIONS, DeviceTable
from robot_swarm_orch.devices.plugins import Driver
from robot_swarm_orch.util.missing_packages import importing, pip_install


def link_of(table: DeviceTable, data_dir: str = '') -> Driver:
    """Return the way to the doors of a table; ConfigError without the library that it needs."""
    connection = CONNECTIONS[table.kind]
    check(bool(connection.driver), f'{table.kind} runs over ROS, so only a device node drives it')
    library = connection.library
    advice = f'{table.kind} devices need {library}: {pip_install(library)}'
    with importing(advice) if library else nullcontext():
        driver_class = resolve_name(f'robot_swarm_orch.devices.{connection.driver}')
    driver: Driver = driver_class(table, data_dir=data_dir)
    return driver
