# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The bundled robots, other people's files, and the footprints that sites take from them."""

from itertools import product
import os
from pathlib import Path
import shutil
import struct
import subprocess
import sys

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.sim.hardware.mujoco_model import load_mujoco, NoPhysics
from robot_swarm_orch.sim.hardware.obstacles import LASER_HEIGHT_M
from robot_swarm_orch.sim.hardware.wheels import BASE_KG, Chassis, WHEEL_RADIUS_M
from robot_swarm_orch.site.description import BUNDLED, description_of, load_description
from robot_swarm_orch.site.description.poses import matrix_of
from robot_swarm_orch.site.loading import load_site, site_in, unpacked
from robot_swarm_orch.site.vehicles.footprints import Footprint
from scipy.spatial.transform import Rotation

HALL = {'nodes': {'a': [0, 0], 'b': [8, 0]}, 'edges': [['a', 'b']]}
TRUCK = [[0.7, 0.35], [0.7, -0.35], [-0.8, -0.35], [-0.8, 0.35]]
CORNERS = list(product((-0.5, 0.5), repeat=3))


def site_with(**kind):
    return load_site({**HALL, 'robots': {'kind': {'names': '*', **kind}}})


def body(geometry, more=''):
    return (f'<robot name="r" xmlns:xacro="http://www.ros.org/wiki/xacro"><link name="base_link">'
            f'<collision><geometry>{geometry}</geometry></collision></link>{more}</robot>')


def written(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding='utf-8-sig')
    return path


def covers(polygon, points):
    return Footprint(polygon, polygon, 0.1).covers(points, tolerance_m=1e-6)


@pytest.mark.parametrize('kind', (
    {}, {'footprint_radius_m': 0.12}, {'footprint': TRUCK},
    {'footprint': [[1.6, 0.3], [1.6, -0.3], [-0.4, -0.5], [-0.4, 0.5]]}))
