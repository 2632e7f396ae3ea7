# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parts of the edge node: hosts a robot's agent and connects it to ROS."""
