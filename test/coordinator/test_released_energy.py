# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The estimates of single routes that earlier releases offered."""

from math import nan

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.energy import Energy
from robot_swarm_orch.site import load_site


def test_a_charge_reaches_as_far_as_the_route_costs():
    site = load_site({'nodes': {'a': [0, 0], 'b': [30, 0]}, 'edges': [['a', 'b']],
                      'places': {'charger': ['charger', 'a']}})
    robot = RobotConfig(speed_mps=1.0, battery_drive_h=0.1)
    energy = Energy(site, robot, 0.1)
    assert 60.0 < energy.way_s([0, 1]) <= energy.tail_s([0, 1]) < 90.0
    assert [energy.reaches(charge, [0, 1]) for charge in (0.1, 0.3, nan)] == [False, True, True]
