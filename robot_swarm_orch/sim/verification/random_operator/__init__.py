# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm verify --operator`: random orders, commands, queries and site changes, sensible or not.

Reading order: `setups.py` (the site and fleet of a seed), `values.py` (names and numbers),
`requests.py` (orders, commands and queries from their descriptors), `site_changes.py`,
`behavior.py` (when the operator does what) and `trial.py` (one seed, recorded as a scenario).
"""
