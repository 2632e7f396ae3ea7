# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How long and how severe faults can be."""

from dataclasses import dataclass, fields
from random import Random
from typing import Tuple

from robot_swarm_orch.config import check, check_ranges, param


@dataclass(frozen=True)
class FaultRanges:
    """Each range is (least, most)."""

    down_s: Tuple[float, float] = param(
        (0.02, 6.0), 'downtime of a killed process; short times are as likely as long ones [s]')
    outage_s: Tuple[float, float] = param((0.5, 7.0), 'how long a majority is down [s]')
    frozen_s: Tuple[float, float] = param((0.05, 10.0), 'how long a process is frozen [s]')
    cut_s: Tuple[float, float] = param((0.1, 8.0), 'how long a partition lasts [s]')
    spell_s: Tuple[float, float] = param(
        (0.5, 6.0), 'duration of disk, link and sensor faults [s]')
    loss_ratio: Tuple[float, float] = param((0.0, 0.5), 'fraction of messages lost in a storm')
    duplicate_ratio: Tuple[float, float] = param(
        (0.0, 0.3), 'fraction of messages duplicated in a storm')
    delay_s: Tuple[float, float] = param(
        (0.0, 0.15), 'mean latency in a storm, which reorders messages [s]')
    hold_ratio: Tuple[float, float] = param((0.02, 0.9), 'fraction of messages that are held back')
    hold_s: Tuple[float, float] = param((0.5, 60.0), 'how long a message is held back [s]')
    sync_s: Tuple[float, float] = param((0.005, 0.6), 'duration of a sync on a slow disk [s]')
    drift_ratio: float = param(
        0.002, 'maximum drift of steady clocks, as a fraction', 0.0, 0.05)
    jump_s: Tuple[float, float] = param(
        (0.05, 86400.0), 'how far ROS time jumps or is wrong, either way [s]')
    late_s: Tuple[float, float] = param((0.2, 2.0), 'longest delay of a late process [s]')
    apart_m: Tuple[float, float] = param(
        (1.5, 6.0), 'how far ahead of a robot a second base with its name is [m]')

    def __post_init__(self) -> None:
        """Check the ranges."""
        for name in (one.name for one in fields(self) if isinstance(one.default, tuple)):
            low, high = getattr(self, name)
            check(0.0 <= low <= high,
                  f'{name} must be two numbers, minimum and maximum, not {low}, {high}')
            check(not name.endswith('ratio') or high < 1.0, f'{name} must stay below 1')
        check(self.delay_s[1] <= 60.0, 'delay_s must not exceed 60')
        check(self.hold_s[1] <= 600.0, 'hold_s must not exceed 600')
        check_ranges(self)


def between(rng: Random, span: Tuple[float, float]) -> float:
    """Return a number of a range; orders of magnitude are equally likely where it spans many."""
    low, high = span
    if low > 0.0 and high > 20.0 * low:
        return float(low * (high / low) ** rng.random())
    return rng.uniform(low, high)
