# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A user's world and robot model in Gazebo; nothing here needs rendering."""

from math import inf, pi
import os
from pathlib import Path
import re
import shutil
from xml.etree.ElementTree import fromstring

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.gazebo.rendering import check_rendering
from robot_swarm_orch.sim.gazebo.user_model import UserModel
from robot_swarm_orch.sim.gazebo.user_world import combined, read_world, SENSORS
from robot_swarm_orch.sim.hardware.gazebo_models import ranges_of, scan_points
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion, Pose

pytestmark = pytest.mark.tier('commit')

EXAMPLE = (Path(__file__).parents[2] / 'examples' / 'gazebo_robots.sdf').read_text()
MODEL = re.search(r'<model name="r101">.*?</model>', EXAMPLE, re.DOTALL)[0]
HALL = {'name': 's', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [4, 4], 'd': [0, 4]},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['d', 'a']],
        'places': {'p': ['parking', 'a'], 'q': ['parking', 'c']}}
FUEL = 'https://fuel.gazebosim.org/1.0/OpenRobotics/models'


@pytest.fixture
def gazebo(monkeypatch, tmp_path):
    try:
        check_physics('gazebo')
    except ConfigError as error:
        pytest.skip(str(error))
    monkeypatch.setenv('GZ_PARTITION', f'test_{os.getpid()}_{tmp_path.name}')


def sdf_file(path, content):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'<sdf version="1.6">{content}</sdf>')
    return str(path)


def world_of(east_m=0.0, **options):
    site = load_site({**HALL, 'nodes': {name: [x + east_m, y]
                                        for name, (x, y) in HALL['nodes'].items()}})
    return World(site, site.place_robots(2), RobotConfig(),
                 options=WorldOptions(physics='gazebo', model_lidar=False, **options))


def drive(world, seconds):
    for _ in range(round(seconds / 0.05)):
        for robot in (0, 1):
            world.command(robot, Motion(0.5, 0.0))
        world.step(0.05)


def written(folder, old='', new=''):
    path = folder / 'robot.sdf'
    path.write_text(f'<sdf version="1.9">{MODEL.replace(old, new)}</sdf>')
    return str(path)


@pytest.mark.parametrize('old, new, message', [
    ('::DiffDrive', '::Other', 'no DiffDrive'),
    ('gz-sim-diff-drive-system', 'libgazebo_ros_diff_drive.so', 'Gazebo Classic'),
    ('gpu_lidar', 'imu', 'no gpu_lidar'),
    ('<sphere>', '<mesh><uri>model://no/such.dae</uri></mesh><sphere>', 'was not found'),
    ('<radius>0.35', '<radius>2', 'radius of 2.000 m'),
    ('</model>', '<frame name="f"><pose relative_to="arm::l"/></frame><link name="tip"><pose '
     'relative_to="f"/><collision/></link><model name="arm"><pose>1 0 0 0 0 0</pose><link '
     'name="l"><collision><geometry><sphere><radius>0.5</radius></sphere></geometry></collision>'
     '</link></model></model>', 'radius of 1.500 m'),
    ('<min_angle>-3.14', '<min_angle>1.5', 'lidar of .*, laser, does not scan ahead'),
    ('<max>12', '<max>1.5', 'sees 1.50 m'),
    ('acceleration>1<', 'acceleration>0.5<', 'allows 0.5')])
def test_unfit_model_is_refused(tmp_path, old, new, message):
    with pytest.raises(ConfigError, match=message):
        UserModel(written(tmp_path, old, new)).check_config(RobotConfig())


def test_scan_follows_the_mounting_pose_and_omits_the_body(tmp_path):
    model = UserModel(written(tmp_path, '0 0 0.25 0 0 0', f'0.2 0 0.25 0 0 {pi / 2}'))
    scan = {'angles': (0.0, pi), 'range_min': 0.05, 'ranges': [2.0, 0.1, inf]}
    assert scan_points(scan, model, (10.0, 0.0, 0.0)) == pytest.approx([10.2 + 2j])


