# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of commands, imported only when a command contacts a running fleet."""

from robot_swarm_orch.util.fast_start import before_client_imports

before_client_imports()
