# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command that opens Gazebo's window on the simulation's server."""

import os
import shutil
from typing import Dict, List, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.sim.gazebo.engine import conda_prefix, gazebo_environment


def window_command(option: str, alternative: str) -> Tuple[List[str], Dict[str, str]]:
    """
    Return the command and the variables that it needs; ConfigError if no window can open.

    option, alternative: for the message, what asked for the window and what runs without it.
    """
    variables, prefix = gazebo_environment(), conda_prefix()
    if prefix and not (prefix / 'bin' / 'ruby').exists():  # a server only: its gz cannot start
        del variables['PATH'], variables['OGRE2_RESOURCE_PATH']
    check(shutil.which('gz', path=variables.get('PATH')) is not None,
          f"{option} needs Gazebo's command gz (apt install ros-$ROS_DISTRO-gz-sim-vendor, or see "
          f'docs/how_to/simulate.md#gazebo); {alternative} runs without a window')
    check(bool(os.environ.get('DISPLAY') or os.environ.get('WAYLAND_DISPLAY')),
          f'{option} needs a display, but neither DISPLAY nor WAYLAND_DISPLAY is set; '
          f'{alternative} runs without one')
    return ['gz', 'sim', '-g'], variables
