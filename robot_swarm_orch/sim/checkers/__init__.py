# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The rules of the invariant checkers: each takes plain facts, and knows nothing of the product.

`sim/scenarios/checkers/catalog.py` lists the checkers that feed them during a run.
"""
