# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The event log: history for users and programs, reports, and replay of past states."""
