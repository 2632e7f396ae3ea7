# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A warehouse in Gazebo: `ros2 launch robot_swarm_orch gazebo.launch.py robots:=50`."""

from robot_swarm_orch.nodes.launch_actions import described, number_of, truth_of
from robot_swarm_orch.nodes.launch_warehouse import ARGUMENTS, gazebo_window, warehouse_of

OWN = {
    'gui': ('true', "open Gazebo's window on the hall"),
    'physics_step': ('0.02', 'step of the physics [s]'),
    'drive': ('forces', 'what moves the robots: forces, or wheels, up to some 50 robots'),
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
    return described({**OWN, **ARGUMENTS}, plan, more=window)
