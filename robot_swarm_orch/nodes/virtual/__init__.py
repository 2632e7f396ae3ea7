# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The real relay and link code in virtual time. It needs the built messages, but starts no ROS node.

`dds.py` stands in for the middleware, `hosts.py` for processes and sockets, and `fleet.py`
connects them to a simulated fleet (`sim/relays.py`).
"""
