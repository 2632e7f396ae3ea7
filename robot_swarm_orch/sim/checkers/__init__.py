# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Judges of a simulated fleet: each knows a promise, and none the code that keeps it."""
