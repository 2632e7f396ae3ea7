# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a laser sees nothing: blind sectors in the way, and lasers that are frozen."""

from math import inf, nan, pi, radians

from hypothesis import given, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.edge.monitors.laser_faults import FrozenScanMonitor
from robot_swarm_orch.edge.ranging.coverage import GRID_M, LEG_M, unseen_ahead
from robot_swarm_orch.types import Scan

RADIUS, HALF = 0.4, 0.45


def unseen_from_m(lost, way=0.0):
    """Return where unseen floor begins along a way, if some beams of a full circle are lost."""
    ranges = np.full(360, inf)
    ranges[list(lost)] = nan
    places = unseen_ahead(Scan(ranges, 0.0, radians(1), 9.0, 0.0), way, RADIUS, RADIUS, HALF, 8.0)
    return np.abs(places).min(initial=inf)


def test_a_lone_lost_beam_passes():
    """And so do many, as long as each has neighbours that measure."""
    assert unseen_from_m([0]) == unseen_from_m(range(0, 360, 2)) == inf


@pytest.mark.tier('commit')
@given(st.integers(2, 120), st.floats(-3.1, 3.1))
def test_floor_is_unseen_from_where_a_leg_fits_between_two_beams_across_the_seam_too(count, way):
    lost = range(-(count // 2), count - count // 2)
    fits_m = max(RADIUS, LEG_M / radians(count + 1))
    assert fits_m <= unseen_from_m(lost) <= fits_m + GRID_M + 1e-9
    assert unseen_from_m(lost, pi) == inf
    assert unseen_from_m(lost, way) >= fits_m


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
