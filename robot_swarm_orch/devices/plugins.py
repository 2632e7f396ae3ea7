# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of device driver plugins; see docs/how_to/write_a_plugin.md."""

from typing import Dict, Protocol

from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable

__all__ = ['DeviceSignal', 'DeviceTable', 'Driver']


class Driver(Protocol):
    """Connects the device node to hardware. It is built with the DeviceTable as its argument."""

    def ask(self, door: str, opening: str) -> None:
        """Request OPEN, a level or SHUT of a device; repeated before each `look`."""

    def look(self) -> Dict[str, DeviceSignal]:
        """Return the state of each device now, by name; one that is unreachable has a fault."""

    def close(self) -> None:
        """Disconnect, and leave the devices as they are."""
