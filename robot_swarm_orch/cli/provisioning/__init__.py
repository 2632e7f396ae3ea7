# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What `swarm init` writes: a folder for each machine of a fleet.

Read in this order: `inventory` (the machines and options), `parameters` and `machine` (what one
machine gets), `fleet_folder` (the output, with its keys). `deploy/systemd/` has the units and the
installer, and `util/installation.py` finds the result on an installed machine.
"""
