# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Guided recovery of a failed robot and its load.

`incidents.py` finds what is wrong and what to ask. `planner.py` turns the answers into operator
commands. `stock_differences.py` does both for loads that were not where the ledger had them,
and `lost_work.py` for what robots did between a backup and its restore.
All only read. They run on the leader, which can commit a whole plan in one log entry.
"""
