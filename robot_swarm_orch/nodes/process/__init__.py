# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Building blocks of every node process: lifecycle, endpoints, clock and diagnostics."""
