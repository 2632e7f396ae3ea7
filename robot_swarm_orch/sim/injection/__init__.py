# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Every fault that a simulated fleet can suffer, and what injects them.

`catalog.py` is the list. To add a kind of fault, write one decorated function (`kinds.py`) in the
file of its subject. Scenarios can then name it, the manual lists it, and `swarm verify` draws it.
"""
