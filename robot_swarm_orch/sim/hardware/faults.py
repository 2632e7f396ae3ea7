# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Faults of simulated doors and lifts."""

from dataclasses import dataclass
from math import inf

TELL_S = 0.2
"""How often they tell how they are [s]."""


@dataclass
class DeviceFaults:
    """What is wrong: until when a device sticks, says nothing, or shuts by itself [s]."""

    sticks_until_s: float = -inf
    silent_until_s: float = -inf
    shuts_until_s: float = -inf
