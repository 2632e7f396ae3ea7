# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The replicated state machine: log events, the fleet state, and the saga of each order."""
