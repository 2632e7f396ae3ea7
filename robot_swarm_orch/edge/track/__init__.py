# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a robot is on the roadmap, and the geometry of the track that it has reserved."""
