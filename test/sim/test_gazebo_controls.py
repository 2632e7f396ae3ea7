# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Pause, play, step, real-time factor and reset, through the services that Gazebo's GUI calls."""

from contextlib import ExitStack
import itertools
import json
from math import inf
import os
from pathlib import Path
import subprocess
import sys
import time

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.gazebo import engine, server
from robot_swarm_orch.sim.gazebo.controls import Requests
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, Motion

pytestmark = pytest.mark.tier('commit')

SITE = {'nodes': {'a': [0, 0], 'b': [30, 0], 'c': [0, 5], 'd': [30, 5]},
        'edges': [['a', 'b'], ['c', 'd'], ['b', 'd']]}
PARTITIONS = itertools.count()


def make(physics, drive='forces'):
    """Return a world with two robots; skip if its physics is not installed."""
    try:
        check_physics(physics)
    except ConfigError as error:
        pytest.skip(str(error))
    return World(load_site(SITE), [('r001', 0), ('r002', 2)], RobotConfig(), seed=3,
                 options=WorldOptions(physics=physics, drive=drive, pick_s=0.2),
                 obstacles=[Obstacle(9.0, 2.5, 0.4)])


@pytest.fixture(params=['forces', 'wheels'])
def world(request, monkeypatch):
    """Return a world in a Gazebo partition of its own."""
    monkeypatch.setenv('GZ_PARTITION', f'controls_{os.getpid()}_{next(PARTITIONS)}')
    made = make('gazebo', request.param)
    yield made
    made.bodies._gazebo.close()


@pytest.fixture
def user(world):
    """Return a function that sends a command to `gazebo_user.py` and returns the reply."""
    def start(role):
        process = stack.enter_context(subprocess.Popen(
            [os.environ.get('SWARM_GAZEBO_PYTHON') or sys.executable,
             str(Path(__file__).with_name('gazebo_user.py')), str(Path(server.__file__).parent),
             role], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            env={**os.environ, **engine.gazebo_environment()}))
        stack.callback(process.kill)
        return process

    def ask(command, **fields):
        process = viewer if command in ('stats', 'drawn') else caller
        print(json.dumps([command, fields]), file=process.stdin, flush=True)
        return json.loads(process.stdout.readline())

    with ExitStack() as stack:
        viewer, caller = start('viewer'), start('caller')
        if not (viewer.stdout.readline() and caller.stdout.readline()):
            pytest.skip("Gazebo's Python modules for messages are not installed")
        ask('stats')  # discovery is complete
        yield ask


def until(condition):
    """Wait for a condition, which itself waits for Gazebo."""
    deadline = time.monotonic() + 30.0
    while not condition():
        assert time.monotonic() < deadline, 'timed out'


def requested(world, user, wanted=lambda requests: requests != Requests()):
    """Return the merged requests once they are what is `wanted`."""
    merged = {}

    def arrived():
        user('stats')
        merged.update({name: value for name, value in world.poll_controls()._asdict().items()
                       if value != Requests._field_defaults[name]})
        return wanted(Requests(**merged))

    until(arrived)
    return Requests(**merged)


def shows(user, paused, time_s):
    """Wait until Gazebo displays a state; running, it stamps a step before executing it."""
    until(lambda: (stats := user('stats'))['paused'] == paused
          and -1e-6 < stats['time_s'] - time_s < (1e-6 if paused else 0.021))


def drive(world, seconds):
    """Let the first robot drive an arc and the second one pick; return all that can be read."""
    world.request_load(1, LoadRequest(action_id='a', action=LoadAction.PICK, order_id='o'))
    for _ in range(round(seconds / 0.05)):
        world.command(0, Motion(1.0, 0.1))
        world.step(0.05)
    return np.array([world.time_s, world.truth.driven_m, len(world.drain()), *world.x, *world.y,
                     *world.yaw, *world.v, *world.battery, world.random_mass_kg(),
                     world.load(1).carrying,
                     world.odometry(0).pose.x_m, world.wheel_odometry(0).pose.x_m])


