# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The wait-for graph: which robots keep which others waiting, and what follows from that.

Deadlock prevention, deadlock resolution, the queues and the stall monitor all read this graph. It
stores nothing: its edges follow from the requests, and from the claims of the latest decision.
"""

from functools import cache
from itertools import takewhile
from typing import Callable, Collection, List, Mapping, Optional, Set, Tuple

from robot_swarm_orch.coordinator.right_of_way.claims import Claims, NOBODY
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.util.graphs import adjacency, breadth_first

Waits = Mapping[int, Collection[int]]
"""A part of the graph: for some robots, those that each waits for."""


class WaitGraph:
    """The graph of one leader; `is_new` until that has had time to hear every robot."""

    def __init__(self, requests: Mapping[int, ReservationRequest], claims: Claims,
                 units: NextUnits):
        """Keep the sources, which change from one decision to the next."""
        self._requests, self._claims, self._units = requests, claims, units
        self.is_new = True

    def waits_for(self, robot: int, resting: Optional[Collection[int]] = None) -> List[int]:
        """
        Return the robots whose nodes a robot needs, the nearest first, or whose cycle it closes.

        Before a full area it waits for any one of those inside. So if the `resting` robots are
        given, it waits for nobody in particular unless all inside are among them.
        """
        request, claims = self._requests.get(robot), self._claims
        if request is None:
            return []
        needs, obstacle = request.needs, request.obstacle
        if obstacle and obstacle.holder is not None and (
                request.stays or obstacle.kind in ('oncoming', 'plan', 'turn')):
            return [obstacle.holder]
        others = [other for node in needs for other in (claims.holder(node),
                                                        claims.promised.get(node))
                  if other is not None and other != robot]
        if not others:
            inside = claims.areas.robots_before(robot, needs)
            others = sorted(inside) if resting is None or inside.issubset(resting) else []
        if not others and request.unit is not None:
            others = claims.in_the_way(self._units.after_next(request))
        return [other for other in dict.fromkeys(others) if other not in (robot, NOBODY)]

    def stuck(self, robots: Collection[int], is_active: Callable[[int], bool]) -> Set[int]:
        """Return those of some robots that are not active, nor wait in the end for one that is."""
        if not robots:
            return set()
        is_active = cache(is_active)
        ahead = cache(lambda robot: [] if is_active(robot) else self.waits_for(robot))
        met = list(breadth_first(robots, ahead))
        behind = adjacency((other, robot) for robot in met for other in ahead(robot))
        moving = set(breadth_first(filter(is_active, met), behind.__getitem__))
        return set(robots) - moving

    def head(self, robot: int) -> Optional[ReservationRequest]:
        """Return who leads a robot's queue; None for a cycle, or if no robot is the obstacle."""
        def holder(one: int) -> List[int]:
            obstacle = self._requests[one].obstacle
            other = obstacle.holder if obstacle else None
            return [other] if other is not None and other in self._requests else []
        *_, last = breadth_first([robot], holder)
        return None if self._requests[last].obstacle else self._requests[last]

    # A robot in motion frees what lies behind the end of its base. So for cycles that would last,
    # only that end counts as its place.

    def _standing_before(self, robot: int) -> List[int]:
        """Return the other robots whose base ends in a robot's next unit."""
        return [other for other in self._claims.in_the_way(self._requests[robot].next_unit)
                if other != robot and not self._requests[robot].stays]

    def would_close(self, request: ReservationRequest) -> bool:
        """
        Return whether a robot at the end of its next unit would wait for itself in the end.

        A robot that has not reported to a new leader might want anything, so it closes the cycle.
        """
        robot, place, needs = request.number, request.unit.end, self._units.after_next(request)
        if self.is_new and self._claims.has_unheard_owner(needs):
            return True
        for other in breadth_first(self._claims.in_the_way(needs),
                                   lambda one: () if one == robot else self._standing_before(one)):
            unit = self._requests[other].next_unit
            if other != robot and not self._requests[other].stays and (
                    place in unit or self.is_new and self._claims.has_unheard_owner(unit)):
                return True
        return False

    def cycles(self) -> Tuple[Tuple[int, ...], ...]:
        """Return the cycles of robots, each waiting for the next."""
        found = []
        done: Set[int] = set()
        for start in sorted(self._requests):
            path = list(takewhile(lambda one: one not in done, breadth_first(
                [start], lambda one: self._standing_before(one)[:1])))
            done.update(path)
            if path and (ahead := self._standing_before(path[-1])) and ahead[0] in path:
                found.append(tuple(path[path.index(ahead[0]):]))
        return tuple(found)


def waiting_for_ever(waits: Waits, resting: Collection[int]) -> Set[int]:
    """
    Return the robots of `waits` that wait in the end for a cycle, or for an idle robot.

    resting: the robots at rest; those that are not in `waits` are idle.
    """
    idle = set(resting).difference(waits)
    # Whoever waits only for robots that move on will move on: take those away until none is left.
    left = set(waits)
    while freed := {robot for robot in left
                    if not any(other in left or other in idle for other in waits[robot])}:
        left -= freed
    return left


def deadlocked(waits: Waits, resting: Collection[int]) -> Set[int]:
    """Return those of `waiting_for_ever` that are not merely queued behind the others."""
    left = waiting_for_ever(waits, resting)
    before_idle = {robot for robot in left
                   if any(other in resting and other not in waits for other in waits[robot])}
    while (core := before_idle | left.intersection(
            other for robot in left for other in waits[robot])) != left:
        left = core
    return left
