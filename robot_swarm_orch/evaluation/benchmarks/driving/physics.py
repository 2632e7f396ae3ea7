# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What physics costs: CPU time for 100 ms of a world, in steps of 20 ms, with all robots driving.

The time of Gazebo's server is added to each span alike. In the comparison with another checkout
each robot also picks or drops a load every 40 s, as in the busy demo. Both checkouts then run at
the same time on one core, so that other load on the machine affects them alike.
"""

from concurrent.futures import ThreadPoolExecutor
import os
import time
from typing import Any

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import PhysicsOptions
from robot_swarm_orch.evaluation.benchmarks.figures import medians, quantile
from robot_swarm_orch.evaluation.benchmarks.harness import family_cpu_s, timed
from robot_swarm_orch.evaluation.benchmarks.other_python import in_checkout
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, Motion
from robot_swarm_orch.util.documents import Document

_SPANS, _STEPS, _STEP_S = 100, 5, 0.02
_ROBOTS, _WARM_UP_TICKS, _TICKS = 100, 150, 300
# Robots drive circles of half a metre, so that they stay where they are and always accelerate.
_MOTION = Motion(0.3, 0.6)


def _world(robots: int, **options: Any) -> Any:
    site = load_site(default_site_file())
    return World(site, site.place_robots(robots), RobotConfig(), 1, WorldOptions(**options))


def _tick_s(world: Any) -> float:
    """Drive all robots for 100 ms; return this thread's CPU time for the steps."""
    for robot in range(len(world.robots)):
        world.command(robot, _MOTION)
    return timed(lambda: [world.step(_STEP_S) for _ in range(_STEPS)])[0]


def measure(robots: int, physics: str, drive: str) -> Document:
    """Return the CPU time of a span, and how much of it other processes take."""
    world = _world(robots, physics=physics, drive=drive,
                   slippery_patches=0 if physics == 'kinematic' else 400)
    before_s = family_cpu_s() - time.process_time()
    spans_s = [_tick_s(world) for _ in range(_SPANS)]
    others_s = max(0.0, family_cpu_s() - time.process_time() - before_s) / _SPANS
    return {'p50_s': quantile(spans_s, 0.5) + others_s,
            'p99_s': quantile(spans_s, 0.99) + others_s, 'other_processes_s': others_s}


def gazebo_factor(watched: bool) -> float:
    """Return simulated time over the CPU time of the simulator and Gazebo's server."""
    world = _world(_ROBOTS, physics='gazebo')
    if watched:
        world.bodies._gazebo._camera = [50.0, 30.0, 45.0, 0.0, 0.0, -1.0]
    for tick in range(-_WARM_UP_TICKS, _TICKS):
        if tick == 0:
            began_s = family_cpu_s()
        if tick % 4 == 0:
            robot = tick // 4 % (_ROBOTS // 2)
            action = LoadAction.DROP if world.load(robot).carrying else LoadAction.PICK
            world.request_load(robot, LoadRequest(str(tick), action, 'order', ''))
        _tick_s(world)
    return _STEPS * _STEP_S * _TICKS / (family_cpu_s() - began_s)


def build_report(options: PhysicsOptions) -> Document:
    """Measure each engine, or Gazebo beside another checkout."""
    if not options.against:
        return {f'{robots} robots': {
            f'{physics} {drive}': measure(robots, physics, drive) for physics in options.engines
            for drive in ('forces', 'wheels') if drive == 'forces' or physics == 'gazebo'}
            for robots in options.robots}
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    with ThreadPoolExecutor(2) as pool:
        factors = [list(pool.map(lambda checkout: in_checkout(
            checkout, gazebo_factor, options.watched,
            GZ_PARTITION=f'rate_{os.getpid()}_{bool(checkout)}'), (options.against, '')))
            for _ in range(options.rounds)]
    return medians([(old, new, new / old) for old, new in factors], 'earlier', 'now', 'ratio')
