# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Passing a standing obstacle: where a robot may leave its lane, and along which path."""
