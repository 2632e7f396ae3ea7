# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A simulated vehicle that takes the liberties of VDA 5050, and rejects what the standard forbids.

It is modeled on the standard, and shares no rule with the adapter. Read `catalog.py` first: it
lists the liberties. `datasheet.py` has the factsheet that follows from them, and `admission.py`
checks messages against that factsheet. `reports.py` and `strict_publisher.py` shape the state, and
`strict_vehicle.py` puts all this on top of the lenient `virtual.VirtualVehicle`.
"""
