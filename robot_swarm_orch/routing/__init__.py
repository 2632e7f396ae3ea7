# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Route planning on the roadmap, used by robots and coordinators alike."""
