# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Who and what is let in: tokens, limits, and requests that are no decent ones."""
