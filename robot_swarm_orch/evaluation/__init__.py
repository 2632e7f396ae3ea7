# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The demo and fault injection. Only the command line and the benchmarks import this package."""
