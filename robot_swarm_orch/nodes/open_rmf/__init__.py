# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The device node's connection to Open-RMF: the only user of RMF's message packages."""
