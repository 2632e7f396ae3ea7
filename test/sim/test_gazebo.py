# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a Gazebo server of the simulation shows, and what becomes of it."""

import json
import os
from pathlib import Path
import subprocess
import sys
import time

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.operations.viz.shapes import IDLE, MODES, SEVERE
from robot_swarm_orch.sim.gazebo import engine, server
from robot_swarm_orch.sim.hardware.doors import Doors
from robot_swarm_orch.sim.hardware.obstacles import Obstacle, parse_obstacle
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, Motion

pytestmark = pytest.mark.tier('commit')

SITE = {'nodes': {'a': [0, 0], 'b': [30, 0]}, 'edges': [['a', 'b']]}
DOOR = {'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'places': {'shelf': ['storage', 'a'], 'park': ['parking', 'c']},
        'racks': [[-2, 1.1, 2, 2.1]], 'devices': {'gate': {'kind': 'door', 'nodes': ['b']}}}
# Does what a window does. It publishes its camera, or prints where the server shows its models.
WINDOW = """
from importlib import import_module
import json, select, sys
sys.path.insert(0, sys.argv[1])
from server import find
found = find()[0]
kind = lambda file, name: getattr(import_module(f'{found.messages}.{file}_pb2'), name)
node, Pose = import_module(found.transport).Node(), kind('pose', 'Pose')
if sys.argv[2:]:
    camera = node.advertise('/gui/camera/pose', Pose)
    while not select.select([0], [], [], 0.02)[0]:
        camera.publish(Pose(position={'x': -9.0, 'z': 2.0}, orientation={'w': 1.0}))
    sys.exit()
answered, Empty = False, kind('empty', 'Empty')
while not answered:
    answered, scene = node.request('/world/hall/scene/info', Empty(), Empty,
                                   kind('scene', 'Scene'), 500)
poses = []
node.subscribe(kind('pose_v', 'Pose_V'), '/world/hall/pose/info', poses.append)
while not poses:
    select.select([], [], [], 0.01)
names = [model.name for model in scene.model]
print(json.dumps({pose.name: [pose.position.x, pose.position.y, pose.position.z]
                  for pose in poses[0].pose if pose.name in names}))
"""


@pytest.fixture
def made(monkeypatch, request):
    """Return a world whose one robot Gazebo moves; skips where there is none."""
    try:
        check_physics('gazebo')
    except ConfigError as error:
        pytest.skip(str(error))
    monkeypatch.setenv('GZ_PARTITION', f'test_{os.getpid()}')  # other tests have servers, too
    world = World(load_site(getattr(request, 'param', SITE)), [('r001', 0)], RobotConfig(),
                  options=WorldOptions(physics='gazebo'))
    yield world
    if hasattr(world, 'bodies'):
        world.bodies._gazebo.close()


def window(*arguments):
    return subprocess.Popen(
        [os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable, '-c', WINDOW,
         str(Path(server.__file__).parent), *arguments], text=True, stdin=subprocess.PIPE,
        stdout=subprocess.PIPE, stderr=subprocess.PIPE,
        env={**os.environ, **engine.gazebo_environment()})


def seen():
    """Return the positions of the models in Gazebo's scene; skips without its messages."""
    out, error = window().communicate(timeout=30.0)
    if 'ModuleNotFoundError' in error:
        pytest.skip(f"Gazebo's Python modules for messages are not here: {error[-100:]}")
    return json.loads(out)


def expect_at(name, position, tolerance=1e-4):
    """Wait until Gazebo shows a model at a position; it moves models a few times a second."""
    deadline = time.monotonic() + 60.0
    while (there := seen().get(name)) != pytest.approx(position, abs=tolerance):
        assert time.monotonic() < deadline, there


def run(world, seconds):
    for _ in range(round(seconds / 0.1)):
        world.step(0.1)


def test_people_and_obstacles_are_seen_in_gazebo_while_they_are_there(made):
    made.obstacles = (parse_obstacle('5 5 0.4 person 0 2 walks 5 4.5 20 9'),
                      Obstacle(9.0, 5.0, 0.4))
    run(made, 1.5)
    assert sorted(seen()) == ['floor', 'robots', 'swarm_thing1', 'swarm_thing2']
    expect_at('swarm_thing1', [5.0, 4.5, 0.0])
    run(made, 0.7)
    assert sorted(seen()) == ['floor', 'robots', 'swarm_thing2']


def test_a_robot_shows_that_it_drives_carries_and_hears_nobody(made, monkeypatch):
    shown = {}
    monkeypatch.setattr(engine.Engine, 'paint',
                        lambda self, robot, part, color: shown.update({part: color}))
    for _ in range(10):
        made.command(0, Motion(1.0, 0.0))
        made.step(0.1)
    assert shown == {'lid': MODES[2]}
    for action, alpha in ((LoadAction.PICK, 1.0), (LoadAction.DROP, 0.0)):
        made.request_load(0, LoadRequest(action.name, action))
        run(made, 5.2)
        assert (shown['load'][3], shown['pallet'][3], shown['lid']) == (alpha, alpha, SEVERE)
    made.command(0, Motion(0.0, 0.0))
    run(made, 0.2)
    assert shown['lid'] == IDLE


@pytest.mark.parametrize('made', [DOOR], indirect=True, ids=[''])
def test_loads_and_doors_move_only_once_a_window_looks_at_them(made):
    doors = Doors(made.site, 2.0)
    made.request_load(0, LoadRequest('pick', LoadAction.PICK, place='shelf'))
    made.show_doors(doors)
    run(made, 5.2)
    assert sorted(seen()) == ['floor', 'places', 'racks', 'robots']
    with window('camera'):
        deadline = time.monotonic() + 60.0
        while made.bodies._gazebo.camera() is None:
            assert time.monotonic() < deadline
            made.step(0.02)
    made.show_doors(doors)
    made.request_load(0, LoadRequest('drop', LoadAction.DROP, place='shelf'))
    run(made, 2.5)
    x, y, z, *_ = made.bodies.display._placed['swarm_load1']
    assert 0.3 < y < 1.1 and z > 0.45  # lifted, on its way
    expect_at('swarm_load1', [x, y, z])
    expect_at('swarm_door1', [4.0, 0.0, 1.2])
    doors.doors['gate'].opened = 1.0
    made.show_doors(doors)
    run(made, 3.0)
    expect_at('swarm_door1', [4.0, 0.0, 2.4])
    expect_at('swarm_load1', [0.0, 1.55, 0.36], 0.01)  # on the shelf


def test_a_server_that_ends_stops_the_simulation_with_its_reason(made):
    made.bodies._gazebo._server.kill()
    with pytest.raises(InvariantError, match='the Gazebo server of the simulation exited'):
        made.step(1.0)


def test_a_world_that_is_gone_leaves_no_server(made):
    process = made.bodies._gazebo._server
    assert process.poll() is None
    del made.bodies
    assert process.poll() == 0


def test_without_gazebo_the_way_to_get_it_is_named(monkeypatch, tmp_path):
    monkeypatch.setenv('SWARM_GAZEBO_PYTHON', str(tmp_path / 'python'))
    with pytest.raises(ConfigError, match='cannot start .*python .SWARM_GAZEBO_PYTHON'):
        check_physics('gazebo')
    (tmp_path / 'python').write_text(f'#!/bin/sh\nexec {sys.executable} -I -S "$@"\n')
    (tmp_path / 'python').chmod(0o755)
    with pytest.raises(ConfigError, match="apt install ros-.*-gz-sim-vendor.*No module named 'gz"):
        check_physics('gazebo')
