# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parts of the coordinator node: topics, services and the event log writer."""
