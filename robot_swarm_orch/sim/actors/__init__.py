# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The actors that a scenario can add by name. They decide by its seed while it runs.

`cast.py` starts them, and `recovery_check.py` checks that the fleet serves them in the end.
"""
