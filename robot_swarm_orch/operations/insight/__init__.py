# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Diagnosis of a running fleet: `swarm why`, `swarm doctor` and `swarm top`.

`picture.py` holds what was heard, as plain values. `why.py` explains robots and `orders.py` orders
in a sentence, `doctor.py` checks machine and fleet (`machine_checks.py`, `fleet_checks.py`),
`top.py` draws the table. `machine.py` reads the machine. None of it knows ROS;
`nodes/client/lookout.py` fills the picture.
"""
