# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The charge that the leader estimates between two changes of a robot's reading."""

from dataclasses import replace
from math import floor, isnan, nan

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.charge_gauge import ChargeGauge
from robot_swarm_orch.site import load_site
from view_rig import View

SITE = load_site({'name': 'lane', 'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
                  'places': {'dock': ['charger', 'a']}})
DOCK, LANE = map(SITE.node_named, 'ab')
DRIVE_S = 1800


class Robot:
    """One robot whose reports reach the battery monitor once a second."""

    def __init__(self):
        self.view = View(SITE, [LANE], robot=RobotConfig(battery_drive_h=DRIVE_S / 3600))
        self.now_s = 0

    def reports(self, reading, node, for_s=1):
        """Drive on the lane or stand at the dock; return the charge that dispatch then sees."""
        for _ in range(for_s):
            self.now_s += 1
            self.view.put(0, node, reading)
            self.view.reports[0] = replace(self.view.reports[0], speed_mps=1.0 * (node == LANE))
            self.view.batteries.receive(self.now_s, self.view.reports[0])
        return self.view.battery('r0')


def test_a_coarse_reading_falls_while_the_robot_drives_and_rises_while_it_charges():
    robot = Robot()
    assert robot.reports(0.2, LANE, 181) == pytest.approx(0.1)
    assert robot.reports(0.2, DOCK, 360) == pytest.approx(0.3)


def test_an_estimate_stays_within_what_the_reading_can_hide():
    assert Robot().reports(0.8, LANE, DRIVE_S) == pytest.approx(0.5, abs=0.02)
    assert Robot().reports(0.2, DOCK, 1100) == pytest.approx(0.5, abs=0.02)


def test_what_a_robot_gains_while_it_waits_to_leave_does_not_make_its_charger_seem_faster():
    gauge, rate = ChargeGauge(), 0.01
    for now_s, reading in enumerate((0.2, 0.199, 0.198)):
        gauge.receive(now_s, reading, 0.001, 0.001, 0.0)
    for now_s in range(3, 43):  # after 10 s it has a goal, and is no longer assumed to gain
        gauge.receive(now_s, 0.198, 0.0, 0.001, 0.001 * (now_s < 13), True)
    gauge.receive(43, 0.198 + 40 * rate, 0.0, 0.001, 0.0)
    assert gauge.rate == pytest.approx(rate, rel=0.05)


def test_a_charger_that_has_failed_has_added_nothing():
    robot = Robot()
    assert robot.reports(0.2, DOCK, 1300) <= 0.2 and robot.view.batteries.chargers.failed


def test_a_reading_in_whole_percent_is_believed():
    robot = Robot()
    readings = [floor(100 * (0.9 - now_s / DRIVE_S)) / 100 for now_s in range(600)]
    assert [robot.reports(one, LANE) for one in readings] == pytest.approx(readings, abs=0.011)


def test_an_unknown_charge_is_not_estimated():
    robot = Robot()
    robot.reports(0.2, LANE, 100)
    assert isnan(robot.reports(nan, LANE))


def test_an_estimate_never_hides_a_report_that_the_monitor_has_missed():
    robot = Robot()
    robot.reports(0.2, LANE, 100)
    robot.view.put(0, DOCK, 0.2)
    assert robot.view.report('r0') is robot.view.reports[0]
