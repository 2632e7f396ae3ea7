# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Drivers for doors, lifts, conveyors and fire panels over MQTT, Modbus TCP and OPC UA."""
