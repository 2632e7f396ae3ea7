# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Launch one coordinator on its own machine. All coordinators need the same `voters`."""

from robot_swarm_orch.config import check
from robot_swarm_orch.nodes.launch_actions import (
    ACTION, CLUSTER_ID, DATA_DIR, described, fleet_plan, names_of, RELAY, relay_of, truth_of)

ARGUMENTS = {
    'node_id': ('c1', 'id of this coordinator; must be in voters unless join:=true'),
    'voters': ('c1,c2,c3', 'comma-separated ids of all coordinators; one, three or five'),
    'join': ('false', 'wait to be added to a running cluster (swarm coordinators add) instead of '
             'bootstrapping one; applies only while data_dir is empty'),
    'cluster_id': CLUSTER_ID,
    'data_dir': DATA_DIR,
    'action': ACTION,
    **RELAY,
}


def plan(given):
    """Return the plan: one of the coordinators, no robots."""
    voters, joins = names_of(given, 'voters'), truth_of(given, 'join')
    check(given['node_id'] in voters or joins or bool(given['params_file']),
          f'node_id:={given["node_id"]} is not among the voters {", ".join(voters)}: add it '
          'there, or give join:=true to join a running cluster')
    return fleet_plan(given, 'coordinator', start_coordinators=(given['node_id'],),
                      cluster_id=given['cluster_id'], coordinator_parameters={'join': joins},
                      **relay_of(given))


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
