# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Types of parsed JSON and YAML, whose shape is only known once a reader has validated it."""

from typing import Any, Dict

Json = Any
"""Any value in a parsed document."""

Document = Dict[str, Json]
"""An object or mapping in a parsed document."""
