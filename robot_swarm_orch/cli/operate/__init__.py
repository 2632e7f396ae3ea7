# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands for daily operation: orders, loads, robots, emergency stops and alarms."""
