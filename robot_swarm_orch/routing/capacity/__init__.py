# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How many orders a site can carry with any number of robots, computed without a simulation.

Reading order: `demand.py` (the orders and robots that are assumed), `resources.py` (what an order
costs each place and single lane), `bound.py` (lifts, doors and the bound), `advice.py` (words).
`fleet_size.py` estimates from the bound how many robots are useful.
"""
