# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns the data of any number of range sensors into the one `Scan` that the safety limiter reads.

In the order of the data: `model.py` (what a driver's values mean), `sensor.py` (one sensor, with
`filters.py`, `covers.py`, `clouds.py` and `obstacle_memory.py`), `merge.py` (all sensors), and
`coverage.py` (what is occupied, seen free or unseen). Points in the plane are complex numbers,
x + iy.
"""
