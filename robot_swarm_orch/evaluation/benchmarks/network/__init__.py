# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The network laboratory behind `swarm bench network`.

`report` runs each fleet of a `plan` in a process and network of its own (`__main__`). There,
`scenarios` act on a `lab`: the hosts and processes of a `deployment`, whose robots are on `wifi`.
A robot is an edge node with a simulated `base`, or one of the `stand_ins`.
"""
