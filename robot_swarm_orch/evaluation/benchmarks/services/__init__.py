# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Benchmarks of consensus, storage, the gateway and other interfaces."""
