# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where events are delivered: HTTP endpoints, AMQP, MQTT and NATS brokers, OTLP collectors."""
