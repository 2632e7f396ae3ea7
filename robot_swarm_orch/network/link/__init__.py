# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The link between a robot and the fleet's relays: serialized ROS messages in UDP datagrams.

These modules have no sockets, threads or clocks; `nodes/link/` adds them. The reasons and the
rules of the protocol are in docs/concepts/robot_link.md.
"""
