# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Other makers' protocols and formats: VDA 5050 and spreadsheets."""
