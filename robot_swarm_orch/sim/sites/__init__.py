# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates sites and whole scenarios from a seed.

Reading order: `layout.py` (a roadmap on a lattice), `families.py` (its shapes), `features.py`
(places, doors and areas), `geometry.py` (from the lattice to a site file), `workload.py` (robots,
batteries and orders), `faults.py` and `generator.py`. `breakdowns.py` and `combinations.py`
make other kinds of scenario from the same parts.
"""
