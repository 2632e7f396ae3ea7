# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Third-party AGVs: `ros2 launch robot_swarm_orch vda5050.launch.py vehicles_file:=FILE`."""

from robot_swarm_orch.nodes.launch_actions import (
    count_of, DATA_DIR, described, files_of, fleet_plan)

ARGUMENTS = {
    'vehicles_file': ('', 'file that lists the VDA 5050 vehicles, see docs/how_to/vda5050.md'),
    'broker': ('127.0.0.1', 'host name or IP address of the MQTT broker'),
    'broker_port': ('0', 'port of the MQTT broker; 0: the standard port'),
    'data_dir': DATA_DIR,
}


def plan(given):
    """Return the plan: the vehicles' minds, no coordinators."""
    return fleet_plan(given, 'vda5050', vda5050=True, vda5050_parameters={
        'vehicles_file': ''.join(files_of(given, 'vehicles_file')), 'broker': given['broker'],
        'broker_port': count_of(given, 'broker_port', 0)})


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
