# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Route selection on the robot: navigation, rerouting and obstacles."""
