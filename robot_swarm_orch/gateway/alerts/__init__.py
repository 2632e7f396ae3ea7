# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Alerts: what needs an operator's attention, who acknowledged it, and the history.

`conditions` says what is wrong now, `book` turns that into alerts with a beginning and an end,
`store` keeps them on disk, and `monitor` runs the three in the gateway's event loop.
"""
