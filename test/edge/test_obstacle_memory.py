# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When an obstacle of a point cloud is remembered and when it is forgotten, on drawn clouds."""

import numpy as np
import pytest
from robot_swarm_orch.edge.ranging.blind_zone import BlindZone
from robot_swarm_orch.edge.ranging.model import SensorModel
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.ranging.sensor import RangeSensor
from robot_swarm_orch.types import Motion, Odometry, Pose, STANDSTILL

HEIGHT_M = 0.5
# Boxes as their lowest and highest corner.
CARTON = (3.0, -0.2, 0.0), (3.4, 0.2, 0.3)
PERSON = (2.9, -0.1, 0.0), (3.1, 0.1, 1.8)
POST = (3.0, -0.05, 0.0), (3.1, 0.05, 0.35)
FORKS = (3.0, -0.3, 0.2), (4.0, 0.3, 0.26)
LIDAR = np.arange(-180, 180, 0.5), np.arange(-15, 16, 2)
DEPTH_CAMERA = np.arange(-40, 40, 0.5), np.arange(-29, 30, 1)


class Robot:
    """A sensor above a flat floor, whose beams are cast by the slab method."""

    def __init__(self, sensor=LIDAR, **model):
        self._around, self._up = (np.radians(one).ravel() for one in np.meshgrid(*sensor))
        self._sensor, self.now_s = RangeSensor(SensorModel(**model), 0.5), 0.0

    def look(self, x_m, *boxes, yaw_rad=0.0, odometry=None, more=(), blind_m=0.0, **vantage):
        """Return the distance to the nearest obstacle."""
        def rays(around):
            flat = np.cos(self._up)
            return np.column_stack((flat * np.cos(around), flat * np.sin(around),
                                    np.sin(self._up))) + 1e-9
        ways, origin = rays(self._around + yaw_rad), np.array([x_m, 0.0, HEIGHT_M])
        lengths = np.where(ways[:, 2] < 0.0, -HEIGHT_M / ways[:, 2], np.inf)
        for box in boxes:
            cuts = (np.array(box)[:, None] - origin) / ways
            enters, leaves = cuts.min(axis=0).max(axis=1), cuts.max(axis=0).min(axis=1)
            lengths = np.where((0.0 < enters) & (enters < leaves), np.minimum(lengths, enters),
                               lengths)
        self.now_s += 0.1
        lengths[lengths < blind_m] = np.nan
        odometry = odometry or Odometry(Pose(x_m, 0.0, yaw_rad), STANDSTILL, self.now_s)
        scan = self._sensor.read_cloud(
            np.vstack((rays(self._around) * lengths[:, None], *more)),
            (0.0, 0.0, HEIGHT_M, 0.0, 0.0, 0.0, 1.0), self.now_s, STANDSTILL,
            Vantage(odometry, **vantage))
        self.ahead_m = np.fmin.reduce(np.array_split(scan.ranges_m, 9)[4])
        return np.fmin.reduce(scan.ranges_m)

    def approach(self, *boxes, **more):
        return [self.look(x_m, *boxes, **more) for x_m in np.arange(0.0, 2.71, 0.1)][-1]


@pytest.mark.parametrize('sensor', [LIDAR, DEPTH_CAMERA], ids=['lidar', 'depth camera'])
@pytest.mark.parametrize('box', [CARTON, FORKS], ids=['carton', 'raised forks'])
def test_what_drops_below_the_lowest_beam_stays_until_that_floor_is_seen(sensor, box):
    robot = Robot(sensor)
    assert robot.approach(box) == pytest.approx(0.3, abs=0.05)
    for yaw_rad in np.linspace(0.0, 2.0 * np.pi, 60):
        assert robot.look(2.7, yaw_rad=yaw_rad) == pytest.approx(0.3, abs=0.05)
    assert [robot.look(x_m) for x_m in np.arange(2.7, 1.0, -0.1)][-1] == np.inf


def test_creeping_over_the_last_beam_that_hits_frees_nothing():
    robot = Robot()
    for x_m in np.arange(2.2, 2.3, 0.001):  # the lowest ring leaves the top at 2.254
        assert robot.look(x_m, CARTON) == pytest.approx(3.0 - x_m, abs=0.05)


def test_a_person_who_leaves_is_forgotten_at_once():
    robot = Robot()
    robot.approach(PERSON)
    assert robot.look(2.7) == np.inf


