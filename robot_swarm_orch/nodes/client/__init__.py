# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Clients of a running fleet, used by the `swarm` commands and the gateway."""
