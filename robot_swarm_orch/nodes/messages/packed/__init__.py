# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Frequent messages, serialized and parsed without message objects to save CPU time."""
