# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps what a fleet cannot know about loads, because of a false report or an unreported move."""

from typing import Optional, Set

from robot_swarm_orch.sim.checkers.stock_facts import Records
from robot_swarm_orch.sim.hardware.pallets import Pallet, Pallets, Spot


class Excuses:
    """
    The slots, robots and pallets whose records may be wrong. Each is excused until they are right.

    `orders` has the orders that people have interfered with; they stay in it.
    """

    def __init__(self, pallets: Pallets):
        """Excuse nothing."""
        self._floor = pallets
        self.spots: Set[Spot] = set()
        self.pallets: Set[Pallet] = set()
        self.orders: Set[str] = set()

    def add(self, records: Records, *spots: Optional[Spot]) -> None:
        """Excuse some spots, the pallets that are there, and those that are recorded there."""
        for spot in filter(None, spots):
            self.spots.add(spot)
            self.add_load(records.loads.get(spot))
            if (pallet := self._floor.held(spot)) is not None:
                self.pallets.add(pallet)
            if spot.is_robot and spot.name in records.jobs:
                self.orders.add(records.jobs[spot.name].order)

    def add_load(self, load: Optional[str]) -> None:
        """Excuse the pallet with a label, wherever it is."""
        if load is not None:
            self.pallets.add(self._floor.labeled(load))

    def covers_load(self, load: Optional[str]) -> bool:
        """Return whether the pallet with a label is excused."""
        return load is not None and self._floor.labeled(load) in self.pallets

    def covers(self, records: Records, spot: Spot) -> bool:
        """Return whether a spot is excused, or the pallet that is or should be there."""
        return (spot in self.spots or self._floor.held(spot) in self.pallets
                or self.covers_load(records.loads.get(spot)))

    def is_right(self, records: Records, spot: Spot) -> bool:
        """Return whether the record of a spot is true. It need not name the load."""
        pallet = self._floor.held(spot)
        if pallet is None or spot not in records.loads:
            return pallet is None and spot not in records.loads
        return records.loads[spot] in (None, pallet.label)

    def expire(self, records: Records) -> None:
        """End the excuses that are no longer needed."""
        busy = records.in_transfer
        self.spots = {spot for spot in self.spots
                      if spot in busy or not self.is_right(records, spot)}
        self.pallets = {one for one in self.pallets
                        if one.spot in busy or not self._is_accounted_for(records, one)}
        self.orders.update(job.order for robot, job in records.jobs.items()
                           if Spot(robot, True) in self.spots)

    def _is_accounted_for(self, records: Records, pallet: Pallet) -> bool:
        recorded = [] if pallet.label is None else records.spots_of(pallet.label)
        if pallet.spot is None or not self._floor.is_inside(pallet):
            return not recorded
        return self.is_right(records, pallet.spot) and recorded in ([], [pallet.spot])
