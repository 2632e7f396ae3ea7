# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The flight recorder: keeps what a robot's agent received, so that its decisions can be replayed.

On the robot, `flight_recorder.py` keeps checkpoints of the agent (`capture.py`) and every tick
since. `triggers.py` decides which stops are unusual, `recording_file.py` encodes them, and
`store.py` writes the files. Anywhere else, `replay.py` restores the checkpoint (`restore.py`) and
runs the ticks again, and `what_if.py` does so with other parameters.
"""
