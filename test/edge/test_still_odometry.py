# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Odometry that repeats itself is no news to a robot that moves, or is told to."""

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.edge.monitors.frozen_odometry import (
    FrozenOdometry, PAUSE_MAX_S, PAUSE_S, TOLD_M)
from robot_swarm_orch.types import Motion, Odometry, Pose, STANDSTILL

TICK_S = 0.1


def odometry(now_s, x=1.0, motion=STANDSTILL):
    """Return odometry of a moment."""
    return Odometry(Pose(x, 2.0, 0.0), motion, now_s)


def test_a_robot_that_stands_as_it_is_told_may_say_the_same_for_ever():
    watch = FrozenOdometry()
    for tick in range(100):
        watch.tell(STANDSTILL, TICK_S)
        assert watch.check(odometry(TICK_S * tick)).taken_s == TICK_S * tick


def test_values_that_say_that_it_moves_are_as_old_as_when_they_came_first():
    """A driver may say each of them a few times; then they age like silence."""
    watch, driving = FrozenOdometry(), Motion(1.0, 0.0)
    assert [watch.check(odometry(now_s, motion=driving)).taken_s for now_s in (1.0, 1.1, 1.2)] == [
        1.0, 1.0, 1.0]
    assert watch.frozen
    assert watch.check(odometry(1.3, 1.3, driving)).taken_s == 1.3 and not watch.frozen


@pytest.mark.tier('commit')
@given(st.floats(0.05, 2.0))
def test_a_base_that_does_not_move_is_told_to_for_a_short_way_only(speed):
    """Then there is a pause, which grows; what it may do blindly stays small."""
    watch, told_m, tries, was_fresh = FrozenOdometry(), 0.0, [], False
    watch.check(odometry(0.0))
    for tick in range(1, 3000):
        now_s = TICK_S * tick
        is_fresh = now_s - watch.check(odometry(now_s)).taken_s < 0.35
        if is_fresh:
            watch.tell(Motion(speed, 0.0), TICK_S)
            told_m += speed * TICK_S
        elif was_fresh:
            tries.append((now_s, told_m))
            told_m = 0.0
        was_fresh = is_fresh
    assert all(way <= TOLD_M + 0.5 * speed + 1e-9 for _, way in tries)
    pauses = [two[0] - one[0] for one, two in zip(tries, tries[1:])]
    assert pauses[0] >= PAUSE_S and pauses[-1] >= PAUSE_MAX_S and len(tries) < 12


def test_a_base_that_obeys_late_is_no_frozen_one():
    """Odometry changes before the base was told to go far."""
    watch = FrozenOdometry()
    for tick in range(3):
        watch.tell(Motion(0.1 * tick, 0.0), TICK_S)
        assert watch.check(odometry(TICK_S * tick)).taken_s == TICK_S * tick
    assert watch.check(odometry(0.3, 1.01, Motion(0.1, 0.0))).taken_s == 0.3 and not watch.frozen
