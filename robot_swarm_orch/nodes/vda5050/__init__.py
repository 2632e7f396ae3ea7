# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parts of the VDA 5050 node: hosted vehicles, and virtual vehicles for testing."""
