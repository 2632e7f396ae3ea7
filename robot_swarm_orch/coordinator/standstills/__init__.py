# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A coordinator's part of the stop record; `domain/standstills/` has the overview."""
