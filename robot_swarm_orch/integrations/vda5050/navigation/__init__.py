# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a VDA 5050 vehicle is and drives: its maps, headings, lift rides and fit to the site."""
