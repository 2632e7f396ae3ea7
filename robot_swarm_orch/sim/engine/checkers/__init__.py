# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The checkers of any simulated fleet. Each passes the facts of a run to rules in `sim/checkers/`.

Read `fleet_checker.py` first. `sim/scenarios/checkers/catalog.py` lists all checkers.
"""
