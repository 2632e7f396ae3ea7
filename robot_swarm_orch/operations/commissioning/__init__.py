# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Commissioning of a robot, `swarm robot check`, without ROS.

A `Recording` holds what the robot has published, live or from a file. `sensor_checks.py` judges
its topics, `lidar_checks.py` proposes how to read each lidar, and `motion_checks.py` judges
whatever motion it shows. `drive.py` moves the robot and measures how it stops. `prediction.py`
replays the data through the limiter, and `proposals.py` keeps the settings that help there. All
write into one `Report`: the parameter file.
"""
