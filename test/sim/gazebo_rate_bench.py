# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Gazebo's real-time factor with 100 robots, beside an earlier checkout.

    python test/sim/gazebo_rate_bench.py CHECKOUT [ROUNDS] [watched]

All robots drive, and each picks or drops a load every 40 s, as in the busy demo. The factor is
simulated time over the CPU time of the simulator and Gazebo's server. The two checkouts run at the
same time on one core, so that other load on the machine affects them alike. There is no window;
`watched` moves as many loads as a window can ask for.
"""

import os
from pathlib import Path
import subprocess
import sys
import time

import numpy as np
from physics_bench import others_s
from robot_swarm_orch.bringup import default_site_file
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, Motion

ROBOTS, WARM_UP_TICKS, TICKS = 100, 150, 300


def factor(watched):
    site = load_site(default_site_file())
    world = World(site, site.place_robots(ROBOTS), RobotConfig(), 1,
                  WorldOptions(physics='gazebo'))
    if watched:
        world.bodies._gazebo._camera = [50.0, 30.0, 45.0, 0.0, 0.0, -1.0]
    for tick in range(-WARM_UP_TICKS, TICKS):
        if tick == 0:
            began_s = time.process_time() + others_s()
        for robot in range(ROBOTS):
            world.command(robot, Motion(0.3, 0.6))
        if tick % 4 == 0:
            robot = tick // 4 % (ROBOTS // 2)
            action = LoadAction.DROP if world.load(robot).carrying else LoadAction.PICK
            world.request_load(robot, LoadRequest(str(tick), action, 'order', ''))
        for _ in range(5):
            world.step(0.02)
    return 0.1 * TICKS / (time.process_time() + others_s() - began_s)


def compare(release, rounds, watched):
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    factors = []
    for _ in range(rounds):
        runs = [subprocess.Popen([sys.executable, __file__], stdout=subprocess.PIPE, env={
            **os.environ, 'WATCHED': watched,
            'GZ_PARTITION': f'rate_{os.getpid()}_{number}',
            'PYTHONPATH': os.pathsep.join([str(checkout), os.environ.get('PYTHONPATH', '')])})
            for number, checkout in enumerate((release, Path(__file__).resolve().parents[2]))]
        factors.append([float(run.communicate()[0]) for run in runs])
        print('earlier {:.2f}, now {:.2f} times real time'.format(*factors[-1]), flush=True)
    print(f'median ratio {np.median([now / before for before, now in factors]):.3f}')


if __name__ == '__main__':
    if sys.argv[1:]:
        compare(Path(sys.argv[1]).resolve(), int(sys.argv[2]) if sys.argv[2:] else 5,
                ''.join(sys.argv[3:]))
    else:
        print(factor(os.environ.get('WATCHED')))
