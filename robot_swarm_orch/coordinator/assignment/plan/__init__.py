# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One plan for each robot: the orders that it is to do next, in turn."""
