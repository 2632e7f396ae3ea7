# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands for administrators: coordinators, gateways, keys, models and shards."""
