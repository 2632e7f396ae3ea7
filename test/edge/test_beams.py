# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a laser sees nothing: blind sectors in the way, and lasers that are frozen."""

from math import inf, nan, pi, radians

from hypothesis import given, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.edge.monitors.laser_faults import (
    blind_sectors, FrozenScanMonitor, hidden_ahead_m, SMALL_M)

RADIUS, HALF = 0.4, 0.45


def sectors_of(lost, beams=360, first=-pi):
    """Return the blind sectors of a full circle in which some beams are lost."""
    mask = np.zeros(beams, bool)
    mask[[beam % beams for beam in lost]] = True
    return blind_sectors(mask, first, 2.0 * pi / beams)


def test_a_lone_lost_beam_passes():
    """And so do many, as long as each has neighbours that measure."""
    assert sectors_of([180]) == ()
    assert sectors_of(range(0, 360, 2)) == ()


def test_neighbouring_lost_beams_are_one_sector_across_the_seam_too():
    """The last beam of a full circle stands beside the first."""
    (first, last, hides_m), = sectors_of(range(-5, 6))
    assert (first, last) == pytest.approx((pi - radians(5), pi + radians(5)))
    assert hides_m == pytest.approx(SMALL_M / radians(10))


@given(st.integers(2, 120), st.floats(-3.1, 3.1))
def test_a_small_thing_that_hides_is_as_far_as_it_must_be_to_fit_between_two_beams(count, way):
    """The wider the sector, the nearer; ahead it stops the robot there, behind it does not."""
    sectors = sectors_of(range(180 - count // 2, 180 - count // 2 + count))
    (first, last, hides_m), = sectors
    assert hides_m * (last - first) == pytest.approx(SMALL_M)
    middle = 0.5 * (first + last)
    ahead = hidden_ahead_m(sectors, middle, RADIUS, HALF)
    assert ahead == pytest.approx(max(hides_m, RADIUS) - RADIUS)
    assert hidden_ahead_m(sectors, middle + pi, RADIUS, HALF) == inf
    assert hidden_ahead_m(sectors, way, RADIUS, HALF) >= ahead - 1e-9


def frost(scans, moves=True, patience_s=0.5):
    """Return the verdict after each of some scans, ten a second."""
    watch = FrozenScanMonitor(patience_s)
    return [watch.look(np.array(ranges, np.float32), 100.0 + 0.1 * index, moves)
            for index, ranges in enumerate(scans)]


SEEN = [2.0, 3.0, nan, inf, 1.0]


def test_a_laser_that_says_the_same_while_the_robot_moves_is_frozen():
    """After as long as a scan may be old; another scan acquits it."""
    verdicts = frost([SEEN] * 8 + [[2.0, 3.0, nan, inf, 1.001]])
    assert verdicts == [False] * 6 + [True] * 2 + [False]


def test_a_frozen_laser_stays_so_when_the_robot_stands():
    """Else it would creep on, blind, a little each time."""
    watch = FrozenScanMonitor(0.5)
    for index in range(20):
        watch.look(np.array(SEEN, np.float32), 0.1 * index, moves=index < 8)
    assert watch.frozen


@pytest.mark.parametrize('ranges, moves', [
    (SEEN, False), ([inf] * 9 + [2.0], True), ([20.0] * 9, True)])
def test_a_still_hall_an_empty_one_and_a_made_up_one_are_no_frost(ranges, moves):
    """A robot that stands may see the same for ever, and so may one that sees nothing."""
    assert not any(frost([ranges] * 50, moves))
