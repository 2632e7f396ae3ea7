# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Benchmarks that need ROS; most start a fleet's processes on this machine (`rig.py`)."""
