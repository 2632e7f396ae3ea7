# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A gateway: the fleet of a site over HTTP. `ros2 launch robot_swarm_orch gateway.launch.py`."""

from robot_swarm_orch.nodes.launch_actions import described, fleet_plan, GATEWAY

ARGUMENTS = dict(GATEWAY)


def plan(given):
    """Return the plan: a gateway, no robots, no coordinators."""
    return fleet_plan(given)


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