def test_pause_step_and_play_are_reported_and_only_the_world_advances_the_physics(world, user):
    drive(world, 1.0)
    assert user('control', pause=True)
    assert requested(world, user) == Requests(paused=True)
    shows(user, True, 1.0)
    speed, x, step_s = world.v[0], world.x[0], world.bodies._step_s
    for steps in (1, 10):
        user('control/state', world_control={'pause': True, 'multi_step': steps})
        assert requested(world, user) == Requests(step_s=pytest.approx(steps * step_s))
        shows(user, True, world.time_s)
        world.command(0, Motion(1.0, 0.1))
        world.step(steps * step_s)
        shows(user, True, world.time_s)
        until(lambda: user('drawn') == pytest.approx(world.time_s))
    assert world.x[0] - x == pytest.approx(11 * step_s * speed, rel=0.25)
    user('control', pause=False)
    assert requested(world, user) == Requests(paused=False)
    shows(user, False, world.time_s)


@pytest.mark.tier('rotation')
def test_a_pause_from_elsewhere_is_displayed_and_changes_no_trajectory(world, user):
    expected = drive(world, 1.0)
    world.reset()
    world.show_paused(True)
    shows(user, True, 0.0)
    assert drive(world, 1.0) == pytest.approx(expected, abs=1e-4)
    shows(user, True, 1.0)
    world.show_paused(False)
    shows(user, False, 1.0)
    assert world.poll_controls() == Requests()


def test_a_real_time_factor_is_reported_once_and_gazebo_does_not_pace(world, user):
    for factor, speed in ((2.0, 2.0), (1e6, inf), (0.01, 0.01)):
        user('set_physics', real_time_factor=factor, max_step_size=0.004)
        assert requested(world, user) == Requests(speed=speed)
    deadline = time.monotonic() + 120.0  # paced, it takes 200 s
    drive(world, 2.0)
    assert time.monotonic() < deadline
    shows(user, False, 2.0)
    assert world.poll_controls() == Requests()


@pytest.mark.parametrize('pause', [True, False])
def test_a_reset_in_gazebo_freezes_the_robots_until_the_world_is_reset(world, user, pause):
    process = world.bodies._gazebo._server
    expected = drive(world, 2.0)
    for _ in range(2):
        x = world.x.copy()
        world.show_paused(False)
        shows(user, False, 2.0)
        user('control', pause=pause, reset={'all': True})
        assert requested(world, user, lambda requests: requests.reset) == Requests(
            paused=pause or None, reset=True)
        drive(world, 0.2)
        assert world.x == pytest.approx(x, abs=0.02) and not world.v.any()
        world.reset()
        shows(user, pause, 0.0)
        assert drive(world, 2.0) == pytest.approx(expected, abs=1e-4)
    assert world.bodies._gazebo._server is process and world.poll_controls() == Requests()


@pytest.mark.tier('rotation')
def test_robots_continue_from_where_they_were_if_a_reset_is_ignored(world, user):
    drive(world, 2.0)
    x = world.x[0]
    user('control', reset={'all': True})
    assert requested(world, user) == Requests(reset=True)
    for _ in range(60):
        drive(world, 0.05)
        assert world.x[0] > x - 0.02 and abs(world.v[0]) < 1.1
    assert world.x[0] > x + 0.5
    shows(user, False, 5.0)


def test_polling_notices_that_the_server_has_ended(world):
    world.bodies._gazebo._server.kill()
    world.bodies._gazebo._server.wait()
    with pytest.raises(InvariantError, match='the Gazebo server of the simulation exited'):
        world.poll_controls()


@pytest.mark.parametrize('physics', ['kinematic', 'mujoco'])
def test_other_physics_have_no_controls_and_reset_to_a_new_world(physics):
    world = make(physics)
    expected = drive(world, 1.0)
    world.show_paused(True)
    assert world.poll_controls() == Requests()
    world.reset()
    assert (drive(world, 1.0) == expected).all()
