# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Starting, observing and explaining a fleet, and keeping its data."""
