# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The one list of what needs a person. Alerts, webhooks, the web UI and `swarm top` all show it.

`listing.rows_of` makes it from a `Picture`, with the reasons that `swarm why` gives.
"""
