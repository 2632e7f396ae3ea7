# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which doors a device node speaks for, and how often it looks at them."""

from dataclasses import dataclass

from robot_swarm_orch.config import check_ranges, param


@dataclass(frozen=True)
class DeviceParams:
    """Which doors a device node speaks for."""

    doors_file: str = param('', 'table of doors: how each is asked and answers; '
                            'docs/how_to/devices.md')
    look_s: float = param(0.1, 'how often it looks at them [s]', 0.02, 1.0)

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
