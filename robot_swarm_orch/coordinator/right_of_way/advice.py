# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which robots are told to make way by pushing (`pushing.py`), and where to.

Advice is repeated until it was followed or is too old. It dies with its leader.
"""

from functools import cache

from robot_swarm_orch.coordinator.right_of_way.pushing import hopeless, nowhere, Pusher

ADVICE_S = 8.0
"""Advice is over if its robot stands for this long [s]."""


class Advisor:
    """What one leader has told robots; `to` maps a robot's number to the node it should go to."""

    def __init__(self, site, neighbours, cost_s, admit=None, barred_to=nowhere, closed_to=nowhere):
        """
        Use a site, and functions that say where robots may go and how far it is.

        neighbours(node): the nodes next on the ways out. cost_s(goal, node): an estimate of the
        way to go [s]. admit: is told, once in each round, the goals that will be asked about.
        barred_to(number): the nodes where a robot may not be.
        closed_to(number): the lanes that a robot cannot drive.
        """
        self._site, self._neighbours = site, neighbours
        self._cost_s, self._admit, self._barred_to = cost_s, admit, barred_to
        self._until_s, self._closed_to = {}, closed_to
        self.to = {}

    def hear(self, now_s, number, held):
        """Note from a robot's report whether it has done what it was told."""
        if number in self.to and held[:1] == (self.to[number],):
            self._forget(number)

    def advise(self, now_s, standers, waits_for, holder):
        """
        Look at the robots at rest, and tell some of them to go elsewhere.

        standers: {number: pushing.Stander}, without those that are involved already. waits_for:
        {number: numbers of those whose nodes it needs}. holder(node): who holds a node, or None.
        """
        for number in [number for number, until_s in self._until_s.items() if now_s >= until_s]:
            self._forget(number)
        stuck = [standers[number] for number in hopeless(standers, waits_for)]
        if not stuck:
            return
        stuck.sort(key=lambda one: (one.since_s, one.number))
        if self._admit is not None:
            self._admit([one.goal for one in (*stuck, *standers.values()) if one.goal >= 0])
        pusher = Pusher(standers, cache(self._neighbours), self._site.lock_through, holder,
                        cache(self._cost_s), self._barred_to, self._can_drive)
        for stander in stuck:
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

    def wait(self, now_s, number):
        """Count the time anew for a robot that drives, turns or waits for a door."""
        self._until_s[number] = now_s + ADVICE_S

    def withdraw(self, is_taken):
        """End the advice of the robots for which `is_taken(number)` is true."""
        for number in list(filter(is_taken, self.to)):
            self._forget(number)

    def _tell(self, number, node, until_s):
        self.to[number], self._until_s[number] = node, until_s

    def _forget(self, number):
        del self.to[number], self._until_s[number]
