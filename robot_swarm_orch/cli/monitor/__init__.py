# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands that explain a fleet: diagnosis, the event log and reports."""
