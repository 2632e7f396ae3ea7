# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking and undocking by the robot's own means, supervised by the edge node."""
