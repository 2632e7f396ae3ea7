# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of all checkers (`catalog.py`), and those that need a scenario's script or client."""
