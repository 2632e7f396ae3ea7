# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the order pages of the web UI need beyond single orders: lookups, templates, sheets."""

REJECTED = 3
"""Exit status of a spreadsheet worker whose output says why it rejects the request."""
