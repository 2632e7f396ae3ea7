# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Advice tells a robot where to go next, or by which route. It is repeated, and not replicated.

`Advisor` keeps the advice that comes from pushing (`pushing.py`) until it was followed or is old.
"""

from functools import cache
from typing import Callable, Dict, Iterable, List, Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.pushing import Pusher, Stander
from robot_swarm_orch.coordinator.right_of_way.wait_graph import waiting_for_ever, Waits
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes

ADVICE_S = 8.0
"""Advice ends if its robot is stopped for this long [s]."""


class AdviceOutbox:
    """The advised routes, each with the node to go to; `unsent` holds (robot, that node)."""

    def __init__(self) -> None:
        """Start empty."""
        self.routes: Dict[int, Tuple[int, Nodes]] = {}
        self.unsent: List[Tuple[int, int]] = []

    def set_routes(self, routes: Dict[int, Tuple[int, Nodes]],
                   is_to_send: Callable[[Nodes, Nodes], bool]) -> None:
        """Replace all routes; a robot that had one is told only if `is_to_send(old, new)`."""
        before, self.routes = self.routes, routes
        self.unsent += [(robot, node) for robot, (node, route) in sorted(routes.items())
                        if robot not in before or is_to_send(before[robot][1], route)]

    def route_of(self, robot: int) -> Nodes:
        """Return a robot's route, () if it has none."""
        return self.routes[robot][1] if robot in self.routes else ()

    def take(self) -> List[Tuple[int, int]]:
        """Return the unsent advice, and count it as sent."""
        unsent, self.unsent = self.unsent, []
        return unsent


class Advisor:
    """The robots that are being pushed; `to` maps each to the node that it should go to."""

    def __init__(self, site: Site, steps: Callable[[int, int], Iterable[int]],
                 cost_s: Callable[[int, int], float],
                 admit: Optional[Callable[[Iterable[int]], object]] = None):
        """Keep what a `Pusher` needs; `admit` gets the goals of a round before `cost_s` does."""
        self._site, self._steps, self._cost_s, self._admit = site, steps, cost_s, admit
        self._bridges = frozenset(site.bridges)
        self._until_s: Dict[int, float] = {}
        self.to: Dict[int, int] = {}

    def observe(self, robot: int, held: Nodes) -> None:
        """End the advice of a robot that has followed it."""
        if robot in self.to and held[:1] == (self.to[robot],):
            del self.to[robot], self._until_s[robot]

    def advise(self, now_s: float, standers: Mapping[int, Stander], waits_for: Waits,
               holder: Callable[[int], Optional[int]]) -> None:
        """Push the robots at rest that would wait for ever; holder(node): who holds a node."""
        self.withdraw(lambda robot: now_s >= self._until_s[robot])
        stuck = [standers[robot] for robot in waiting_for_ever(waits_for, standers)]
        if not stuck:
            return
        stuck.sort(key=lambda one: (one.since_s, one.number))
        if self._admit is not None:
            self._admit([one.goal for one in (*stuck, *standers.values()) if one.goal >= 0])
        pusher = Pusher(standers, self._steps, self._site.lock_through, holder,
                        cache(self._cost_s))
        in_the_way = {other for others in waits_for.values() for other in others}
        for stander in stuck:
            pusher.push(stander.number, useless=(
                () if stander.number in in_the_way else self._retreats(stander)))
        for robot, node in pusher.advice.items():
            self.to[robot], self._until_s[robot] = node, now_s + ADVICE_S

    def _retreats(self, stander: Stander) -> List[int]:
        """Return the next nodes from which a robot's only route to its goal leads back here."""
        here, goal, bridges = stander.node, stander.goal, self._bridges
        return [node for node in self._site.successors[here]
                if goal >= 0 and node not in stander.ahead
                and ((here, node) in bridges or (node, here) in bridges)
                and self._cost_s(goal, node) > self._cost_s(goal, here)]

    def wait(self, now_s: float, robot: int) -> None:
        """Restart the time limit of a robot's advice."""
        self._until_s[robot] = now_s + ADVICE_S

    def withdraw(self, is_over: Callable[[int], bool]) -> None:
        """End the advice of the robots for which a condition holds."""
        for robot in list(filter(is_over, self.to)):
            del self.to[robot], self._until_s[robot]
