# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parts of the simulation node: simulated robots, cameras, clock and ground truth."""
