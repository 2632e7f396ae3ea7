# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the parts of a relay need to use the fleet's topics."""

from typing import NamedTuple

from rclpy.node import Node
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.site import Site


class WiredSide(NamedTuple):
    """`verifying` opens the topics that a relay rewrites; `plain` keeps others' signatures."""

    node: Node
    verifying: Endpoints
    plain: Endpoints
    wire: Wire
    site: Site
