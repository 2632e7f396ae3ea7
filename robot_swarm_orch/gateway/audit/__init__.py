# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The audit trail in operators' words, and the emergency stops that belong in it."""
