# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated hardware: mobile base, physics, lidar, payload device, camera, doors and lifts."""
