# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Commissioning of a robot, `swarm robot check`, without ROS.

A `Recording` holds what the robot has published, live or from a file. `sensor_checks.py` judges
its topics, and `motion_checks.py` whatever motion it shows. `drive.py` moves the robot and
measures how it stops. All write into one `Report`, which becomes the parameter file.
"""
