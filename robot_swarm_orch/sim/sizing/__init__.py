# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Fleet sizing: how many robots and chargers a site needs for a demand.

`settings.py` and `demand.py` state the question. `measurement.py` runs a fleet (`fleet.py`) and
its `batteries.py` in virtual time. `capacity.py` turns such runs into a throughput curve, and
`search.py` chooses the next runs. `sweep.py` executes them on `executors.py`. `summary.py` and
`plot.py` give the answer.
"""
