# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes a picture of a scenario in Gazebo's real window, once a robot of the largest type is loaded.

    python test/sim/gazebo_scenario_picture.py examples/scenarios/forklift_warehouse.yaml out.png

See `gazebo_window.py` for what it needs.
"""

from cmath import rect
from dataclasses import replace
import os
import sys

from gazebo_window import Window
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


def with_physics(scenario, **options):
    """Return a scenario with other options of its world."""
    cluster = scenario.script.options
    cluster = replace(cluster, world=replace(cluster.world, **options))
    return replace(scenario, script=replace(scenario.script, options=cluster))


def in_the_open(world):
    """Return a loaded robot of the largest size that is away from all racks, or None."""
    racks = world.site.racks
    return next((robot for robot, at in enumerate(zip(world.x, world.y))
                 if world.radii_m[robot] == world.radii_m.max() and world.load(robot).carrying
                 and not ((racks[:, :2] - 1.4 < at) & (at < racks[:, 2:] + 1.4)).all(axis=1).any()
                 and abs(world.v[robot]) + abs(world.w[robot]) > 0.3), None)


def take(scenario, path):
    os.environ['GZ_PARTITION'] = f'pictures_{os.getpid()}'
    run = Run(with_physics(load_scenario(scenario), physics='gazebo'))
    world = run.fleet.world
    while (robot := in_the_open(world)) is None:
        assert run._advance(10) and world.time_s < 600.0, 'no robot came out with a load'
    at, (x0, y0, x1, y1) = complex(world.x[robot], world.y[robot]), world.site.bounds
    outwards = 0.5 if at.imag > 0.5 * (y0 + y1) else -0.5
    eye = at + rect(7.0, 3.14 * outwards + (0.5 if (at.real > 0.5 * (x0 + x1)) == (outwards < 0.0)
                                            else -0.5))
    print(f'{world.time_s:.1f} s: {world.robots[robot]} at ({at.real:.1f}, {at.imag:.1f}); '
          f'violations: {run.fleet.judges.violations()}', flush=True)
    with Window() as window:
        window.fill_screen()
        window.save(path, 3.0)  # the camera can be moved once the scene is there
        window.look((eye.real, eye.imag, 4.0), (at.real, at.imag, 0.5))
        window.save(path)


if __name__ == '__main__':
    take(*sys.argv[1:])
