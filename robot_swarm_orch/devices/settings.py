# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters of the device node."""

from dataclasses import dataclass

from robot_swarm_orch.config import check_ranges, param


@dataclass(frozen=True)
class DeviceParams:
    """Device table and connections of a device node."""

    doors_file: str = param('', 'device table: YAML file with the MQTT topics or PLC addresses '
                            'of each door, lift, conveyor and fire panel; see '
                            'docs/how_to/devices.md')
    look_s: float = param(
        0.1, 'interval at which the device node polls its devices [s]', 0.02, 1.0)
    data_dir: str = param(
        '', 'directory for button presses that no leader has taken yet, and for the OPC UA '
        'certificate; empty: presses stay in memory only')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
