# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A warehouse in Gazebo: `ros2 launch robot_swarm_orch gazebo.launch.py robots:=50`."""

from robot_swarm_orch.nodes.launch_actions import ACTION, described, number_of, truth_of
from robot_swarm_orch.nodes.launch_warehouse import ARGUMENTS, gazebo_window, warehouse_of

OWN = {
    'gui': ('true', 'open the Gazebo window'),
    'physics_step': ('0.02', 'time step of Gazebo physics [s]'),
    'drive': ('forces', 'drive model in Gazebo: forces, or wheels (up to about 50 robots)'),
}


def plan(given):
    """Return the plan: a warehouse whose robots Gazebo moves, with odometry that drifts."""
    return warehouse_of(given, sim_parameters={
        'physics': 'gazebo', 'wheel_odometry': True,
        'physics_step_s': number_of(given, 'physics_step'), 'drive': given['drive']})


def window(given):
    """Return the action that opens the window, if it is wanted."""
    return [gazebo_window()] if truth_of(given, 'gui') else []


def generate_launch_description():
    """Return the launch description."""
    return described({**OWN, **ARGUMENTS, 'action': ACTION}, plan, more=window)
