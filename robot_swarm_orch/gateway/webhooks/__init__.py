# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Delivers order events to the configured webhook receivers and message brokers.

The fleet's log is the outbox. Each receiver's position in it advances once all earlier events are
delivered, and is stored on disk, so every event is sent at least once, whatever fails. Read in
this order: `receivers` (configuration), `event_messages`, `signing` and `backlog` (ordering and
retries), which are pure; then `log_reader`, `http_client`, `position_file` and `delivery`.
"""
