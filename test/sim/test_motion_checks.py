# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The checker for motion without progress."""

import pytest
from robot_swarm_orch.domain.stalls import Stall
from robot_swarm_orch.sim.checkers.motion_checks import LivelockAlertChecker, MotionChecker

LOW = 0.3


def findings(samples):
    """Return what the checker says about one robot, given (has_advanced, node, charge)."""
    checker = MotionChecker(['r1'], LOW)
    before = 0.0
    for time_s, (has_advanced, node, charge) in enumerate(samples):
        checker.feed(time_s, has_advanced, [node], [charge], [time_s and charge > before])
        before = charge
    return checker.violations


def test_a_robot_that_drives_back_and_forth_is_found():
    finding, = findings((False, node, 0.9) for node in 'ab' * 11)
    assert 'shuttling: r1 has come to a 11 times' in finding


@pytest.mark.parametrize('samples', [
    [(False, node, 0.9) for node in 'ab' * 10],
    [(False, 'a', 0.9)] * 100,
    [(step % 20 == 0, node, 0.9) for step, node in enumerate('ab' * 100)],
    [(False, node, 0.1 + 0.01 * step) for step, node in enumerate('ab' * 40)]],
    ids=['a few trips', 'standing', 'orders advance', 'it charges'])
def test_other_motion_is_no_finding(samples):
    assert not findings(samples)


@pytest.mark.parametrize('charges, is_found', [
    ((0.12, 0.121, 0.1, 0.06), True), ((0.12, 0.121, 0.07, 0.08), False),
    ((0.25, 0.2, 0.1, 0.05), False), ((0.2, 0.25, 0.6, 0.1), False)],
    ids=['drained', 'back in time', 'never on a charger', 'charged first'])
def test_a_battery_may_not_lose_half_of_what_it_had_on_a_charger(charges, is_found):
    found = findings((True, 'a', charge) for charge in charges)
    assert ['battery_falls: r1' in finding for finding in found] == [True] * is_found


@pytest.mark.parametrize('cause, times_s, is_found', [
    ('livelock', {12}, True), ('livelock', {9, 10, 11, 12}, False), ('livelock', {10, 12}, True),
    ('failed_robot', {12}, False)])
def test_a_livelock_alert_that_is_raised_after_the_faults_is_a_finding(cause, times_s, is_found):
    checker, stall = LivelockAlertChecker(10.0), Stall(('r1',), ('a',), 0, 60.0, cause, 'r1')
    for time_s in range(15):
        checker.feed(time_s, [stall] * (time_s in times_s))
    assert len(checker.violations) == is_found
