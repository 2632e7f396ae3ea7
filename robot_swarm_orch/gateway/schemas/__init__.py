# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The requests and responses of the HTTP API, as pydantic models."""