def test_a_person_who_steps_over_a_hidden_obstacle_does_not_take_it_along():
    robot = Robot()
    robot.approach(CARTON)
    robot.look(2.7, CARTON, ((3.0, -0.3, 0.0), (3.5, 0.3, 1.8)))
    assert robot.look(2.7, CARTON) == pytest.approx(0.3, abs=0.05)


def test_a_pallet_that_touches_a_post_does_not_count_as_its_foot():
    pallet, post = ((3.0, -0.2, 0.0), (3.8, 1.0, 0.144)), ((3.0, 1.0, 0.0), (3.2, 1.2, 2.0))
    robot = Robot()
    robot.approach(pallet, post)
    assert robot.ahead_m == pytest.approx(0.3, abs=0.05)


def test_beams_that_pass_beneath_forks_free_nothing_but_one_at_their_height_does():
    forks, robot = ((3.0, -0.3, 0.34), (4.0, 0.3, 0.4)), Robot()
    assert robot.approach(forks, blind_m=0.9) == pytest.approx(0.3, abs=0.05)
    assert [robot.look(x_m) for x_m in np.arange(2.7, 1.0, -0.02)][-1] == np.inf


def test_what_only_the_lowest_ring_has_met_is_forgotten_from_the_same_place():
    robot = Robot()
    assert robot.look(2.2, CARTON) == pytest.approx(0.8, abs=0.05)
    assert robot.look(2.2) == np.inf


@pytest.mark.parametrize('pose', [Pose(0.0, 0.0, 0.0), Pose(2.3, 0.0, 0.0), Pose(2.7, 0.0, 1.5)])
def test_odometry_that_jumps_moves_no_obstacle(pose):
    robot = Robot()
    robot.approach(CARTON)
    robot.look(2.7, CARTON, odometry=Odometry(pose, STANDSTILL, robot.now_s))
    assert robot.ahead_m == pytest.approx(0.3, abs=0.05)


def test_odometry_that_is_silent_while_the_robot_brakes_moves_no_obstacle():
    robot = Robot()
    robot.approach(CARTON)
    last = Odometry(Pose(2.7, 0.0, 0.0), Motion(0.4, 0.0), robot.now_s)
    for _ in range(30):
        robot.look(2.8, CARTON, odometry=last)
    robot.look(2.8, CARTON)
    assert robot.ahead_m == pytest.approx(0.2, abs=0.05)


@pytest.mark.parametrize('side', [1, -1])
def test_a_turn_that_begins_and_ends_abruptly_frees_nothing_that_is_hidden(side):
    robot = Robot()
    for x_m in np.arange(0.0, 2.21, 0.1):
        robot.look(x_m, POST, blind_m=0.9)
    yaw_rad = rate = 0.0
    for next_rate in side * np.array([2.0, 4.0, 6.0, 4.0, 2.0, 0.0, 0.0]):
        # The odometry is one tick newer than the cloud.
        next_rad = yaw_rad + 0.05 * (rate + next_rate)
        odometry = Odometry(Pose(2.2, 0.0, next_rad), Motion(0.0, next_rate), robot.now_s + 0.2)
        nearest_m = robot.look(2.2, POST, yaw_rad=yaw_rad, odometry=odometry, blind_m=0.9)
        assert nearest_m == pytest.approx(0.8, abs=0.05)
        yaw_rad, rate = next_rad, next_rate


def test_no_echo_frees_nothing_within_the_minimum_range():
    assert Robot(no_echo=('nan',)).approach(PERSON, blind_m=0.9) == pytest.approx(0.2, abs=0.05)


def test_nothing_is_remembered_where_the_robot_itself_is():
    robot = Robot()
    robot.approach(CARTON)
    assert robot.look(2.7, body_m=0.8) == np.inf


def test_another_robot_is_not_remembered():
    robot = Robot()
    for x_m in np.arange(0.0, 2.71, 0.1):
        robot.look(x_m, CARTON, robots=[(complex(3.2 - x_m), 0.5)])
    assert robot.look(2.7) == np.inf


def test_a_single_point_stops_the_robot_but_is_not_remembered():
    robot = Robot()
    assert robot.look(0.0, more=[(0.6, 0.0, -0.3)]) == pytest.approx(0.6, abs=0.01)
    assert robot.look(0.1) == np.inf


def test_a_blind_zone_beyond_the_memory_raises_the_stated_height():
    assert BlindZone(0.5, 0.123, 0.0, 0.1).lowest_object_m(0.1) == pytest.approx(0.112, abs=0.001)
    assert BlindZone(1.2, 0.123, 0.0, 0.1).lowest_object_m(0.1) == pytest.approx(0.474, abs=0.001)
