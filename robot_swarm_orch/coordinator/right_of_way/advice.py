# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which robots are told to make way, and where to: what pushing and untangling come to.

Robots that wait for ever are found every now and then. Where every two neighbouring nodes lie on a
ring, pushing is enough (`pushing.py`). The complete solver has no moves in free zones. So on sites
with those, a plan for the few robots near a bridge is tried first (`untangling.py`); its moves are
told one after another, and until it is done its robots are given nothing else.

Advice is repeated until it was followed or is too old. It dies with its leader.
"""

from functools import cache

from robot_swarm_orch.coordinator.right_of_way.pushing import hopeless, nowhere, Pusher
from robot_swarm_orch.coordinator.right_of_way.untangling import untangle

ADVICE_S = 8.0
"""Advice is over, and so is the plan behind it, if its robot stands for this long [s]."""


class _Plan:
    """Moves (number, node) that are left, for the robots of one group."""

    __slots__ = ('robots', 'moves', 'until_s')

    def __init__(self, moves, until_s):
        self.robots = frozenset(number for number, _ in moves)
        self.moves, self.until_s = list(moves), until_s


class Advisor:
    """What one leader has told robots; `to` maps a robot's number to the node it should go to."""

    def __init__(self, site, neighbours, cost_s, admit=None, barred_to=nowhere, searches=True,
                 closed_to=nowhere):
        """
        Use a site, and functions that say where robots may go and how far it is.

        neighbours(node): the nodes next on the ways out. cost_s(goal, node): an estimate of the
        way to go [s]. admit: is told, once in each round, the goals that will be asked about.
        barred_to(number): the nodes where a robot may not be. searches: whether to try plans.
        closed_to(number): the lanes that a robot cannot drive.
        """
        self._site, self._neighbours = site, neighbours
        self._cost_s, self._admit, self._barred_to = cost_s, admit, barred_to
        self._searches, self._until_s = searches, {}
        self._plans, self._closed_to = [], closed_to
        self.to = {}

    def is_involved(self, number):
        """Return whether a robot has been told something, or is part of a plan."""
        return number in self.to or any(number in plan.robots for plan in self._plans)

    def holds_back(self, number):
        """Return whether a robot is to stay where it is until it is told to move."""
        return number not in self.to and any(number in plan.robots for plan in self._plans)

    def hear(self, now_s, number, held):
        """Note from a robot's report whether it has done what it was told."""
        node = self.to.get(number)
        if node is None or held[:1] != (node,):
            return
        self._forget(number)
        for plan in self._plans:
            if plan.moves[:1] == [(number, node)]:
                del plan.moves[0]
                plan.until_s = now_s + ADVICE_S
                self._go_on(plan)
        self._plans = [plan for plan in self._plans if plan.moves]

    def advise(self, now_s, standers, waits_for, holder):
        """
        Look at the robots at rest, and tell some of them to go elsewhere.

        standers: {number: pushing.Stander}, without those that are involved already. waits_for:
        {number: numbers of those whose nodes it needs}. holder(node): who holds a node, or None.
        """
        for number in [number for number, until_s in self._until_s.items() if now_s >= until_s]:
            self._forget(number)
        self._plans = [plan for plan in self._plans if now_s < plan.until_s]
        stuck = [standers[number] for number in hopeless(standers, waits_for)]
        if not stuck:
            return
        stuck.sort(key=lambda one: (one.since_s, one.number))
        if self._admit is not None:
            self._admit([one.goal for one in (*stuck, *standers.values()) if one.goal >= 0])
        world = (standers, cache(self._neighbours), self._site.lock_through, holder,
                 cache(self._cost_s), self._barred_to)
        pusher = Pusher(*world, self._can_drive)
        may_plan = self._searches
        for stander in stuck:
            if pusher.has_tried(stander.number):
                continue
            if may_plan and self.is_near_a_bridge(stander, waits_for, standers):
                may_plan = False  # one search a round bounds the time
                moves = untangle(stander.number, *world)
                if moves and self._can_make(moves, standers):
                    self._begin(moves, now_s, pusher)
                    continue
            pusher.push(stander.number)
        for number, node in pusher.advice.items():
            self._tell(number, node, now_s + ADVICE_S)

    def _can_drive(self, number, start, end):
        """Return whether a robot's type can drive to a neighbouring node, also through a door."""
        closed = self._closed_to(number)
        if not closed:
            return True
        way = (start, *self._site.passages.get((start, end), (end,)))
        return closed.isdisjoint(zip(way, way[1:]))

    def _can_make(self, moves, standers):
        """Return whether the robots' types can drive all moves (number, node) of a plan."""
        at = {}
        for number, node in moves:
            if not self._can_drive(number, at.get(number, standers[number].node), node):
                return False
            at[number] = node
        return True

    def is_near_a_bridge(self, stander, waits_for, standers):
        """Return whether a robot that has a goal, or one that it waits for, stands at a bridge."""
        others = [standers[other].node for other in waits_for.get(stander.number, ())
                  if other in standers]
        return stander.goal >= 0 and not self._site.bridge_ends.isdisjoint((stander.node, *others))

    def _begin(self, moves, now_s, pusher):
        plan = _Plan(moves, now_s + ADVICE_S)
        self._plans.append(plan)
        self._go_on(plan)
        for number in sorted(plan.robots):
            pusher.leave(number)

    def _go_on(self, plan):
        """Tell the first move that is left."""
        if plan.moves:
            self._tell(*plan.moves[0], plan.until_s)

    def wait(self, now_s, number):
        """Count the time anew for a robot that drives, turns or waits for a door."""
        self._until_s[number] = now_s + ADVICE_S
        for plan in self._plans:
            if number in plan.robots:
                plan.until_s = self._until_s[number]

    def withdraw(self, is_taken):
        """End the advice and the plans of the robots for which `is_taken(number)` is true."""
        self._plans = [plan for plan in self._plans if not any(map(is_taken, plan.robots))]
        for number in list(filter(is_taken, self.to)):
            self._forget(number)

    def _tell(self, number, node, until_s):
        self.to[number], self._until_s[number] = node, until_s

    def _forget(self, number):
        del self.to[number], self._until_s[number]
