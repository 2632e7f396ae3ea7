# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The values that all parts share: orders, loads, bids, operator commands and error codes."""
