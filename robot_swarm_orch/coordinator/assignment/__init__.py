# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Task allocation: assigns orders, charging and parking to robots."""
