# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes an operator's `unblock` as an observation that the lanes are free."""

from typing import Collection, List, Tuple

from robot_swarm_orch.routing.obstacle_reports import (
    LASTS_S, ObstacleBoard, OPERATOR, OwnObstacles, undirected, Way)
from robot_swarm_orch.types import FloorNews


class ObstacleClearing:
    """
    The reports that operators have cleared under one leader.

    Each has a source of its own, since a source's next message replaces its earlier ones: neither
    a later leader nor many more cleared lanes can bring a report back.
    """

    def __init__(self, board: ObstacleBoard, term: int):
        """Start with nothing cleared."""
        self._board, self._term, self._count = board, term, 0
        self._sources: List[Tuple[float, OwnObstacles]] = []

    def clear(self, now_s: float, nodes: Collection[int], lanes: Collection[Way]) -> List[Way]:
        """Clear the reports on some lanes, and on all lanes at some nodes; return those lanes."""
        named = set(map(undirected, lanes))
        cleared = [lane for lane in self._board.reports(now_s)
                   if lane in named or any(node in nodes for node in lane)]
        for lane in cleared:
            self._count += 1
            source = OwnObstacles(f'{OPERATOR}{self._term}_{self._count}', self._board, asks=False)
            source.clear(now_s, lane)
            self._sources.append((now_s + LASTS_S, source))
        return cleared

    def due(self, now_s: float) -> Tuple[FloorNews, ...]:
        """Return the messages to publish now."""
        if not self._sources:
            return ()
        self._sources = [one for one in self._sources if now_s < one[0]]
        return tuple(filter(None, (source.due(now_s, 1) for _, source in self._sources)))
