# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that cannot get to its goal lets out the one that is stuck on it."""

from pathlib import Path

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

pytestmark = pytest.mark.tier('rotation')


def test_a_truck_lets_a_small_robot_out_of_the_corner_behind_its_goal():
    result = run_scenario(load_scenario(Path(__file__).with_name('shut_in_a_corner.yaml')))
    assert result.passed, result.summary()
