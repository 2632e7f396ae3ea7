# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The simulator, without ROS: the world, invariant checkers, and whole fleets in virtual time.

`world.py` and `hardware/` are the building and the robots' bodies. `engine/` runs real agents and
coordinators in them, on a simulated clock, network and disk. `scenarios/` is the one runner; it
adds the faults of `injection/`, the `actors/`, and the `checkers/`, which know nothing of the code
under test. `sites/`, `verification/` and `sizing/` generate scenarios and sum up their runs.
"""
