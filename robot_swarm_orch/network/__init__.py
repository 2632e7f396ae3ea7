# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How processes reach and trust each other: the robot link, keys, and the client of a fleet."""
