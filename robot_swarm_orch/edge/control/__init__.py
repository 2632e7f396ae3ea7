# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Motion control: the built-in path follower, and the limits given to other controllers."""
