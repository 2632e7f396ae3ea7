# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sharing a building with Open-RMF, without ROS, threads or clocks; `nodes/open_rmf/` is the shell.

`building.py` operates RMF's doors and lifts through its supervisors, by the rules in `doors.py`
and `lifts.py`. `own_robots.py` describes our robots to RMF, and `foreign_robots.py` turns RMF's
robots into tracked vehicles; `level_maps.py` converts between the two frames.
"""
