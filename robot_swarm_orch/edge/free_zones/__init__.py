# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving in free zones, which have no lanes: geometry, neighbors, collision avoidance."""
