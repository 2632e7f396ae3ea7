# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The VDA 5050 protocol, as master control and as vehicle, without MQTT, threads or clocks.

`vehicle.Vehicle` is a bought robot as its mind in this fleet sees it. `robot.VdaRobot` is the
other side, which obeys: a virtual vehicle, or a robot of ours under another's master control.
`reporting_rules.py` has the standard's conditions for what that side reports.
"""
