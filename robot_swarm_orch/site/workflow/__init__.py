# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the parts of a site file that orders refer to: place groups and buttons."""
