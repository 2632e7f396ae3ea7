# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Neighbours: the newest word of each, and quick answers to "who is near".

One table serves all robots of a process; it holds only what was heard over the network, from
robots of the same process too. They are kept by squares of the floor, so a word and a look-up cost
the same however many robots there are.
"""

from functools import lru_cache
from itertools import product
from math import floor, isfinite
from typing import Dict, Iterable, List, Tuple

from robot_swarm_orch.types import Peer

_SIDE_M = 8.0

Square = Dict[str, Tuple[complex, Peer]]


class PeerTable:
    """The newest `Peer` of each robot, for `forget_s` seconds of the steady clock."""

    def __init__(self, forget_s: float = 2.0):
        """Start with nobody known."""
        self.forget_s = forget_s
        self._peers = {}
        self._squares = {}  # (column, row) -> {robot: (x + iy, Peer)}

    def __len__(self) -> int:
        """Return how many robots are remembered."""
        return len(self._peers)

    def update(self, peer: Peer) -> bool:
        """Take in a neighbour's word; return False for one that is older than what is known."""
        known = self._peers.get(peer.robot)
        if known is not None and (peer.heard_s < known.heard_s or (
                peer.boot_id == known.boot_id and peer.seq <= known.seq)):
            return False
        square = _square(peer)
        if known is not None and peer.robot not in self._squares.get(square, ()):
            self._remove(known)
        self._peers[peer.robot] = peer
        self._squares.setdefault(square, {})[peer.robot] = (
            complex(peer.pose.x_m, peer.pose.y_m), peer)
        return True

    def _remove(self, peer: Peer) -> None:
        square = _square(peer)
        del self._peers[peer.robot], self._squares[square][peer.robot]
        if not self._squares[square]:
            del self._squares[square]

    def get(self, robot: str):
        """Return the newest word of a robot, None if it was never heard or is forgotten."""
        return self._peers.get(robot)

    def forget(self, now_s: float) -> None:
        """Drop the robots that were silent for too long."""
        for peer in [one for one in self._peers.values() if now_s - one.heard_s > self.forget_s]:
            self._remove(peer)

    def near(self, x_m: float, y_m: float, radius_m: float, now_s: float,
             but: str = '') -> List[Peer]:
        """Return the robots, `but` for one, whose centre was last heard within a radius."""
        oldest, here = now_s - self.forget_s, complex(x_m, y_m)
        return [peer for square in self._squares_near(x_m, y_m, radius_m)
                for point, peer in square.values()
                if abs(point - here) <= radius_m and peer.robot != but and peer.heard_s >= oldest]

    def _squares_near(self, x_m: float, y_m: float, radius_m: float) -> Iterable[Square]:
        """Return who is in each of the squares that a circle may touch."""
        if not (radius_m <= 2.0 * _SIDE_M and isfinite(x_m + y_m)):
            return self._squares.values()
        return filter(None, map(self._squares.get, _block(
            floor((x_m - radius_m) / _SIDE_M), floor((x_m + radius_m) / _SIDE_M),
            floor((y_m - radius_m) / _SIDE_M), floor((y_m + radius_m) / _SIDE_M))))


@lru_cache(maxsize=1024)
def _block(left: int, right: int, bottom: int, top: int) -> Tuple[Tuple[int, int], ...]:
    """Return the squares from one column and row to another."""
    return tuple(product(range(left, right + 1), range(bottom, top + 1)))


def _square(peer: Peer) -> Tuple[int, int]:
    """Return the square that a robot is in; any, if its place is no number."""
    x_m, y_m = peer.pose.x_m, peer.pose.y_m
    return (floor(x_m / _SIDE_M), floor(y_m / _SIDE_M)) if isfinite(x_m + y_m) else (0, 0)
