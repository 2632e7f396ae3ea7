# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A whole fleet in virtual time: real agents and coordinators in a simulated world and network.

Nothing here waits, and one seed replays everything. Read `options.py`, `base.py` (the state), and
`fleet.py` (one step). The step calls `delivery.py`, `coordinators.py`, `robots.py`, `sensors.py`
and `vehicles.py`. Experiments do not build a fleet themselves; see `sim/scenarios/running.py`.
"""
