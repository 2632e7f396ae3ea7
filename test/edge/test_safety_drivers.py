# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A third-party driver that ignores its limits is held to them before `cmd_vel`."""

from math import inf, nan
from types import SimpleNamespace

import pytest

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.track.nearest_node import STRAY_MPS
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion, Odometry, Pose, Safety, STANDSTILL

CONFIG = RobotConfig(speed_mps=1.5, yaw_rate_radps=1.5)
LANE = {'name': 'lane', 'nodes': {'a': [0, 0], 'b': [6, 0]}, 'edges': [['a', 'b']]}


def sent(wanted, allowed_mps=1.5, site=LANE, route=(0, 1), left_m=0.0, error_m=0.0):
    """Return what goes to the base when a driver insists on `wanted`."""
    base = Track(Roadmap(load_site(site)), CONFIG, route).base(frozenset(route), 0.0, 0.0)
    guide = DriverLimits(SimpleNamespace(drive=lambda *_: wanted), CONFIG)
    return guide.drive(Odometry(Pose(0.0, left_m, 0.0), STANDSTILL, 0.0, error_m), base,
                       Safety(allowed_mps))


@pytest.mark.parametrize('wanted, expected', [
    (Motion(0.0, 5.7), Motion(0.0, 1.5)), (Motion(1.0, -6.0), Motion(0.25, -1.5)),
    (Motion(1.0, 1.5), Motion(1.0, 1.5)), (Motion(1.0, inf), STANDSTILL),
    (Motion(1.0, nan), STANDSTILL)])
def test_the_yaw_rate_is_limited_and_the_curvature_kept(wanted, expected):
    assert sent(wanted) == expected


def test_a_driver_that_is_told_to_stop_cannot_turn_on_the_spot():
    assert sent(Motion(0.0, 1.0), allowed_mps=0.0, route=(0,)) == STANDSTILL


def test_the_speed_limit_of_a_lane_holds_for_a_driver_that_ignores_it():
    slow = {**LANE, 'edges': [['a', 'b', 'both', 0.4]]}
    assert sent(Motion(1.5, 0.0), site=slow).speed_mps == pytest.approx(0.4)


@pytest.mark.parametrize('left_m, error_m, creeps', [
    (0.04, 0.0, False), (-0.06, 0.0, True), (0.04, 0.05, True), (0.2, 0.0, True)])
def test_a_driver_near_the_edge_of_its_lane_is_slowed_to_what_is_allowed_beside_it(
        left_m, error_m, creeps):
    speed_mps = sent(Motion(1.5, 0.0), left_m=left_m, error_m=error_m).speed_mps
    assert 0.0 < speed_mps < STRAY_MPS if creeps else speed_mps == 1.5
