# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What people do with pallets for a fleet: serve its stations, and do what operators report."""

from itertools import count
from typing import Optional

from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.checkers.stock_facts import (
    Departed, Job, Settled, SlotStated, Step, Stranded, Update)
from robot_swarm_orch.sim.hardware.pallets import Mover, Pallet, Pallets, Spot
from robot_swarm_orch.sim.world import World

WORDS_ONLY = 'simulated operator'
"""The id of an operator whose commands leave the floor as it is."""


class PalletWork:
    """Moves pallets in the instant in which a command is committed, so that it is true."""

    def __init__(self, world: World, pallets: Pallets, checker: StockChecker, restocks: bool):
        """Begin to serve the stations; the checker knows the transport of each robot."""
        self._world, self._pallets, self._checker = world, pallets, checker
        self._restocks, self._numbers = restocks, count(1)
        pallets.ordered = self._ordered

    def _ordered(self, robot: str) -> Pallet:
        job = self._checker.records.jobs.get(robot)
        if job is None:
            return Pallet()
        named = self._pallets.labeled(job.named)
        return next((one for one in (named, self._checker.pallet_of(job))
                     if one is not None and job.place and one.spot == Spot(job.place)), named)

    def restock(self, update: Update) -> None:
        """Supply the pick that has just been commanded, if it is at a slot that is known empty."""
        pallets, before = self._pallets, self._checker.records
        for robot, job in update.records.jobs.items() if self._restocks else ():
            if (job.step is Step.PICK and job != before.jobs.get(robot) and not job.resumes
                    and job.place is not None and job.place in pallets.slots
                    and pallets.at(job.place) is None and Spot(job.place) not in before.loads):
                pallet = pallets.labeled(job.named or f'IN-{next(self._numbers)}')
                if pallet.spot is None:
                    pallets.move(pallet, Spot(job.place))

    def make_true(self, update: Update) -> None:
        """Do what an accepted command says, as far as that is physically possible."""
        said, records = update.cause, self._checker.records
        if update.operator_id == WORDS_ONLY:
            return
        if isinstance(said, SlotStated):
            self._set_slot(said)
        elif isinstance(said, Departed):
            pallet = self._pallets.labeled(said.load)
            if pallet.spot is None or not pallet.spot.is_robot:
                self._bring(pallet, said.place)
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
            self._bring(pallet, said.place)

    def _bring(self, pallet: Pallet, place: Optional[str]) -> None:
        """Move a pallet for a command that does not name the slot which the pallet leaves."""
        is_known = (not self._pallets.is_inside(pallet)
                    or pallet.spot in self._checker.records.spots_of(str(pallet)))
        self._pallets.move(pallet, Spot(place) if place else None,
                           Mover.OPERATOR if is_known else Mover.PERSON)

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
