# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What people do with pallets for a fleet: serve its stations, and do what operators report."""

from typing import Optional

from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.checkers.stock_facts import (
    Job, Settled, SlotStated, Step, Stranded, Update)
from robot_swarm_orch.sim.hardware.pallets import Mover, Pallet, Pallets, Spot
from robot_swarm_orch.sim.world import World

WORDS_ONLY = 'simulated operator'
"""The id of an operator whose commands leave the floor as it is."""


class PalletWork:
    """Moves pallets in the instant in which a command is committed, so that it is true."""

    def __init__(self, world: World, pallets: Pallets, checker: StockChecker):
        """Begin to serve the stations; the checker knows the transport of each robot."""
        self._world, self._pallets, self._checker = world, pallets, checker
        pallets.ordered = self._ordered

    def _ordered(self, robot: str) -> Pallet:
        job = self._checker.records.jobs.get(robot)
        if job is None:
            return Pallet()
        left = self._checker.pallet_of(job)
        if left is not None and job.named is None and job.place and left.spot == Spot(job.place):
            return left
        return self._pallets.labeled(job.named)

    def make_true(self, update: Update) -> None:
        """Do what an accepted command says, as far as that is physically possible."""
        said, records = update.cause, self._checker.records
        if update.operator_id == WORDS_ONLY:
            return
        if isinstance(said, SlotStated):
            self._set_slot(said)
        elif isinstance(said, (Stranded, Settled)):
            job = records.jobs[said.robot]
            self._world.interrupt_transfer(self._world.index_of[said.robot])
            if self._checker.is_true(said, records):
                return
            if isinstance(said, Settled) or self._pallets.on(said.robot) is None:
                self._checker.excuses.orders.add(job.order)
            if isinstance(said, Stranded):
                self._put_down(said.robot, job, said.place)
            elif said.happened == (job.step is Step.PICK):
                self._put_on(said.robot, job)
            else:
                self._put_down(said.robot, job, job.place)

    def _set_slot(self, said: SlotStated) -> None:
        pallets, there = self._pallets, self._pallets.at(said.place)
        if there is not None and said.load is not None:
            pallets.attach_label(there, said.load)
        pallet = there if there is not None and said.load is None else pallets.labeled(said.load)
        if said.is_full and (pallet is there or pallet.spot is not None and pallet.spot.is_robot):
            return
        if there is not None:
            pallets.move(there, None, Mover.OPERATOR)
        if said.is_full:
            # The command does not name the slot that the pallet leaves.
            is_known = not pallets.is_inside(pallet) or (
                said.load is not None and pallet.spot in self._checker.records.spots_of(said.load))
            pallets.move(pallet, Spot(said.place), Mover.OPERATOR if is_known else Mover.PERSON)

    def _put_on(self, robot: str, job: Job) -> None:
        """Put the load of a transport on its robot, if it is at the place of the step."""
        pallets = self._pallets
        if job.place is None or pallets.on(robot) is not None:
            return
        if job.step is Step.PICK:
            pallet = pallets.offered(robot, job.place)
        elif (pallet := self._checker.pallet_of(job)) and pallet.spot != Spot(job.place):
            return
        if pallet is not None:
            self._world.load_pallet(self._world.index_of[robot], pallet, job.order)

    def _put_down(self, robot: str, job: Job, place: Optional[str]) -> None:
        """Bring the load of a transport to a place, or off the site if that place is full."""
        self._put_on(robot, job)
        if self._pallets.on(robot) is not None:
            is_free = place is not None and self._pallets.at(place) is None
            self._world.unload_by_hand(self._world.index_of[robot], place if is_free else None,
                                       Mover.OPERATOR)
