# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated warehouse: `ros2 launch robot_swarm_orch warehouse.launch.py robots:=100`."""

from robot_swarm_orch.nodes.launch_actions import ACTION, described
from robot_swarm_orch.nodes.launch_warehouse import ARGUMENTS, warehouse_of


def generate_launch_description():
    """Return the launch description."""
    return described({**ARGUMENTS, 'action': ACTION}, warehouse_of)
