# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fetches, converts, checks and installs detector models. Nothing here runs in an edge node."""
