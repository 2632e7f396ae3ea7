# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a site file says about real vehicles: headings, orientations, footprints and docking."""
