# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Benchmarks of routing, traffic, allocation and collision avoidance."""
