# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Open-RMF: the traffic editor's `building.yaml`, and the configuration of fleet adapters."""
