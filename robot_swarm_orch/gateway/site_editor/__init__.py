# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The worker process of the site editor (`__main__.py`): parses, checks and simulates drafts.

A draft is untrusted input, and checking or simulating it takes time and memory. A server such as
the gateway therefore delegates the work to this process, which it can kill at any time.
"""
