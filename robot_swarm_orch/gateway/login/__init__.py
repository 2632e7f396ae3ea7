# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Login: local users, browser sessions and OpenID Connect.

`authenticator.py` joins the parts for the gate, and `routes.py` signs users in and out. A request
is authenticated from memory alone: disk, provider and password hashing work in the background, so
none of them can delay an emergency stop.
"""
