# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects the quality of the robots' links from /diagnostics, while somebody asks for it."""

from math import inf
from typing import Any, Optional

from rclpy.node import Node
from robot_swarm_orch.insight.links import LinkBook
from robot_swarm_orch.link.quality import RELAY_KEY, ROBOT_KEY
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import statuses_with
from robot_swarm_orch.nodes.client.wait_reasons import LINGER_S, LISTEN_S
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.util.documents import Document


class LinkFeed:
    """The web thread calls `look`, and the ROS thread `turn`, both with the steady clock [s]."""

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str):
        """Subscribe to nothing yet."""
        self._node, self._endpoints, self._site_id = node, endpoints, site_id
        self._book = LinkBook()
        self._inbox: Any = None
        self._looked_s = self._since_s = -inf

    def look(self, now_s: float) -> Optional[Document]:
        """Return the links, and keep collecting for a while; None during the first seconds."""
        if now_s - self._looked_s > LINGER_S:
            self._since_s = now_s
        self._looked_s = now_s
        return self._book.links(now_s).to_plain() if now_s - self._since_s > LISTEN_S else None

    def turn(self, now_s: float) -> None:
        """Subscribe or unsubscribe, and receive."""
        if now_s - self._looked_s > LINGER_S:
            if self._inbox is not None:
                self._endpoints.drop(self._inbox)
                self._inbox, self._book = None, LinkBook()
            return
        if self._inbox is None:
            self._inbox = self._endpoints.tap(self._node, topics.DIAGNOSTICS)
        for status, values in statuses_with((ROBOT_KEY, RELAY_KEY), self._inbox, self._site_id):
            self._book.receive(status.name, values, now_s)
