# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Connects the cores in `link/` to sockets and topics, on a robot and on a relay."""
