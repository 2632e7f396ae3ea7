# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Steering by the lidar on narrow lanes, within the ordinary reservation."""
