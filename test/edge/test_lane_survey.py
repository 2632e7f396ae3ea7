# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that passes by clears a report only if it sees the reported point free."""

from math import inf, pi

import numpy as np
import pytest
from robot_swarm_orch.edge.routes.lane_survey import LaneSurvey
from robot_swarm_orch.types import Mode, Odometry, Peer, Pose, Scan, STANDSTILL


@pytest.mark.parametrize('range_m, is_free', [(4.1, False), (inf, True)])
def test_an_obstacle_is_not_taken_for_part_of_the_robot_that_waits_before_it(range_m, is_free):
    ranges = np.full(360, inf)
    ranges[179:182] = range_m
    scan = Scan(ranges, -pi, pi / 180, 10.0, 0.0)
    waiting = Peer('r2', 1, 1, Mode.AUTOMATIC, Pose(4.0, 0.9, -pi / 2), STANDSTILL, 0.75, (), 0.0)
    survey = LaneSurvey(scan, 0.0, Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0), 0.75, [waiting])
    assert survey.is_spot_free(4.0 + 0j) == is_free
