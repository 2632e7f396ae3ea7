# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Caches the obstacles that robots report, for joining robots and for operators."""

from typing import Dict, Iterable, List

from rclpy.node import Node
from robot_swarm_orch.domain.robot_reasons import Diagnosis
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, ObstacleBoard, PERSON, Way
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FloorNews

# What lies about for so long a person has to clear away [s].
STAYS_S = 30.0


class ObstacleCache:
    """Hears all news; the leader tells robots that come, also what robots saw that are gone."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, board: ObstacleBoard):
        """Open the topic; what is heard goes onto the board."""
        self._wire, self._board = wire, board
        self._in = endpoints.inbox(node, topics.FLOOR_NEWS)
        self._out = endpoints.outlet(node, topics.FLOOR_NEWS)
        self._since_s: Dict[Way, float] = {}  # since when something lies there

    def hear(self, now_s: float, leads: bool) -> None:
        """Take in what robots said."""
        is_asked = False
        for news in self._wire.hear_all(self._wire.read_floor_news, self._in.all()):
            self._board.hear(now_s, news)
            is_asked = is_asked or news.asks
        blocked = self._board.blocked(now_s)
        if blocked.keys() != self._since_s.keys():
            self._since_s = {way: self._since_s.get(way, now_s) for way in blocked}
        if is_asked and leads:
            self.publish(self._board.all_news(now_s))

    def publish(self, messages: Iterable[FloorNews]) -> None:
        """Send obstacle reports to all robots."""
        for news in messages:
            self._out.send(self._wire.write_floor_news(news))

    def troubles(self, now_s: float, site: Site) -> List[str]:
        """Return what people should clear away."""
        names = site.node_names
        return [
            Diagnosis.OBSTACLE(what=what, start=names[start], end=names[node],
                               age_s=now_s - seen_s, robot=robot, advice='remove it')
            for (start, node), (what, seen_s, robot) in self._board.blocked(now_s).items()
            if start != ANYWHERE and what != PERSON and site.is_point(start)
            and site.is_point(node)
            and now_s - self._since_s.get((start, node), now_s) >= STAYS_S]
