# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real doors of a site. `ros2 launch robot_swarm_orch device.launch.py doors_file:=doors.yaml`."""

from robot_swarm_orch.nodes.launch_actions import DATA_DIR, described, files_of, fleet_plan

ARGUMENTS = {'doors_file': ('', 'device file: how to send requests to each door and read its '
                            'state'),
             'data_dir': DATA_DIR}


def plan(given):
    """Return the plan: a node for the doors, no robots, no coordinators."""
    table = files_of(given, 'doors_file')
    return fleet_plan(given, 'device', device=True,
                      device_parameters={'doors_file': table[0]} if table else {})


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
