# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A warehouse in Gazebo: `ros2 launch robot_swarm_orch gazebo.launch.py robots:=50`."""

from dataclasses import replace

from robot_swarm_orch.config import check
from robot_swarm_orch.nodes.launch_actions import (
    ACTION, count_of, described, file_of, number_of, truth_of)
from robot_swarm_orch.nodes.launch_warehouse import ARGUMENTS, gazebo_window, warehouse_of
from robot_swarm_orch.site import load_site, robot_ids

OWN = {
    'gui': ('true', 'open the Gazebo window'),
    'physics_step': ('0.02', 'time step of Gazebo physics [s]'),
    'drive': ('forces', 'drive model in Gazebo: forces, or wheels (up to about 50 robots)'),
    'world': ('', 'your Gazebo world (SDF or xacro), in the map frame of the site; empty: '
              'generated from the site'),
    'model': ('', 'your robot (SDF, URDF or xacro) with DiffDrive and gpu_lidar; the whole fleet '
              'keeps to its speed limits; empty: none'),
    'model_robots': ('1', 'number of robots, from r001 on, that are your model'),
    'model_lidar': ('true', "render your model's lidar; false: compute its scans from the site"),
}


def plan(given):
    """Return the plan: a warehouse whose robots Gazebo moves, with odometry that drifts."""
    files = {f'gazebo_{name}': file_of(given, name) for name in ('world', 'model') if given[name]}
    check(not files or given['drive'] == 'forces', 'world:= and model:= need drive:=forces')
    if given['world']:
        from robot_swarm_orch.sim.gazebo.user_world import read_world
        read_world(files['gazebo_world'])
    limits = model_limits(given) if given['model'] else {}
    fleet = warehouse_of(given, robot_parameters=limits, sim_parameters={
        'physics': 'gazebo', 'wheel_odometry': True, **files,
        'model_robots': count_of(given, 'model_robots'),
        'model_lidar': truth_of(given, 'model_lidar'),
        'physics_step_s': number_of(given, 'physics_step'), 'drive': given['drive']})
    return replace(fleet, yielding=fleet.yielding | set(limits))  # a parameter file may lower them


def model_limits(given):
    """Return the robot parameters that the user's model requires; ConfigError if it is unfit."""
    from robot_swarm_orch.sim.gazebo.user_model import UserModel
    check(count_of(given, 'model_robots') <= count_of(given, 'robots'),
          f'model_robots:={given["model_robots"]} must not exceed robots:={given["robots"]}')
    model = UserModel(file_of(given, 'model'), truth_of(given, 'model_lidar'))
    model.check_site(load_site(file_of(given, 'site')),
                     robot_ids(count_of(given, 'model_robots')))
    return model.robot_parameters()


def window(given):
    """Return the action that opens the window, if it is wanted."""
    return [gazebo_window()] if truth_of(given, 'gui') else []


def generate_launch_description():
    """Return the launch description."""
    return described({**OWN, **ARGUMENTS, 'action': ACTION}, plan, more=window)
