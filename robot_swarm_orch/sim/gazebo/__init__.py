# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gazebo integration: the site as a world file, and a server that moves the robots in it."""
