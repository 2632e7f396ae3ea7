# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What runs on the robot, without ROS: routes, movement authority, motion, safety and tasks.

Read `agent.py` first: `RobotAgent.phases` is the control tick. It runs the active driving mode
(`modes/`) between the steps that all modes share (`tick/`). These use `routes/` (which route),
`reservation/` (which nodes), `track/` (where on them), `control/` (which velocity) and last
`safety.py`. `plugins.py` has the interfaces for robot builders.
"""
