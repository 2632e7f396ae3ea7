# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Invariant checkers for a simulated fleet, independent of the code that they check."""
