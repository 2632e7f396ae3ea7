# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The opening that a scan shows along a lane."""

from math import inf

import numpy as np
import pytest
from robot_swarm_orch.edge.narrow.openings import GAP_MIN_M, opening_in, Section

BODY, SPAN_M, REACH_M = Section(0.25, 0.125, 0.25, 0.25), (-0.125, 1.75), 0.2


def wall(start, end):
    return np.linspace(start, end, 40)


@pytest.mark.parametrize('seed', range(100))
def test_the_chosen_offset_clears_all_points_well_before_a_block(seed):
    rng = np.random.default_rng(seed)
    points = rng.uniform(0.0, 1.7, 12) + 1j * rng.uniform(-1.0, 1.0, 12)
    opening = opening_in(points, BODY, SPAN_M, REACH_M)
    offset_m = np.clip(opening.offset_m(0.2), -REACH_M, REACH_M)
    passed = points[points.real < opening.blocked_m - 0.3]
    assert (np.abs(passed.imag - offset_m) >= 0.25 + GAP_MIN_M - 1e-9).all()


def test_a_slanted_closed_door_does_not_push_the_robot_to_a_wall():
    aisle = wall(0.45j, 2 + 0.45j), wall(-0.45j, 2 - 0.45j)
    opening = opening_in(np.concatenate((*aisle, wall(1 + 0.45j, 1.2 - 0.45j))), BODY, SPAN_M,
                         REACH_M)
    assert opening.offset_m(0.2) == pytest.approx(0.0)
    assert 1.0 < opening.blocked_m < 1.2 and opening.free_m < 0.1


def test_a_robot_may_leave_a_gap_that_it_would_not_enter():
    gap = np.array([0.3j, -0.3j])
    assert opening_in(gap - 0.05, BODY, SPAN_M, REACH_M).blocked_m == inf
    assert opening_in(gap + 0.5, BODY, SPAN_M, REACH_M)[2:] == pytest.approx((0.5, 0.6))
