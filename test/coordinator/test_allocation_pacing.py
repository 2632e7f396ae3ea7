# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which allocation rounds are skipped."""

from robot_swarm_orch.coordinator.assignment.pacing import Pacing, round_period_s


def rounds(pacing, ticks, situation='same'):
    return [tick for tick in ticks if pacing.is_due(0.1 * tick, situation)]


def test_a_quiet_fleet_gets_two_rounds_a_second():
    assert rounds(Pacing(), range(20)) == [0, 1, 2, 3, 8, 13, 18]


def test_a_change_gets_its_rounds_at_once():
    pacing = Pacing()
    rounds(pacing, range(20))
    pacing.wake()
    assert rounds(pacing, range(20, 26)) == [20, 21, 22, 23]
    assert rounds(pacing, range(26, 32), 'other') == [26, 27, 28, 29]


def test_only_a_large_fleet_gets_fewer_rounds_and_never_fewer_than_a_quiet_one():
    assert [round_period_s(0.1, robots) for robots in (0, 200, 600, 1000, 4000)] == [
        0.1, 0.1, 0.3, 0.5, 0.5]
    assert round_period_s(2.0, 4000) == 2.0
