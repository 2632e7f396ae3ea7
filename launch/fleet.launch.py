# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
All coordinators, and an edge node for each robot, on one machine.

For a small fleet whose robots' computers only drive motors, and for trying things out. On real
fleets each machine runs `coordinator.launch.py` or `robot.launch.py`.
"""

from robot_swarm_orch.nodes.launch_actions import (
    ACTION, CLUSTER_ID, DATA_DIR, described, fleet_plan, GATEWAY_OPTION, PARAMS_FILES,
    remappings_of, robots_of, TF, VOTERS)

ARGUMENTS = {
    'robots': ('r001', 'comma-separated robot ids, or a number of robots (named r001, r002, ...); '
               'each gets an edge node'),
    'voters': VOTERS,
    'cluster_id': CLUSTER_ID,
    'pose_source': ('tf', "source of the robots' poses in the map frame: tf or pose"),
    **TF,
    **PARAMS_FILES,
    'data_dir': DATA_DIR,
    'action': ACTION,
    **GATEWAY_OPTION,
}


def plan(given):
    """Return the plan: all coordinators and the robots named."""
    return fleet_plan(given, 'robot', 'coordinator', robots=robots_of(given), robots_per_process=1,
                      cluster_id=given['cluster_id'], remappings=remappings_of(given),
                      edge_parameters={'pose_source': given['pose_source']})


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
