# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Monitoring of a running fleet: Prometheus metrics, logs, health checks and crash reports.

`families` defines the Prometheus metrics, `exporter` serves them over HTTP, `event_log` writes log
lines, `trail` turns orders, commands and acknowledgments into log lines, and `health` computes OK,
WARN, ERROR or STALE. Nothing here imports ROS or runs in the control loop: metrics are read at
scrape time, and log lines are written by a separate thread.
"""