def test_what_the_lidar_of_a_model_does_not_scan_is_unknown(tmp_path):
    model = UserModel(written(tmp_path, '<min_angle>-3.14', '<min_angle>-1.2'))
    behind_right, right, ahead, left = ranges_of(np.array([2.0 + 0j]), model, 8, 8.0)[[1, 2, 4, 6]]
    assert np.isnan([behind_right, right]).all() and (ahead, left) == (2.0, inf)


def test_collision_meshes_and_polygon_footprints_count(tmp_path):
    (tmp_path / 'package.xml').write_text('<package><name>bot</name></package>')
    (tmp_path / 'fork.obj').write_text('v 0 0 0\nv 0.3 0 0\nv 0 0.1 0\n')
    model = UserModel(written(tmp_path, '</link>', (
        '<collision name="fork"><geometry><mesh><uri>package://bot/fork.obj</uri><scale>2 1 1'
        '</scale></mesh></geometry></collision></link>')))
    assert 0.6 <= model.radius_m < 1.0
    narrow = [[1.2, 0.2], [1.2, -0.2], [-1.2, -0.2], [-1.2, 0.2]]
    site = load_site({**HALL, 'footprint_radius_m': 1.3,
                      'robots': {'cart': {'names': 'r002', 'footprint': narrow}}})
    model.check_site(site, ['r001'])
    with pytest.raises(ConfigError, match='does not fit into the footprint of r002'):
        model.check_site(site, ['r001', 'r002'])


def test_a_world_is_read_as_gazebo_reads_it_and_its_walls_stay_solid(tmp_path):
    world = read_world(sdf_file(tmp_path / 'world.sdf', (
        '<!-- gz service --timeout 1 --><world name="w"><model name="ground_floor"><link name="l">'
        '<sensor gz:type="odometer"/><collision name="wall"><geometry><box/></geometry>'
        '</collision></link></model></world>')))
    text = combined('<sdf><world/></sdf>', world, [], False)
    assert 'gz:type="odometer"' in text and 'collide_bitmask' not in text


def test_urdf_is_converted_by_gazebo(tmp_path):
    inertial = ('<inertial><mass value="1"/><inertia ixx="1" iyy="1" izz="1" ixy="0" ixz="0" '
                'iyz="0"/></inertial>')
    wheels = ''.join(
        f'<link name="{side}_wheel">{inertial}</link><joint name="{side}" type="continuous">'
        f'<parent link="base"/><child link="{side}_wheel"/><origin xyz="0.1 {y} 0.1"/></joint>'
        for side, y in (('left', 0.2), ('right', -0.2)))
    path = tmp_path / 'robot.urdf'
    path.write_text(
        f'<robot name="r"><link name="base">{inertial}<collision><geometry><sphere radius="0.2"/>'
        f'</geometry></collision></link>{wheels}<link name="laser"/><joint name="mast" '
        'type="fixed"><parent link="base"/><child link="laser"/><origin xyz="0.3 0 0.4"/></joint>'
        '<gazebo reference="laser"><sensor name="lidar" type="gpu_lidar"/></gazebo><gazebo>'
        '<plugin filename="gz-sim-diff-drive-system" name="gz::sim::systems::DiffDrive">'
        '<left_joint>left</left_joint><right_joint>right</right_joint><wheel_radius>0.1'
        '</wheel_radius></plugin></gazebo></robot>')
    if not shutil.which('gz'):
        with pytest.raises(ConfigError, match="needs Gazebo's command gz"):
            UserModel(str(path))
        return
    model = UserModel(str(path))
    assert model.radius_m == pytest.approx(0.3)
    assert model.lidar_pose[:3, 3] == pytest.approx((0.2, 0.0, 0.4))


