# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Compiles the simulator's Numba functions, or loads them from the cache, before time runs."""

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.tyres import Bases, Moving, roll
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.compiled import IS_COMPILED


def load_kernels(site: Site, robots: int) -> None:
    """Call each compiled function that a simulation of this fleet needs, on a world of its own."""
    if not IS_COMPILED:
        return
    world = World(site, site.place_robots(robots), RobotConfig(),
                  obstacles=[Obstacle(0.0, 0.0, 0.3, 'person')])
    world.step(world.options.step_s)
    world.scans()
    OverlapJudge(world.robots, 0.3).feed(world.time_s, world.x, world.y)
    body, wheels = np.ones(robots), np.ones((robots, 2))
    roll(Bases(body, body, body, 1.0, wheels, wheels), Moving(body, body, body), wheels, 0.01)
