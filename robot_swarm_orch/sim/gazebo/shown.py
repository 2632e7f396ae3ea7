# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the simulated hardware tells `display.py`."""

from typing import NamedTuple


class Transfer(NamedTuple):
    """A running pick or drop, and the share of it that is done."""

    place: str
    is_pick: bool
    share: float


class Thing(NamedTuple):
    """An obstacle on the floor [m, rad]."""

    x: float
    y: float
    radius: float
    height: float
    kind: str
    yaw: float
