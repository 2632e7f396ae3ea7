# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares the stock records of a fleet, and each delivery that it reports, with the pallets."""

from collections import Counter
from typing import Callable, Dict, Iterable, List, Optional, Sequence, Set, Union

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.stock_excuses import Excuses
from robot_swarm_orch.sim.checkers.stock_facts import (
    Cause, Departed, Fenced, Job, Link, Met, Records, Settled, SlotsChanged, SlotStated, Step,
    Stranded, Update)
from robot_swarm_orch.sim.checkers.transport_checks import original_of
from robot_swarm_orch.sim.hardware.pallets import Move, Mover, Pallet, Pallets, Spot

_UNREPORTED_MAX = 2  # failed transfers at a slot; a robot that restarts can lose its report


class StockChecker(Checker):
    """
    Finds wrong records, wrong deliveries, and orders for one load in an impossible sequence.

    It finds out by itself which statements of operators are false. They and unreported moves
    excuse what they touch (`excuses`), but never a load that is recorded twice or erased.
    """

    def __init__(self, pallets: Pallets, clock: Callable[[], float]):
        """Watch the pallets of a fleet that knows none of them yet."""
        self._floor, self._clock = pallets, clock
        self.records, self.excuses = Records(), Excuses(pallets)
        self.excuses.add(self.records, *map(Spot, pallets.stock))
        self._handled: Dict[str, Pallet] = {}  # order -> the pallet of its present transport
        self._unloaded: Dict[str, Move] = {}   # robot -> how it lost the pallet of its transport
        self._loaded_at: Dict[str, str] = {}   # robot -> where its pallet came from, '' if unknown
        self._misled: Set[str] = set()         # robots that cannot know that their pallet is wrong
        self._fenced: Set[str] = set()
        self._unreported: Counter[str] = Counter()
        self._excused_deliveries: List[str] = []
        self._changed_s: Dict[Spot, float] = {}  # when its pallet or its record last changed
        pallets.listeners.append(self._moved)
        self._last_failed = ''
        pallets.on_failure, pallets.on_lost_report = self._failed, self._report_lost

    def pallet_of(self, job: Job) -> Optional[Pallet]:
        """Return the pallet that was picked for a transport, also before it was interrupted."""
        return self._handled.get(original_of(job.order))

    def excused(self) -> List[str]:
        """Return the wrong deliveries so far and the wrong records now that are no violations."""
        return [*self._excused_deliveries, *(self._difference(spot) for spot in self._wrong_spots()
                                             if self.excuses.covers(self.records, spot))]

    def _find(self, text: str) -> None:
        self.report(self._clock(), text, once=text)

    # The floor

    def _moved(self, move: Move) -> None:
        pallet, source, target, mover = move
        self._changed_s.update(dict.fromkeys(filter(None, (source, target)), self._clock()))
        is_unheard = any(spot and spot.is_robot and spot.name in self._fenced
                         and spot not in self.records.in_transfer for spot in (source, target))
        if mover is Mover.PERSON or mover is Mover.ROBOT and is_unheard:
            self.excuses.pallets.add(pallet)
            self.excuses.add(self.records, source, target)
        if source is not None and source.is_robot:
            self._unloaded[source.name] = move
        if target is not None and target.is_robot:
            self._loaded_at[target.name] = source.name if source else ''
            if target.name in self.records.jobs:
                self._picked(target.name, self.records.jobs[target.name], move)

    def _report_lost(self) -> None:
        if self._unreported[self._last_failed] > 0:
            self._unreported[self._last_failed] -= 1

    def _failed(self, place: str) -> None:
        self._last_failed = place
        self._unreported[place] += place in self._floor.slots
        if self._unreported[place] > _UNREPORTED_MAX:
            self._find(f'robots keep failing at {place}, but the fleet reports no difference')

    def _picked(self, robot: str, job: Job, move: Move) -> None:
        pallet, records = move.pallet, self.records
        self._handled[original_of(job.order)] = pallet
        if job.named is None:
            return
        # Where the records name neither load, the fleet has to believe the order.
        is_believed = (move.source is None or records.loads.get(move.source) is None) and (
            not records.spots_of(job.named))
        if is_believed:
            self._floor.attach_label(pallet, job.named)
        if pallet.label == job.named:
            return
        is_read = move.mover is Mover.ROBOT and self._floor.read(robot, pallet) is not None
        if is_believed or pallet in self.excuses.pallets or self.excuses.covers_load(job.named):
            self.excuses.add(records, Spot(robot, True))
            self.excuses.add_load(job.named)
            if not is_read:
                self._misled.add(robot)

    # The records

    def restored(self, records: Records, backup_s: float, robots: Iterable[str]) -> None:
        """
        Go on with the records of a backup, and excuse what has changed since it was made.

        The restore clears all robots, so it also loses what their devices go on to do.
        """
        lost = [spot for spot, time_s in self._changed_s.items() if time_s >= backup_s]
        self._replace_records(records)
        self.excuses.add(records, *lost, *records.in_transfer)
        self._fenced.update(robots)
        self._unreported.clear()
        self.compare()

    def _replace_records(self, records: Records) -> None:
        before, self.records = self.records, records
        for spot, _ in before.loads.items() ^ records.loads.items():
            self._changed_s[spot] = self._clock()

    def feed(self, update: Update) -> None:
        """Check the records after one event."""
        before = self.records
        self._replace_records(update.records)
        self._weigh(update.cause, before)
        self._check_conservation(update.cause, before)
        if isinstance(update.cause, Met) and update.cause.place in self._floor.slots:
            self._check_finding(update.cause, before)
        for robot in update.delivered:
            self._check_delivery(robot, before.jobs[robot])
        for robot, job in self.records.jobs.items():
            if job != before.jobs.get(robot) and update.cause is None:
                self._check_step(robot, job, before, update.chain)

    def compare(self) -> None:
        """Compare all slots and robots with their records, after the last event of an entry."""
        records, excuses = self.records, self.excuses
        for spot in self._wrong_spots():
            if excuses.covers(records, spot):
                excuses.add(records, spot)
            else:
                self._find(self._difference(spot))
        excuses.expire(records)

    def _wrong_spots(self) -> List[Spot]:
        records = self.records
        spots = {*records.loads, *map(Spot, self._floor.stock),
                 *(Spot(robot, True) for robot in records.jobs)}
        return [spot for spot in sorted(spots - records.in_transfer)
                if not self.excuses.is_right(records, spot)]

    def _difference(self, spot: Spot) -> str:
        return (f'{spot.name} holds {self._floor.held(spot) or "nothing"}, but the fleet records '
                f'{self.records.loads.get(spot, "nothing") or "a load"}')

    def _weigh(self, cause: Cause, before: Records) -> None:
        """Excuse what a false statement touches."""
        if isinstance(cause, Fenced):
            self._fenced.add(cause.robot)
        elif isinstance(cause, SlotsChanged):
            self.excuses.add(before, *map(Spot, self._floor.slots - cause.slots))
        elif isinstance(cause, (SlotStated, Departed)):
            self.excuses.add(before, Spot(cause.unsure) if cause.unsure else None)
            if isinstance(cause, SlotStated):
                self._weigh_slot(cause, before)
            elif self._floor.is_inside(self._floor.labeled(cause.load)):
                self.excuses.add_load(cause.load)
        elif isinstance(cause, (Stranded, Settled)):
            robot, job = Spot(cause.robot, True), before.jobs[cause.robot]
            if not self.is_true(cause, before):
                places = job.place, cause.place if isinstance(cause, Stranded) else None
                self.excuses.add(before, robot, *map(Spot, filter(None, places)))
                self.excuses.add_load(job.named)
                self._misled.add(cause.robot)
            elif job.step is Step.PICK and robot in self.excuses.spots:
                self._misled.add(cause.robot)  # the report of its reader is lost

    def _weigh_slot(self, said: SlotStated, before: Records) -> None:
        spot, loads = Spot(said.place), self.records.loads
        stated = Records({spot: said.load} if said.is_full else {})
        # During a pick or drop, the fleet cannot know which of the two came first.
        if spot in before.in_transfer or not self.excuses.is_right(stated, spot):
            self.excuses.add(before, spot, *(
                Spot(robot, True) for robot, job in before.jobs.items()
                if job.place == said.place and job.step in (Step.PICK, Step.DROP)))
            self.excuses.add_load(said.load)
        elif (spot in loads) != said.is_full or said.load not in (None, loads.get(spot)):
            self._find(f'a correction of {said.place} was accepted, but is not recorded')

    def _new_differences(self, before: Records) -> Set[str]:
        return {place for key, place in self.records.differences.items()
                if key not in before.differences}

    def _check_finding(self, met: Met, before: Records) -> None:
        """Check that a difference which a robot has met is reported, and no longer recorded."""
        found = f'{met.robot} has found {met.place} {"full" if met.is_full else "empty"}'
        del self._unreported[met.place]
        if met.place not in self._new_differences(before):
            self._find(f'{found}, but the fleet reports no difference')
        if (Spot(met.place) in self.records.loads) != met.is_full:
            self._find(f'{found}, but the fleet records the opposite')

    def is_true(self, said: Union[Stranded, Settled], records: Records) -> bool:
        """Return whether a statement about the load of a robot agrees with the floor."""
        job, is_loaded = records.jobs[said.robot], self._floor.on(said.robot) is not None
        if isinstance(said, Settled) and job.step is Step.PICK and said.happened:
            # A pallet that somebody has put on the robot is not the one from the slot.
            return is_loaded and (job.place not in self._floor.slots
                                  or self._loaded_at.get(said.robot) == job.place)
        if isinstance(said, Settled) and not said.happened:
            return is_loaded == (job.step is not Step.PICK)
        place = said.place if isinstance(said, Stranded) else job.place
        target, move = Spot(place) if place else None, self._unloaded.get(said.robot)
        if move is None:  # it was never lifted
            return not is_loaded and job.step is Step.PICK and place == job.place and (
                place not in self._floor.slots or self._floor.at(place) is not None)
        return not is_loaded and move.pallet.spot == target

    def _check_conservation(self, cause: Cause, before: Records) -> None:
        """Find loads that are recorded twice, or no longer although they have not left."""
        counts = Counter(filter(None, self.records.loads.values()))
        for name in (name for name, count in counts.items() if count > 1):
            places = ' and '.join(sorted(spot.name for spot in self.records.spots_of(name)))
            self._find(f'{name} is recorded twice, at {places}')
        for spot, load in before.loads.items():
            if load is not None and load not in counts and not self._may_go(spot, cause, before):
                self._find(f'{load} was recorded at {spot.name}, and is erased without a report')

    def _may_go(self, spot: Spot, cause: Cause, before: Records) -> bool:
        """Return whether an event accounts for the end of the record at a spot."""
        slots = self._floor.slots
        if isinstance(cause, Departed):
            return cause.load == before.loads[spot]
        if isinstance(cause, Stranded) and cause.place not in slots:
            job = before.jobs[cause.robot]
            return spot == (Spot(job.place) if job.step is Step.PICK and job.place
                            else Spot(cause.robot, True))
        if spot.is_robot:
            job = before.jobs[spot.name]
            return job.step is Step.DROP and job.place not in slots
        return (spot.name in self._new_differences(before)
                or isinstance(cause, SlotStated) and cause.place == spot.name)

    def _check_delivery(self, robot: str, job: Job) -> None:
        move = self._unloaded.pop(robot, None)
        if move is None or move.target is None or move.target.name != job.place:
            is_excused = Spot(robot, True) in self.excuses.spots
            instead = f'set nothing down at {job.place}'
        elif job.named not in (None, move.pallet.label):
            is_excused = robot in self._misled
            instead = f'brought {move.pallet} to {job.place} instead of {job.named}'
        else:
            return
        text = f'{job.order} is reported as delivered, but {robot} has {instead}'
        if is_excused:
            self._excused_deliveries.append(text)
        else:
            self._find(text)

    def _check_step(self, robot: str, job: Job, before: Records, chain: Sequence[Link]) -> None:
        """Check a step that the fleet has just commanded against its own records."""
        earlier = before.jobs.get(robot)
        if job.place is None or earlier is not None and earlier.step is job.step:
            return
        if earlier is not None and (earlier.step, job.step) == (Step.PICK, Step.CARRY):
            self._check_reading(robot)
            if job.is_unloading and self._floor.on(robot) is None:  # the operator was wrong
                self.excuses.add(self.records, Spot(robot, True))
        spot = Spot(job.place)
        recorded = before.loads.get(spot)
        if job.step is Step.DROP and spot in before.loads:
            self._find(f'{robot} is told to drop for {job.order} at {job.place}, which is '
                       f'occupied by {recorded or "a load"}')
        elif job.step is Step.PICK:
            self._begin_pick(robot, job, recorded, before, chain)

    def _check_reading(self, robot: str) -> None:
        label = self._floor.read(robot, self._floor.on(robot))
        recorded = self.records.loads.get(Spot(robot, True))
        if label is not None and recorded not in (None, label):
            self._find(f'{robot} has read {label}, but the fleet records {recorded} on it')

    def _begin_pick(self, robot: str, job: Job, recorded: Optional[str], before: Records,
                    chain: Sequence[Link]) -> None:
        self._unloaded.pop(robot, None)
        self._misled.discard(robot)
        self._fenced.discard(robot)
        if not job.resumes:
            self._handled.pop(original_of(job.order), None)
        if job.named is None:
            return
        self._check_chain(job.order, job.named, chain, before)
        told = f'{robot} is told to pick {job.named} for {job.order} at {job.place}'
        if recorded not in (None, job.named):
            self._find(f'{told}, where the fleet records {recorded}')
        elif recorded is None and (elsewhere := before.spots_of(job.named)):
            self._find(f'{told}, but the fleet records it at {elsewhere[0].name}')

    def _check_chain(self, order: str, load: str, chain: Sequence[Link], before: Records) -> None:
        """Find an order that goes ahead of earlier ones, although only their sequence works."""
        turn = next((turn for turn, link in enumerate(chain) if link.order == order), 0)
        if not turn or self.excuses.covers_load(load):
            return
        pallet, first = self._floor.labeled(load), chain[0]
        is_ready = (pallet.spot == Spot(first.pick) if self._floor.is_inside(pallet)
                    else first.pick not in self._floor.slots
                    and pallet.spot in (None, Spot(first.pick)))
        is_under_way = any(job.order == first.order and self._floor.on(robot) is pallet
                           for robot, job in before.jobs.items())
        # Where a load enters the site, only the sequence of all its orders can tell.
        linked = chain if pallet.spot is None else chain[:turn + 1]
        if not (is_ready or is_under_way) or any(
                one.drop != following.pick for one, following in zip(linked, linked[1:])):
            return
        # Earlier orders that form a round trip can still run if the load comes back onto it.
        if is_under_way or chain[turn].pick != first.pick or {
                one.drop for one in chain[turn:]}.isdisjoint(one.pick for one in chain[:turn]):
            self._find(f'{order} picks {load} before {first.order} has moved it, which is an '
                       'impossible sequence')
