# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Offloaded inference for robot cameras: `ros2 launch robot_swarm_orch perception.launch.py`."""

from robot_swarm_orch.nodes.launch_actions import described, fleet_plan

ARGUMENTS = {
    'model': ('', "ONNX model for offloaded inference, larger than the robots' own; empty: from "
              'params_file, else the bundled model'),
    'ray': ('', 'Ray cluster that runs the inference, as host:port; auto: the cluster on this '
            'machine; local: start one here; empty: from params_file, else run in the node '
            'itself'),
}


def plan(given):
    """Return the plan: a perception node, no robots, no coordinators."""
    return fleet_plan(given, 'perception', perception=True, perception_parameters={
        name: given[name] for name in ARGUMENTS if given[name]})


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
