# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes the manual's pictures of Gazebo from its real window, and tries the window's buttons.

    python test/sim/gazebo_pictures.py docs/images

The demo warehouse runs in virtual time with 100 robots. See `gazebo_window.py` for what it needs.
"""

import os
from pathlib import Path
import sys
import time

from gazebo_window import HEIGHT, Window
from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.sim.gazebo.controls import Requests
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site


def picking(fleet):
    """Run until a robot begins a pick in an inner aisle; return where it is."""
    while True:
        fleet.run(0.1)
        for robot, (x, y) in enumerate(zip(fleet.world.x, fleet.world.y)):
            transfer = fleet.world._payloads[robot].transfer()
            if transfer and transfer.is_pick and transfer.share < 0.1 and 2 < x < 98 and y < 16:
                return x, y


def click(window, world, x, expected):
    window.run('xdotool', 'mousemove', str(x), str(HEIGHT - 48), 'click', '1')
    deadline = time.monotonic() + 60.0
    while (requests := world.poll_controls()) == Requests() and time.monotonic() < deadline:
        time.sleep(0.1)
    assert requests == expected, requests


def take(folder):
    os.environ['GZ_PARTITION'] = f'pictures_{os.getpid()}'
    fleet = SimFleet(load_site(default_site_file()), 100, 1, FleetOptions(
        robot=RobotConfig(scan_required=False), scans=False, step_s=COARSE_STEP_S, backlog=100,
        coordinator=CoordinatorConfig(voters=('c1',)), world=WorldOptions(physics='gazebo')))
    print('simulating 50 s', flush=True)
    fleet.run(50.0)
    with Window() as window:
        print('taking the opening view', flush=True)
        window.fill_screen()
        window.save(folder / 'gazebo.jpg')
        print('taking a pick', flush=True)
        x, y = picking(fleet)
        window.look((x - 0.3, y - 5.5, 2.0), (x, y, 0.6))
        window.save(folder / 'gazebo_pick.jpg')  # waits until the camera has arrived
        fleet.run(2.3)
        window.save(folder / 'gazebo_pick.jpg')
        print('pressing pause, step and play', flush=True)
        click(window, fleet.world, 25, Requests(paused=True))
        click(window, fleet.world, 78, Requests(step_s=0.02))
        click(window, fleet.world, 25, Requests(paused=False))


if __name__ == '__main__':
    take(Path(sys.argv[1]))
