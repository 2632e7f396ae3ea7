# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Pushing: resolves a chain of waiting robots that forms a cycle, or ends at an idle robot.

The robot that has been travelling longest takes the neighbouring node nearest to its goal. A robot
on that node is pushed: it chooses a node in the same way, and so on, until the chain ends at a
free node. A choice that ends nowhere is taken back, and the next best is tried.

This is priority inheritance with backtracking: K. Okumura, M. Machida, X. Defago and Y. Tamura,
"Priority inheritance with backtracking for iterative multi-agent path finding", Artificial
Intelligence 310, 2022, section 4; and its form without common time steps, K. Okumura, Y. Tamura
and X. Defago, "Time-independent planning for multiple moving agents", AAAI 2021. On a roadmap in
which every two neighbours lie on a ring, and with a free node left, the robot of highest priority
gets its way.
"""

from typing import (
    Callable, Collection, Dict, FrozenSet, Iterable, List, Mapping, NamedTuple, Optional, Set,
    Tuple)

_AHEAD_S = 30.0
"""What it costs to make way onto the route of the robot that pushes [s]."""


class Stander(NamedTuple):
    """A robot at rest."""

    number: int
    node: int
    goal: int  # -1 if it is idle
    since_s: float  # since when it has that goal
    needs: Collection[int]  # its next unit
    ahead: Collection[int] = ()  # all nodes that it requests


class Pusher:
    """One round of pushing; no robot moves twice. `advice` maps robots to their next nodes."""

    def __init__(self, standers: Mapping[int, Stander], steps: Callable[[int, int], Iterable[int]],
                 lock_set: Callable[[int, int], Iterable[int]],
                 holder: Callable[[int], Optional[int]], cost_s: Callable[[int, int], float]):
        """
        Begin a round.

        steps(robot, node): the nodes to which a robot may make way. lock_set(a, b): the nodes to
        reserve for a step. holder(node): None if it is free. cost_s(goal, node): a travel time.
        """
        self._standers, self._steps, self._lock_set = standers, steps, lock_set
        self._holder, self._cost_s = holder, cost_s
        self.advice: Dict[int, int] = {}
        self._tried: Set[int] = set()
        self._taken: Set[int] = set()

    def push(self, number: int, ahead: FrozenSet[int] = frozenset(),
             useless: Collection[int] = ()) -> bool:
        """
        Find a next node for a robot, if possible off the nodes `ahead` of those who push it.

        It stays rather than go to one of the `useless` nodes.
        """
        if number in self._tried:
            return False
        self._tried.add(number)
        stander = self._standers[number]
        self._taken.add(stander.node)

        def rank(node: int) -> Tuple[float, bool, int]:
            cost_s = self._cost_s(stander.goal, node) if stander.goal >= 0 else 0.0
            return cost_s + _AHEAD_S * (node in ahead), self._holder(node) is not None, node
        for node in sorted(set(self._steps(number, stander.node)).difference(useless), key=rank):
            locked = set(self._lock_set(stander.node, node)) - {stander.node}
            holders = [one for one in set(map(self._holder, locked))
                       if one is not None and one != number]
            if locked & self._taken or holders and not self._can_be_pushed(holders, locked):
                continue
            self._taken |= locked
            if not holders or self.push(holders[0], ahead.union(stander.ahead)):
                self.advice[number] = node
                return True
        return False

    def _can_be_pushed(self, holders: List[int], locked: Collection[int]) -> bool:
        """Return whether the holders of a lock set are one robot that is at rest in it."""
        other = self._standers.get(holders[0]) if len(holders) == 1 else None
        return other is not None and other.node in locked and other.number not in self._tried
