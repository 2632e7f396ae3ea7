# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures a detector on a user's images: recall, false alarms and latency."""
