# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A judge of loads: where they really stand, against what customers were told."""

from robot_swarm_orch.sim.checkers.checker import Checker


class LoadJudge(Checker):
    """
    Finds storage places with two loads, and loads that are not where their order's end says.

    It knows picks and drops that were really completed, and answers; no order's life.
    """

    def __init__(self, storage, has_pallets=False):
        """Know the places that take one load each; with pallets, the world enforces that."""
        self._has_pallets = has_pallets
        self._storage = frozenset(storage)
        self._stands = {}  # storage place -> order whose load was set down there
        self._on = {}      # order -> robot that has its load
        self._where = {}   # order -> place where its load was set down last

    def feed(self, happening) -> None:
        """Judge one `Happening` of the world."""
        order, place = happening.order, happening.place
        if happening.kind == 'pick':
            self._on[order] = happening.robot
            self._stands.pop(place, None)
        elif happening.kind in ('drop', 'unloaded'):
            self._on.pop(order, None)
            self._where[order] = place
            if place in self._stands and not self._has_pallets:
                self.report(happening.time_s, f'{happening.robot} drops {order} at {place}, '
                            f'which is occupied by {self._stands[place]}')
            if place in self._storage:
                self._stands[place] = order

    def forget(self, place: str) -> None:
        """Allow a drop at a place whose load the fleet cannot know of."""
        self._stands.pop(place, None)

    def close(self, cancelled, promised) -> None:
        """
        Judge the ends that customers were told.

        cancelled: {order called CANCELLED: (its pick, its drop)}. promised: {order whose
        cancellation was answered with done: whether it is called CANCELLED}.
        """
        for order, (pick, drop) in sorted(cancelled.items()):
            where = self._where.get(order, pick)
            if order in self._on:
                self.violations.append(f'{order} is reported as cancelled, but {self._on[order]} '
                                       'carries its load')
            elif where != pick and (where == drop or where not in self._storage):
                self.violations.append(f'{order} is reported as cancelled, but its load, picked '
                                       f'at {pick}, is at {where}')
        for order, kept in sorted(promised.items()):
            if not kept:
                self.violations.append(f'the cancellation of {order} was acknowledged but not '
                                       'carried out')
