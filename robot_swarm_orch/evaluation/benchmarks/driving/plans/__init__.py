# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet's own dispatch beside plans that were made for it, all driven by the same robots."""
