# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot learns from commands that its base ignores."""

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.dead_band import DeadBand
from robot_swarm_orch.types import Motion, Reason, Safety, STANDSTILL


def after_ignoring(speeds_mps):
    band = DeadBand()
    for speed_mps in speeds_mps:
        band.observe(Motion(speed_mps, 0.0), STANDSTILL, RobotConfig())
    return band


def test_an_ignored_slow_command_raises_the_least_speed_above_it():
    assert 0.03 < after_ignoring([0.03] * 5).driving.slowest <= 0.05


def test_a_base_that_is_switched_off_teaches_nothing():
    assert after_ignoring(np.arange(0.0, 0.5, 0.005)).driving.slowest == 0.0


def test_only_a_limit_within_the_dead_band_ends_an_approach():
    band = after_ignoring([0.03] * 5)
    for share, drives in ((1.0, True), (0.9, False)):
        limit_mps = share * band.driving.slowest
        motion = band.end_approach(Motion(limit_mps, 0.0), Safety(limit_mps, Reason.SCAN, False))
        assert bool(motion.speed_mps) == drives
