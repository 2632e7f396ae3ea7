# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The phases of a dispatch round; `dispatch.py` lists them in order."""
