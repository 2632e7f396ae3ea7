# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The robot's half of movement authority: reserved nodes, the lease, and moving block."""
