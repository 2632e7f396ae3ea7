# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Backup and restore of a server, without ROS.

`folders.py` says which files belong to a server, `live_copy.py` copies those in use, and
`archive.py` is the format. `create.py` and `restore.py` are the two procedures.
"""
