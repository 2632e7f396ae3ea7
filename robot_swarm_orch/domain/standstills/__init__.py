# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The stop record: why, where and for how long each robot was stopped.

The code says "standstill", because `stops/` is about emergency stops. A robot detects its own
stops (`edge/standstill_recorder.py`), and repeats them until a coordinator confirms them
(`outbox.py`). Coordinators store them and copy them from each other (`coordinator/standstills/`).
None of this is in the Raft log, and no decision depends on it.
"""
