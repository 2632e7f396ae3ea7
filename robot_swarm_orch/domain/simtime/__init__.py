# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simulation time: one clock for all processes of a simulated fleet.

The simulator publishes time, rate and a limit (`state.ClockState`). Each process extrapolates up
to the limit (`follower.py`) and acknowledges its ticks. The simulator raises the limit only as far
as the slowest process allows (`pacer.py`), so a slow machine runs the same fleet more slowly.

Nothing here reads a clock or imports ROS: callers pass the steady clock in as `steady_s`.
"""
