# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Traffic control: node reservations, right of way, and deadlock prevention and resolution."""
