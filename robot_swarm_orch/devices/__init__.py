# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real doors: what a table says of them, and how they are reached by MQTT and Modbus TCP."""
