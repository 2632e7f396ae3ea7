# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a Gazebo server of the simulation shows, and what becomes of it."""

import os
from pathlib import Path
import subprocess
import sys

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.gazebo import engine, server
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion
from robot_swarm_orch.viz.shapes import IDLE, INK, LOAD, MODES, SEVERE

SITE = {'nodes': {'a': [0, 0], 'b': [30, 0]}, 'edges': [['a', 'b']]}
# Prints the models that the server shows to whoever asks, such as its window.
LOOK = """
from importlib import import_module
import sys, time
sys.path.insert(0, sys.argv[1])
from server import find
found = find()[0]
kind = lambda file, name: getattr(import_module(f'{found.messages}.{file}_pb2'), name)
node, Empty = import_module(found.transport).Node(), kind('empty', 'Empty')
answered = False
while not answered:
    answered, scene = node.request('/world/hall/scene/info', Empty(), Empty,
                                   kind('scene', 'Scene'), 500)
print(*sorted(model.name for model in scene.model))
"""


@pytest.fixture
def made(monkeypatch):
    """Return a world whose one robot Gazebo moves; skips where there is none."""
    try:
        check_physics('gazebo')
    except ConfigError as error:
        pytest.skip(str(error))
    monkeypatch.setenv('GZ_PARTITION', f'test_{os.getpid()}')  # other tests have servers, too
    return World(load_site(SITE), [('r001', 0)], RobotConfig(),
                 options=WorldOptions(physics='gazebo'))


def seen():
    """Return the names of the models in Gazebo's scene; skips without its messages."""
    python = os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable
    said = subprocess.run(
        [python, '-c', LOOK, str(Path(server.__file__).parent)], capture_output=True, text=True,
        env={**os.environ, **engine.gazebo_environment()}, timeout=30.0, check=False)
    if 'ModuleNotFoundError' in said.stderr:
        pytest.skip(f"Gazebo's Python modules for messages are not here: {said.stderr[-100:]}")
    return said.stdout.split()


def test_people_and_obstacles_are_seen_in_gazebo_while_they_are_there(made):
    made.obstacles = (Obstacle(5.0, 5.0, 0.4, 'person', 0.0, 1.0), Obstacle(9.0, 5.0, 0.4))
    made.step(0.5)
    assert seen() == ['floor', 'robots', 'thing1', 'thing2']
    made.step(0.6)
    made.step(0.1)
    assert seen() == ['floor', 'robots', 'thing2']


def test_a_robot_shows_that_it_drives_carries_and_hears_nobody(made, monkeypatch):
    shown = {}
    monkeypatch.setattr(engine.Engine, 'paint',
                        lambda self, robot, part, color: shown.update({part: color}))
    for _ in range(10):
        made.command(0, Motion(1.0, 0.0))
        made.step(0.1)
    assert shown == {'lid': MODES[2], 'load': INK}
    made.bodies.carry([100.0])
    made.bodies.advance(0.1, 0.0, 0.0)
    assert shown['load'] == LOAD
    made.step(3.0)
    made.step(0.1)
    assert shown == {'lid': SEVERE, 'load': INK}
    made.command(0, Motion(0.0, 0.0))
    made.step(0.1)
    assert shown['lid'] == IDLE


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
