# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The state of a robot's agent, and the steps of its tick that all driving modes share."""
