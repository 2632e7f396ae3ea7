# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The worker process (`__main__.py`) in which a gateway reads and writes spreadsheets of orders.

`preview.py` checks an uploaded file by the coordinators' own rules. `export.py` writes files.
"""
