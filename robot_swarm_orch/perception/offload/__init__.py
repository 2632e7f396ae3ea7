# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Offloaded inference: the workers of a perception node, and how requests are scheduled."""
