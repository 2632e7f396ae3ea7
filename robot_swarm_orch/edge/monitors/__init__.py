# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Plausibility checks of sensors: laser faults, pose jumps and frozen odometry."""
