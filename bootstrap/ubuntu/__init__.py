# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
The platform `ubuntu`: the manual's commands for Ubuntu 24.04 with ROS 2 from apt, as typed.

`commands.py` reads them from the pages, `machine.py` makes the folders that stand for such a
machine, and `installation.py` runs the commands there. What cannot be installed from PyPI has a
stand-in in test/platforms/stand_ins/.
"""
