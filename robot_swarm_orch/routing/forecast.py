# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Predicts when other robots pass each node, from the routes that the leader publishes."""

from bisect import bisect_left, bisect_right
from typing import Dict, List, Set

import numpy as np
from robot_swarm_orch.types import Ways

_STAYS_S = 3.5
"""A robot is taken to stay for so long where it stands, or where its way ends [s]."""

_TURNS = 0.9
"""Where the cosine between two streets is less than this, a robot slows down."""


class Forecast:
    """The visits of all robots to the nodes of their ways."""

    def __init__(self, ways: Ways, xy: np.ndarray, speed_mps: float, corner_s: float):
        """Drive the ways; xy: where nodes are [m]. corner_s: what a corner costs [s]."""
        counts, nodes = np.frombuffer(ways.counts, np.uint8), np.array(ways.nodes, int)
        robots = np.repeat(np.arange(len(counts)), counts)
        is_first = np.diff(robots, prepend=-1) != 0
        before = np.where(is_first, -1, np.roll(nodes, 1))
        points = xy.take(nodes, axis=0, mode='clip') @ (1.0, 1.0j)
        steps = np.where(is_first, 0.0, points - np.roll(points, 1))
        inwards = steps / np.maximum(np.abs(steps), 1e-9)
        # Of the end of a way nobody knows how it goes on: straight, as a rule.
        outwards = np.where(np.roll(is_first, -1), inwards, np.roll(inwards, -1))
        is_again = nodes == before
        turns = ~is_first & ((inwards * outwards.conj()).real < _TURNS)
        stays_s = np.where(np.roll(is_again, -1), _STAYS_S, corner_s * turns)
        comes_s = np.cumsum(np.abs(steps) / speed_mps + np.roll(stays_s, 1))
        first = np.cumsum(counts, dtype=int) - counts
        comes_s += np.array(ways.starts_s)[robots] - comes_s[first[robots]]
        order = np.flatnonzero(~is_again)
        order = order[np.argsort(nodes[order], kind='stable')]
        self._nodes = nodes[order].tolist()
        self._rows = np.column_stack((robots, comes_s, comes_s + stays_s, before, outwards.real,
                                      outwards.imag))[order]
        self._ways = ways
        self._visits: Dict[int, List[List[float]]] = {}

    def followers(self, robot: int) -> Set[float]:
        """Return the robots that have yet to pass the node that one has passed last."""
        nodes, counts, _ = self._ways
        if not (0 <= robot < len(counts) and counts[robot]):
            return set()
        return {visit[0] for visit in self.visits(nodes[sum(counts[:robot])])} - {robot}

    def visits(self, node: int) -> List[List[float]]:
        """
        Return [robot, comes [s], leaves [s], from which node, leaves by x, by y] of each visit.

        Times count from when the ways were told. The last two are a direction; 0 of who stays.
        """
        found = self._visits.get(node)
        if found is None:
            found = self._visits[node] = self._rows[
                bisect_left(self._nodes, node):bisect_right(self._nodes, node)].tolist()
        return found
