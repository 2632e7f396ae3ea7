# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Work on site files that are being drawn, done by a process of its own: `__main__.py`.

A drawing may be anything, and to judge it or to try it takes time and memory. So whoever serves
people, as a gateway does, leaves it to this process and can end it at any moment.
"""
