# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The export of an incident, for `swarm incident export` and the gateway.

`export.py` collects the archive. `transfer.py` has both ends of a download from a robot or a
coordinator, without ROS.
"""
