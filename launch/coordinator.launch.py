# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Launch one coordinator on its own machine. All coordinators need the same `voters`."""

from robot_swarm_orch.bringup import FleetPlan
from robot_swarm_orch.config import check
from robot_swarm_orch.nodes.launch_actions import (
    ACTION, common_of, DATA_DIR, data_dir_of, described, files_of, names_of, truth_of)

ARGUMENTS = {
    'node_id': ('c1', 'id of this coordinator; must be in voters unless join:=true'),
    'voters': ('c1,c2,c3', 'comma-separated ids of all coordinators; three or five'),
    'join': ('false', 'wait to be added to a running cluster (swarm coordinators add) instead of '
             'bootstrapping one; applies only while data_dir is empty'),
    'cluster_id': ('main',
                   'id of the Raft cluster and its log; choose a new one when restoring a backup'),
    'data_dir': DATA_DIR,
    'action': ACTION,
}


def plan(given):
    """Return the plan: one of the coordinators, no robots."""
    voters, joins = names_of(given, 'voters'), truth_of(given, 'join')
    check(given['node_id'] in voters or joins or bool(given['params_file']),
          f'node_id:={given["node_id"]} is not among the voters {", ".join(voters)}: add it '
          'there, or give join:=true to join a running cluster')
    return FleetPlan(
        **common_of(given), coordinators=voters, start_coordinators=(given['node_id'],),
        cluster_id=given['cluster_id'], data_dir=data_dir_of(given),
        coordinator_parameters={'join': joins},
        coordinator_files=files_of(given, 'params_file'))


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
