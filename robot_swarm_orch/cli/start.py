# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Entry point of the installed `swarm` command; locates ROS and this package's messages.

pip puts their libraries into `lib/` of its environment, where the system looks only if that was
said before the process began. The wheels of ROS 2 restart every Python for this, but keep whatever
else is sourced, in any order. So this names the surroundings itself, and starts once more in them:

  * with wheels of ROS 2 beside us (`pip install "robot_swarm_orch[ros]"`) those alone count, and
    who names no ROS domain speaks to fleets on this machine only, to `swarm demo` first of all;
  * else the ROS 2 that is sourced counts, our messages in front of it.

It uses the standard library alone until then.
"""

import os
import sys

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.cli.installed import command_in, use_installation
from robot_swarm_orch.util.interrupts import hold_back
from robot_swarm_orch.util.ros_environment import (  # noqa: F401
    DEMO_DOMAIN, has_wheels, how_to_get_ros, ignored_variables, PACKAGE, PACKAGES, surroundings,
    wheel_reasons)


def main() -> int:
    """Run `swarm`; return its exit status."""
    use_installation(command_in(sys.argv[1:]))  # before the wheels default to the demo's domain
    wanted = surroundings(os.environ, PACKAGES)
    if wanted is not None:
        prefix = PACKAGES.parents[2]
        for line in ignored_variables(os.environ, wanted, wheel_reasons(prefix), prefix):
            print(resolve_pages(f'swarm: {line}'), file=sys.stderr, flush=True)
        hold_back()
        os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], wanted)
    from robot_swarm_orch.cli import main as command_line
    return command_line()
