# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects the quality of the robots' links from /diagnostics, while somebody asks for it."""

from typing import Mapping

from robot_swarm_orch.network.link.quality import RELAY_KEY, ROBOT_KEY
from robot_swarm_orch.nodes.client.diagnostics_feed import DiagnosticsFeed
from robot_swarm_orch.operations.insight.links import LinkBook
from robot_swarm_orch.util.documents import Document


class LinkFeed(DiagnosticsFeed):
    """The links, as robots and relays report them."""

    keys = (ROBOT_KEY, RELAY_KEY)

    def _reset(self) -> None:
        self._book = LinkBook()

    def _receive(self, name: str, values: Mapping[str, str], now_s: float) -> None:
        self._book.receive(name, values, now_s)

    def _collected(self, now_s: float) -> Document:
        return self._book.links(now_s).to_plain()
