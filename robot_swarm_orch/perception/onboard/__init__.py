# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Onboard camera perception, without ROS, threads or clocks.

image -> trusted or not (`frames`) -> fitted into the model (`letterbox`) -> things with boxes
(`heads`, `detector`) -> places on the floor (`ground`) -> what lies in the lane (`lane_guard`)
"""
