# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The parts of `leader.py` that take in orders and publish what was committed."""
