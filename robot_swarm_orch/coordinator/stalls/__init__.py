# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stall detection: finds robots that make no progress. It only reports, and decides nothing.

`monitor.py` has the rule, `trips.py` the record of each robot's movement, `blockers.py` what a
robot waits for, and `obstacles.py` whether that is an obstacle. `livelocks.py` finds robots whose
goals keep changing. `grouping.py` makes the reports.
"""
