# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""General helpers that know nothing of robots: encoding, metrics, files, background jobs."""
