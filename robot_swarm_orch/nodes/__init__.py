# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ROS 2 nodes, and their topics, parameters and message conversion.

Reading order: `topics.py` (all topics and their QoS), `messages/wire.py` (message conversion and
validation), `params.py` (parameters from the configuration classes), `process/endpoints.py`
(publishers and subscriptions from the topic table), `process/polled_endpoints.py` (low CPU cost
for many robots), `process/lifecycle.py` (configure, activate, safe stop), `process/running.py`
(startup and shutdown), then the executables: `edge_node.py`, `coordinator_node.py`, `sim_node.py`,
`viz_node.py`.
"""
