# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps a robot out of a single lane in which it would have to back out again.

That is so while another robot is in the lane and comes the other way, and while another robot is
at or on its way to a node of the dead end that the robot has to pass or reach. The robot then
waits before the junction, where the other can get past it. A robot that is still in a dead end of
its own, such as a parking place, stays there if it would only arrive to queue on the lanes.

Robots that are already in each other's way wait for each other at once, wherever they are, and the
deadlock solver picks the place where they pass.
"""

from typing import Callable, Dict, FrozenSet, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.single_lanes import SingleLanes
from robot_swarm_orch.types import Nodes

_HEADWAY = 8.0
"""A robot sets out for a dead end this many moves behind the robot that goes there before it."""


class Oncoming:
    """Judges requests during a traffic decision."""

    def __init__(self, graph: MoveGraph, lanes: SingleLanes,
                 requests: Mapping[int, ReservationRequest], claims: Claims,
                 cost_s: Callable[[int, int], float]):
        """Look at what the traffic policy knows; cost_s(goal, node) estimates a travel time."""
        self._graph, self._cost_s = graph, cost_s
        self._lanes, self._requests, self._claims = lanes, requests, claims
        self._known: Dict[int, Tuple[Tuple[int, int], List[Nodes]]] = {}

    def obstacle(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Return the robot that is to leave a single lane before this one gets its next unit."""
        steps = request.next_unit
        if request.goal < 0 or self._lanes.nodes.isdisjoint(steps):
            return None
        first = self._goes_first(request)
        if first is not None:
            return Obstacle(request.goal, 'oncoming', first)
        for lane in self._ahead(request):
            if any(node in lane for node in steps):
                for other in map(self._requests.__getitem__, self._claims.in_the_way(lane)):
                    if not (other is request or other.is_immobile
                            or self._conflict(lane, request, other).isdisjoint(steps)):
                        return Obstacle(steps[0], 'oncoming', other.number)
        return None

    def _goes_first(self, request: ReservationRequest) -> Optional[int]:
        """Return the robot for which one in a dead end should wait there, None if none."""
        goal, dead_ends = request.goal, self._lanes.dead_ends
        own = dead_ends.get(request.end)
        if own is None or own[-1] != request.end or dead_ends.get(goal, own) is own:
            return None
        own_s = self._cost_s(goal, request.end)
        ahead = [(left_s, other.number) for other in self._requests.values()
                 if (other.end if other.goal < 0 else other.goal) == goal and other.end >= 0
                 and not other.is_immobile
                 and (left_s := self._cost_s(goal, other.end), other.number)
                 < (own_s, request.number)]
        if not ahead:
            return None
        left_s, last = max(ahead)
        move_s = self._graph.moves_from(goal)[0].time_s if self._graph.moves_from(goal) else 0.0
        return last if own_s < left_s + _HEADWAY * move_s else None

    def _ahead(self, request: ReservationRequest) -> List[Nodes]:
        """Return the single lanes that a robot has not reserved yet on its way to its goal."""
        ends = request.end, request.end if request.goal < 0 else request.goal
        known = self._known.get(request.number)
        if known is None or known[0] != ends:
            known = self._known[request.number] = ends, self._lanes.between(*ends)
        return known[1]

    def _conflict(self, lane: Nodes, request: ReservationRequest,
                  other: ReservationRequest) -> FrozenSet[int]:
        """Return the nodes of a robot's lane that the other, which is in it, needs to get out."""
        ahead = next((one for one in self._ahead(other)[:1] if one[0] == other.end), ())
        index = lane.index(other.end)
        if ahead[1:2] == lane[index - 1:index] != ():
            return frozenset(ahead)
        final = other.end if other.goal < 0 else other.goal
        dead_end = self._lanes.dead_ends.get(final, ())
        if final in lane and other.end in dead_end and request.end not in dead_end[1:] and (
                other.goal < 0 or final in lane[index:]):
            return frozenset(dead_end)
        return frozenset()
