# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The inputs of a sizing study, apart from the site and the orders."""

from dataclasses import dataclass, fields

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.domain.ordinary_day import ordinary_day_param

ROBOTS_MAX = 500


@dataclass(frozen=True)
class SizingSettings:
    """Target, handling times and robot data. Each field is an option of `swarm size`."""

    rate: float = param(
        0.0, 'target in orders per hour; 0: the busiest hour of the orders file', 0.0, 100_000.0)
    wait_s: float = param(
        60.0, 'longest acceptable mean time until an order gets a robot [s]', 1.0, 86_400.0)
    pick_s: float = param(5.0, 'duration of a pick [s]', 0.0, 600.0)
    drop_s: float = param(5.0, 'duration of a drop [s]', 0.0, 600.0)
    robot_type: str = param('', "one of the site's robot types; empty: the first, if it has any")
    speed_mps: float = param(1.5, 'cruising speed [m/s]', 0.1, 5.0)
    acceleration_mps2: float = param(1.0, 'acceleration and braking [m/s^2]', 0.1, 10.0)
    battery_h: float = param(8.0, 'driving time on a full battery [h]', 0.1, 1000.0)
    charge_h: float = param(1.0, 'time to charge an empty battery [h]', 0.01, 100.0)
    robots_max: int = param(200, 'largest fleet to consider', 1, ROBOTS_MAX)
    quick: bool = param(False, 'use short runs: faster, but less accurate')
    seed: int = param(1, 'random seed of the orders', 0, 2 ** 31)
    vda5050_share: float = param(
        0.0, 'share of the robots that are VDA 5050 vehicles, 0 to 1', 0.0, 1.0)
    ordinary_day: float = ordinary_day_param()

    def __post_init__(self) -> None:
        """Check types and ranges."""
        for item in fields(self):
            kind = type(item.default)
            check(isinstance(getattr(self, item.name), (int, float) if kind is float else kind),
                  f'{item.name} must be of the type {kind.__name__}')
        check_ranges(self)
