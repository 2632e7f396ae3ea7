# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A conflict-free schedule of all robots' routes, for small fleets on two-way lanes."""
