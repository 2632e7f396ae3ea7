# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A user's world and robot model in Gazebo; nothing here needs rendering."""

from math import inf, pi
import os
from pathlib import Path
import re

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.gazebo.user_model import UserModel
from robot_swarm_orch.sim.hardware.gazebo_models import scan_points
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion

EXAMPLE = (Path(__file__).parents[2] / 'examples' / 'gazebo_robots.sdf').read_text()
MODEL = re.search(r'<model name="r101">.*?</model>', EXAMPLE, re.DOTALL)[0]


def written(folder, old='', new=''):
    path = folder / 'robot.sdf'
    path.write_text(f'<sdf version="1.9">{MODEL.replace(old, new)}</sdf>')
    return str(path)


@pytest.mark.parametrize('old, new, message', [
    ('::DiffDrive', '::Other', 'no DiffDrive'),
    ('gz-sim-diff-drive-system', 'libgazebo_ros_diff_drive.so', 'Gazebo Classic'),
    ('gpu_lidar', 'imu', 'no gpu_lidar'),
    ('<sphere>', '<mesh><uri>model://no/such.dae</uri></mesh><sphere>', 'was not found'),
    ('<radius>0.35', '<radius>2', 'radius of 2.00 m'),
    ('acceleration>1<', 'acceleration>0.5<', 'allows 0.5')])
def test_unfit_model_is_refused(tmp_path, old, new, message):
    with pytest.raises(ConfigError, match=message):
        UserModel(written(tmp_path, old, new)).check_config(RobotConfig())


def test_scan_follows_the_mounting_pose_and_omits_the_body(tmp_path):
    model = UserModel(written(tmp_path, '0 0 0.25 0 0 0', f'0.2 0 0.25 0 0 {pi / 2}'))
    scan = {'angles': (0.0, pi), 'range_min': 0.05, 'ranges': [2.0, 0.1, inf]}
    assert scan_points(scan, model, (10.0, 0.0, 0.0)) == pytest.approx([10.2 + 2j])


def test_model_drives_beside_a_generated_robot_in_an_own_world(tmp_path, monkeypatch):
    try:
        check_physics('gazebo')
    except ConfigError as error:
        pytest.skip(str(error))
    monkeypatch.setenv('GZ_PARTITION', f'test_{os.getpid()}')
    (tmp_path / 'ground.sdf').write_text(
        '<sdf version="1.6"><model name="ground"><static>1</static><link name="l"><collision '
        'name="c"><geometry><plane/></geometry></collision></link></model></sdf>')
    (tmp_path / 'world.sdf').write_text('<sdf version="1.6"><world name="w"><include><uri>'
                                        'model://ground.sdf</uri></include></world></sdf>')
    (tmp_path / 'site.yaml').write_text(
        'name: s\nnodes: {a: [0, 0], b: [4, 0], c: [4, 4], d: [0, 4]}\n'
        'edges: [[a, b], [b, c], [c, d], [d, a]]\nplaces: {p: [parking, a], q: [parking, c]}\n')
    site = load_site(str(tmp_path / 'site.yaml'))
    world = World(site, site.place_robots(2), RobotConfig(), options=WorldOptions(
        physics='gazebo', gazebo_world=str(tmp_path / 'world.sdf'),
        gazebo_model=written(tmp_path), model_lidar=False))
    start = world.x + 1j * world.y
    for _ in range(40):
        for robot in (0, 1):
            world.command(robot, Motion(0.5, 0.0))
        world.step(0.05)
    assert abs(world.x + 1j * world.y - start) == pytest.approx([0.85, 0.85], abs=0.1)
    odometry = world.wheel_odometry(0).pose
    assert (odometry.x_m, odometry.y_m) == pytest.approx((world.x[0], world.y[0]), abs=0.1)
