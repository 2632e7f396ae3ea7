# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ROS-independent client of a running fleet: requests, retries and responses.

The `swarm` verbs, the gateway, the demo and the benchmarks are such clients. `port.py` says what a
fleet can be asked. `desk.py` is that port over a radio, which `nodes/client/radio.py` gives it.
The rules stand alone, for those who have no asyncio loop: `retries.py` (say it again until it is
answered), `current_leader.py` (whose view of the fleet counts).

`bulk_commands.py` is one word on a part of the floor or on several robots, `bulk_summaries.py`
what came of it.
"""
