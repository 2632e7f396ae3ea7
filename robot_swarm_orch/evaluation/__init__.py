# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The demo, fault injection and benchmarks. Only the command line imports this package."""
