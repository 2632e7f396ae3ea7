# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Emergency stops, without ROS, threads or clocks. A stop ends only by a release meant for it.

Read in this order: `stop_set.py` (which stops are in force), `relay.py` (how fleet stops reach
everybody), `overview.py` and `sent_stops.py` (what a client knows of them). `stops/stop_latch.py`
makes a set durable, and `coordinator/fleet_stops.py` is a coordinator's part.
"""
