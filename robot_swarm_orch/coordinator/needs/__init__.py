# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds what needs a person, as far as only the leader can know it (`domain/needs.py`).

It decides nothing, and runs only when the leader publishes its diagnostics.
"""
