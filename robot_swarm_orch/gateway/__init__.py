# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The gateway: the fleet's HTTP API, for warehouse management systems and the web UI.

No ROS here. `app.py` builds a web application on a `client.port.FleetPort`. Read in this order:
`settings` (parameters), `middleware.gate` (authorization and rate limits), `middleware.shield`
(request validation), `routes`, `app`.
"""
