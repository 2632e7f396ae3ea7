# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The server of the action `execute_order`, which `nodes/action_node.py` runs.

A goal is an order. `goals.py` follows each goal through the Python client's `OrderCalls`.
`endpoints.py` implements the action protocol with its three services and two topics: rclpy's
ActionServer can neither stay silent as a standby nor adopt a goal after a restart. `peers.py`
lets several servers share the action name, so that each request gets one reply.
"""
