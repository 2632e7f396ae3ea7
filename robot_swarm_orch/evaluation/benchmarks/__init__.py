# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Everything behind `swarm bench`. No other command, and no node, imports this package.

`catalog.py` declares each benchmark and its options. Its module has `build_report`, which returns
plain data; `harness.py` runs it, and `text.py` prints it. `figures.py` has statistics and limits.
`driving/` and `services/` need no ROS; `fleet/` does. `page.py` rewrites the performance page.
"""