def test_bundled_robots_pass_check_urdf_at_any_size(kind, tmp_path):
    folder = Path(os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable).parent
    checker = shutil.which('check_urdf') or shutil.which('check_urdf', path=folder)
    if not checker:
        pytest.skip('check_urdf is not installed: .ci/gazebo installs it')
    path = tmp_path / 'robot.urdf'
    path.write_text(description_of(site_with(**kind), 'r1').urdf)
    done = subprocess.run([checker, path], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (0, '')


@pytest.mark.parametrize('radius_m', (0.3, RobotConfig().footprint_radius_m))
def test_the_default_robot_agrees_with_the_simulated_one(radius_m):
    camera = DetectorOptions()
    robot = description_of(load_site(HALL), 'r1', radius_m)
    joints = {joint.child: joint for joint in robot.joints}
    tire = next(visual for visual in robot.visuals if visual.name == 'left_tire')
    assert 0.95 * radius_m < robot.radius_m <= radius_m
    assert robot.mass_kg == BASE_KG
    assert tire.size[0] == tire.xyz[2] == WHEEL_RADIUS_M
    assert 2.0 * tire.xyz[1] == pytest.approx(Chassis(radius_m).track_m)
    assert joints['laser'].xyz == (0.0, 0.0, LASER_HEIGHT_M)
    assert joints['camera_link'].xyz == (camera.camera_forward_m, 0.0, camera.camera_height_m)
    assert joints['camera_link'].rpy == (0.0, camera.camera_pitch_rad, 0.0)


@pytest.mark.parametrize('name', BUNDLED)
def test_a_bundled_robot_is_scaled_into_the_polygon_of_its_type(name):
    polygon = ((1.6, 0.3), (1.6, -0.3), (-0.4, -0.5), (-0.4, 0.5))
    robot = description_of(site_with(description=name, footprint=polygon), 'r1')
    assert robot.name == name and robot.radius_m > 0.9
    assert Footprint(polygon, polygon, 0.1).covers(robot.footprint, tolerance_m=0.03)


@pytest.mark.parametrize('seed', range(10))
def test_poses_agree_with_mujoco_and_the_footprint_contains_all_geometry(seed, tmp_path):
    try:
        mujoco, rng = load_mujoco(), np.random.default_rng(seed)
    except NoPhysics as error:
        pytest.skip(str(error))

    def origin():
        xyz, rpy = (' '.join(map(str, rng.uniform(-most, most, 3))) for most in (0.5, 3.0))
        return f'<origin xyz="{xyz}" rpy="{rpy}"/>'

    shapes = ('<box size="0.6 0.4 0.2"/>', '<cylinder radius="0.2" length="0.7"/>',
              '<sphere radius="0.3"/>')
    text = '<robot name="r"><link name="l0"/>' + ''.join(
        f'<link name="l{n}"><collision name="c{n}">{origin()}<geometry>{shape}</geometry>'
        f'</collision></link><joint name="j{n}" type="continuous"><parent link="l{n - 1}"/>'
        f'<child link="l{n}"/>{origin()}</joint>' for n, shape in enumerate(shapes, 1)
    ) + '</robot>'
    robot = load_description(written(tmp_path / 'r.urdf', text))
    model = mujoco.MjModel.from_xml_string(text)
    data = mujoco.MjData(model)
    mujoco.mj_kinematics(model, data)
    rim = [(0.2 * np.cos(a), 0.2 * np.sin(a), z) for a in np.arange(0, 6.3, 0.2)
           for z in (-0.35, 0.35)]
    ball = Rotation.random(200, seed).apply((0.3, 0.0, 0.0))
    for shape, points in zip(robot.collisions, (np.multiply(CORNERS, (0.6, 0.4, 0.2)), rim, ball)):
        geom = data.geom(shape.name)
        turn = geom.xmat.reshape(3, 3)
        assert matrix_of(shape.xyz, shape.rpy)[:3] == pytest.approx(
            np.column_stack([turn, geom.xpos]), abs=1e-6)
        assert covers(robot.footprint, (points @ turn.T + geom.xpos)[:, :2])


@pytest.mark.parametrize('name, content', (
    ('a.STL', b'solid'.ljust(80) + struct.pack('<I12fH', 1, 0, 0, 1, 1, 0, 0, 0, 1, 0, *[0] * 4)),
    ('b.stl', b'solid\n vertex 1 0 0\n vertex 0 1 0\n vertex 0 0 0\nendsolid'),
    ('c.obj', b'v 1 0 0\r\nv 0 1 0\r\nv 0 0 0\r\nvn 9 9 9\r\n'),
    ('d.dae', b'<COLLADA xmlns="urn:c"><asset><unit meter="0.1"/></asset><geometry id="g">'
     b'<source id="s"><float_array>0 0 0 -10 10 0 -10 0 0</float_array></source><vertices>'
     b'<input semantic="POSITION" source="#s"/></vertices></geometry><visual_scene><node>'
     b'<translate>10 0 0</translate><instance_geometry url="#g"/></node></visual_scene>'
     b'</COLLADA>')), ids=lambda value: value if isinstance(value, str) else '')
def test_collision_meshes_are_found_in_their_package(name, content, tmp_path):
    written(tmp_path / 'package.xml', '<package><name>bot</name></package>')
    (tmp_path / name).write_bytes(content)
    for uri in (f'package://bot/{name}', f'../{name}'):
        robot = load_description(written(
            tmp_path / 'urdf' / 'r.urdf', body(f'<mesh filename="{uri}" scale="2 1 1"/>')))
        assert covers(robot.footprint, ((2, 0), (0, 1), (0, 0)))
        assert not covers(robot.footprint, [(1.5, 0.5)])


@pytest.mark.parametrize('text, words', (
    ('\n<!--\n--><robot', 'not valid XML.*line 3'), ('<sdf/>', 'give a URDF file'),
    (body('<box size="1,0 1 1"/>'), 'link base_link: size of <box>'),
    (body('<box size="1 1 1"/>', '<link name="x"/>'), 'have no parent'),
    (body('<mesh filename="package://no/a.stl"/>'), 'was not found.*`footprint`'),
    (body('<mesh filename="a.glb"/>'), 'not STL, OBJ or DAE.*`footprint`'),
    ('<robot><link name="a"/></robot>', 'no collision geometry')))
def test_a_wrong_file_is_rejected_with_its_name_and_the_reason(text, words, tmp_path):
    with pytest.raises(ConfigError, match=f'r.urdf.*{words}'):
        load_description(written(tmp_path / 'r.urdf', text)).footprint


def test_a_file_is_read_as_ros_reads_it(tmp_path):
    text = body('<box size="1 0.8 1"/>', '<!-- ---- --><gazebo><sensor gz:type="x"/></gazebo>')
    robot = load_description(written(
        tmp_path / 'r.urdf', text.replace('<robot', '<robot xmlns="http://www.ros.org"')))
    assert robot.footprint[0] == (0.5, 0.4) and '<sensor gz:type="x"' in robot.urdf


def test_xacro_finds_a_package_that_is_not_installed(tmp_path, monkeypatch):
    pytest.importorskip('xacro')
    written(tmp_path / 'package.xml', '<package><name>bot</name></package>')
    written(tmp_path / 'more.xacro', '<robot><link name="mast"/></robot>')
    path = written(tmp_path / 'r.xacro', body('<box size="${2 * 0.5} 0.4 1"/>', (
        '<xacro:include filename="$(find bot)/more.xacro"/><joint name="j" type="fixed">'
        '<parent link="base_link"/><child link="mast"/></joint>')))
    assert load_description(path).footprint[0] == (0.5, 0.2)
    monkeypatch.setitem(sys.modules, 'xacro', None)
    with pytest.raises(ConfigError, match='pip install "xacro>='):
        load_description(path)


def test_a_description_gives_the_same_site_as_its_polygon():
    assert site_with(description='forklift').hash == site_with(footprint=TRUCK).hash
    assert description_of(site_with(footprint=TRUCK), 'r1') is load_description('forklift')
    with pytest.raises(SiteError, match='robot type kind: unknown robot description'):
        site_with(description='forklif')


def test_other_machines_do_not_need_the_file(tmp_path):
    urdf = written(tmp_path / 'r.urdf', body('<box size="1 0.8 1"/>'))
    site = load_site(written(tmp_path / 'site.yaml', repr(
        {**HALL, 'robots': {'kind': {'names': '*', 'description': 'r.urdf'}}})))
    assert site.polygon_of('r1').empty[0] == (0.5, 0.4)
    assert description_of(site, 'r1').name == 'r'
    with pytest.raises(SiteError, match='add a `footprint`'):
        site_with(description=str(urdf))  # as a browser would send it
    urdf.unlink()
    received = site_in(unpacked(site.source))
    assert received.hash == site.hash


@pytest.mark.parametrize('text, words', (
    ('', 'does not exist on this machine: copy it'), ('<robot', 'is not valid XML')))
def test_an_unusable_file_is_an_error_or_one_warning(text, words, tmp_path):
    if text:
        written(tmp_path / 'r.urdf', text)
    site, warnings = site_with(description=str(tmp_path / 'r.urdf'), footprint=TRUCK), []
    with pytest.raises(ConfigError, match=f'robot r1: .*r.urdf {words}'):
        description_of(site, 'r1')
    for robot in ('r1', 'r2'):
        assert description_of(site, robot, warn=warnings.append).name == 'forklift'
    assert len(warnings) == 1 and words in warnings[0]
