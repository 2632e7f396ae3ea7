# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm robot check`: a live robot, or an MCAP file, as a recording."""
