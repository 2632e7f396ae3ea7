# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a user can request with Gazebo's controls: pause, play, step, real-time factor, reset."""

from typing import NamedTuple, Optional


class Requests(NamedTuple):
    """What a user did in Gazebo since the last poll."""

    paused: Optional[bool] = None  # True: pressed pause, False: pressed play, None: no change
    step_s: float = 0.0  # simulated seconds to advance while paused (steps x step size)
    speed: Optional[float] = None  # new real-time factor (inf: unlimited), None: no change
    reset: bool = False
