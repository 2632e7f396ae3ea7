# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ways in which a robot drives. `mode.py` is their interface, `transitions.py` picks one."""
