# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects values from /diagnostics while somebody asks for them."""

from math import inf
from typing import Any, Dict, Mapping, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import statuses_with
from robot_swarm_orch.nodes.client.wait_reasons import LINGER_S, LISTEN_S
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.util.documents import Document

_GONE_S = 15.0
_NODES_MAX = 10_000


class DiagnosticsFeed:
    """The web thread calls `look`, and the ROS thread `turn`, both with the steady clock [s]."""

    keys: Tuple[str, ...]  # only messages with one of these are decoded

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str):
        """Subscribe to nothing yet."""
        self._node, self._endpoints, self._site_id = node, endpoints, site_id
        self._inbox: Any = None
        self._looked_s = self._since_s = -inf
        self._reset()

    def _reset(self) -> None:
        raise NotImplementedError

    def _receive(self, name: str, values: Mapping[str, str], now_s: float) -> None:
        raise NotImplementedError

    def _collected(self, now_s: float) -> Document:
        raise NotImplementedError

    def look(self, now_s: float) -> Optional[Document]:
        """Return the values, and keep collecting for a while; None during the first seconds."""
        if now_s - self._looked_s > LINGER_S:
            self._since_s = now_s
        self._looked_s = now_s
        return self._collected(now_s) if now_s - self._since_s > LISTEN_S else None

    def turn(self, now_s: float) -> None:
        """Subscribe or unsubscribe, and receive."""
        if now_s - self._looked_s > LINGER_S:
            if self._inbox is not None:
                self._endpoints.drop(self._inbox)
                self._inbox = None
                self._reset()
            return
        if self._inbox is None:
            self._inbox = self._endpoints.tap(self._node, topics.DIAGNOSTICS)
        for status, values in statuses_with(self.keys, self._inbox, self._site_id):
            self._receive(status.name, values, now_s)


class VersionFeed(DiagnosticsFeed):
    """The version of each running node; None for releases that do not report it."""

    keys = ('pid',)

    def _reset(self) -> None:
        self._versions: Dict[str, Tuple[Optional[str], float]] = {}

    def _receive(self, name: str, values: Mapping[str, str], now_s: float) -> None:
        if 'pid' in values and (name in self._versions or len(self._versions) < _NODES_MAX):
            self._versions[name] = values.get('version'), now_s

    def _collected(self, now_s: float) -> Document:
        return {name: version for name, (version, seen_s) in self._versions.copy().items()
                if now_s - seen_s < _GONE_S}