def test_fuel_models_and_lights_come_from_the_cache(tmp_path, monkeypatch):
    monkeypatch.setenv('GZ_FUEL_CACHE_PATH', str(tmp_path))
    path = sdf_file(tmp_path / 'world.sdf', '<world name="w">' + ''.join(
        f'<include><uri>\n {FUEL}/{name}\n</uri></include>' for name in ('Sun', 'Pallet Jack')
    ) + '</world>')
    with pytest.raises(ConfigError, match='models/Sun, which is not in .* cache: open'):
        read_world(path)
    models = tmp_path / 'fuel.gazebosim.org' / 'openrobotics' / 'models'
    sdf_file(models / 'sun' / '1' / 'model.sdf', '<light name="sun"/>')
    for version in ('9', '10'):
        folder = models / 'pallet%20jack' / version
        sdf_file(folder / 'model.sdf', '<model name="jack"><link name="l"><visual name="v">'
                 f'<geometry><mesh><uri>{FUEL}/pallet jack/{version}/files/a.dae</uri></mesh>'
                 '</geometry></visual></link></model>')
        (folder / 'a.dae').touch()
    world = read_world(path)
    assert [child.tag for child in world] == ['light', 'model']
    assert world.findtext('.//mesh/uri') == str(folder / 'a.dae')


@pytest.mark.parametrize('render', (False, True))
def test_models_that_bring_a_sensors_system_share_one(tmp_path, render):
    model = UserModel(written(tmp_path, '</model>', f'{SENSORS}</model>'))
    text = combined('<sdf><world/></sdf>', None,
                    [model.copy(name, (0.0, 0.0, 0.0)) for name in ('r001', 'r002')], render)
    assert text.count('::Sensors') == len(fromstring(text).findall('world/plugin')) == render


def test_model_drives_beside_a_generated_robot_on_a_raised_floor(tmp_path, gazebo):
    sdf_file(tmp_path / 'ground.sdf', (
        '<model name="ground"><static>1</static><link name="l"><inertial><inertia><ixx>9</ixx>'
        '</inertia></inertial><collision name="c"><geometry><box><size>20 20 0.06</size></box>'
        '</geometry></collision></link></model>'))  # with an inertia that Gazebo rejects
    world = world_of(gazebo_model=written(tmp_path), gazebo_world=sdf_file(
        tmp_path / 'world.sdf',
        '<world name="w"><include><uri>model://ground.sdf</uri></include></world>'))
    start = world.x + 1j * world.y
    drive(world, 2.0)
    assert abs(world.x + 1j * world.y - start) == pytest.approx([0.85, 0.85], abs=0.1)
    odometry = world.wheel_odometry(0).pose
    assert (odometry.x_m, odometry.y_m) == pytest.approx((world.x[0], world.y[0]), abs=0.1)


def test_model_and_generated_robot_cannot_drive_through_each_other(tmp_path, gazebo):
    world = world_of(2000.0, gazebo_model=written(tmp_path))  # beyond a floor around the origin
    world.bodies.put(0, Pose(2001.0, 2.0, 0.0))
    world.bodies.put(1, Pose(2002.4, 2.0, pi))
    drive(world, 2.0)
    touching_m = 0.35 + RobotConfig.footprint_radius_m
    assert world.x[1] - world.x[0] == pytest.approx(touching_m, abs=0.03)


def test_a_world_that_gazebo_rejects_is_named(tmp_path, gazebo):
    path = sdf_file(tmp_path / 'bad.sdf', '<world name="w"><model name="m"/></world>')
    with pytest.raises(ConfigError, match='Gazebo cannot load .*bad.sdf: see its output'):
        world_of(gazebo_world=path)


def test_a_machine_that_cannot_render_gets_advice(gazebo, monkeypatch):
    monkeypatch.delenv('DISPLAY', raising=False)
    monkeypatch.setenv('__EGL_VENDOR_LIBRARY_FILENAMES', '/no/driver.json')
    with pytest.raises(ConfigError, match='xvfb-run.*model_lidar:=false'):
        check_rendering()
