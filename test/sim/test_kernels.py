# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulation node's compiled functions: who gets them, and that none compiles in a run."""

import subprocess
import sys

import pytest
from robot_swarm_orch.operations.bringup import compiled_simulator, FleetPlan, processes
from robot_swarm_orch.util.compiled import IS_COMPILED

# In a process of its own, since other tests compile the same functions for other arguments.
RUN = """
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.operations.bringup import compiled_simulator, default_site_file
from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.kernels import load_kernels
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Motion
from numba.core.dispatcher import Dispatcher
import numpy as np, os
site = load_site(default_site_file())
load_kernels(site, 2)
assert compiled_simulator.is_lidar_cached() or not os.access(compiled_simulator._CACHE, os.W_OK)
def refuse(function, signature):
    raise AssertionError(f'{function} is compiled for {signature}')
Dispatcher.compile = refuse
world = World(site, site.place_robots(50), RobotConfig(), obstacles=[
    Obstacle(5, 5, 0.3, 'forklift', from_s=0.5)])
judge = OverlapJudge(world.robots, world.radii_m)
for step in range(20):
    world.command(0, Motion(0.5, 0.1))
    world.step(0.05)
    world.scans(np.arange(25))
    judge.feed(world.time_s, world.x, world.y)
"""


def uses_numba(robots):
    plan = FleetPlan(site_file='s', data_dir='/d', simulate=True,
                     robots=tuple(f'r{number}' for number in range(robots)))
    return {spec.executable for spec in processes(plan)
            if dict(spec.environment)['NUMBA_DISABLE_JIT'] == '0'}


def test_only_a_large_simulation_whose_lidar_is_cached_starts_with_numba(tmp_path, monkeypatch):
    monkeypatch.setattr(compiled_simulator, '_CACHE', tmp_path)
    (tmp_path / 'scanner._cast-117.py27.nbi').touch()
    assert not uses_numba(100)
    (tmp_path / ('scanner._cast-117.py%d%d.nbi' % sys.version_info[:2])).touch()
    assert uses_numba(100) == uses_numba(50) == {'sim_node'}
    assert not uses_numba(49)


@pytest.mark.tier('commit')
@pytest.mark.skipif(not IS_COMPILED, reason='Numba is not installed')
def test_nothing_is_compiled_once_the_kernels_are_loaded(monkeypatch):
    monkeypatch.delenv('NUMBA_CACHE_DIR', raising=False)
    done = subprocess.run([sys.executable, '-c', RUN], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
