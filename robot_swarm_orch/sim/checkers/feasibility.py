# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides from the ground truth what the live robots can still do, and which faults prevent it."""

from dataclasses import dataclass, replace
from enum import Enum
from functools import cached_property, lru_cache
from itertools import combinations
from math import inf
from typing import Collection, FrozenSet, List, Mapping, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.sim.checkers.remaining_roadmap import Nodes, RemainingRoadmap, Visits
from robot_swarm_orch.site import Site

# A trip surely fits a battery if it leaves the default reserve even when it takes this much more.
_MARGIN, _RESERVE = 1.25, 0.1


class Verdict(Enum):
    """Whether something can be done. Of those of several robots, the first one here counts."""

    POSSIBLE = 'possible'
    TOO_LARGE = 'undecided: search limit'
    LOW_BATTERY = 'undecided: the battery may not last'
    HANDOVER = 'undecided: another robot would have to take the load'
    TRAP = 'impossible: no way back'
    NO_ROOM = 'impossible: live robots cannot pass'
    NO_ROUTE = 'impossible: no route'
    DEAD = 'impossible: tied to a dead robot'


class Robot(NamedTuple):
    """
    drive_s: driving time on a full battery. unload: where it can put its load, if any.

    is_low: it has less than `charge_below`.
    """

    node: int
    reserved: Nodes
    speed_mps: float
    battery: float
    drive_s: float
    is_dead: bool = False
    unload: Optional[Nodes] = None
    is_low: bool = False


class Job(NamedTuple):
    """What is left of an order: one node of each stop. robot: the only one that may do it."""

    stops: Tuple[Nodes, ...]
    robot: str = ''
    is_on_board: bool = False


@lru_cache(maxsize=64)
def _roadmap(site: Site, speeds_mps: Tuple[Tuple[str, float], ...], wrecks: Tuple[Nodes, ...],
             closed: FrozenSet[str]) -> RemainingRoadmap:
    return RemainingRoadmap(site, dict(speeds_mps), wrecks,
                            frozenset(site.places[name].node for name in closed))


@dataclass(frozen=True)
class Floor:
    """The true state at one moment; closed: the names of the blocked places."""

    site: Site
    robots: Mapping[str, Robot]
    closed: FrozenSet[str] = frozenset()

    @cached_property
    def live(self) -> Mapping[str, int]:
        """Return the node of each robot that can drive."""
        return {name: one.node for name, one in self.robots.items()
                if not one.is_dead and one.battery > 0.0}

    @property
    def faults(self) -> FrozenSet[str]:
        """Return the closed places, and the robots that are dead or empty."""
        return self.closed.union(self.robots).difference(self.live)

    @cached_property
    def roadmap(self) -> RemainingRoadmap:
        """Return what is left of the site."""
        return _roadmap(
            self.site, tuple((name, self.robots[name].speed_mps) for name in self.live),
            tuple(one.reserved for name, one in self.robots.items() if name not in self.live),
            self.closed)

    def verdict(self, job: Job) -> Verdict:
        """Return whether some robot can do a job."""
        found = {Verdict.DEAD}
        for name in self.live:
            if job.robot in ('', name) and Verdict.POSSIBLE not in found:
                found.add(self._verdict_for(name, job))
        if job.is_on_board and job.robot in self.live and Verdict.POSSIBLE not in found and any(
                self._drive(job.robot, (place,)) is self.verdict(Job((place, *job.stops)))
                is Verdict.POSSIBLE for node in self.robots[job.robot].unload or ()
                for place in [frozenset((node,))]):
            found.add(Verdict.HANDOVER)
        return next(verdict for verdict in Verdict if verdict in found)

    def _verdict_for(self, name: str, job: Job) -> Verdict:
        robot, chargers = self.robots[name], self.roadmap.chargers
        stops = job.stops if job.is_on_board or robot.unload is None else (
            robot.unload, *job.stops)
        if (verdict := self._drive(name, stops)) is not Verdict.POSSIBLE:
            return verdict
        if self._drive(name, (chargers,)) is Verdict.POSSIBLE:  # it must not lose that
            stops = (*stops, chargers)
            if (verdict := self._drive(name, stops)) is not Verdict.POSSIBLE:
                return verdict if verdict is Verdict.TOO_LARGE else Verdict.TRAP
            if self._ends_turns(name, stops):
                return Verdict.TRAP
        elif robot.is_low and not job.is_on_board:
            return Verdict.LOW_BATTERY  # it may keep its charge for when the way is open again
        if self._need(name, *stops) + _RESERVE <= robot.battery or (
                self.charging(name) is self._drive(name, (chargers, *stops)) is Verdict.POSSIBLE
                and self._need(name, chargers, *stops) - self._need(name, chargers)
                + _RESERVE <= 1.0):
            return Verdict.POSSIBLE
        return Verdict.LOW_BATTERY

    def charging(self, name: str) -> Verdict:
        """Return whether a live robot can get to a charger, whoever that is assigned to."""
        verdict = self._drive(name, (self.roadmap.chargers,))
        is_short = self._need(name, self.roadmap.chargers) > self.robots[name].battery
        return Verdict.LOW_BATTERY if verdict is Verdict.POSSIBLE and is_short else verdict

    def spare_charge(self, name: str) -> float:
        """Return what a live robot has beyond the trip to a charger and the reserve."""
        return self.robots[name].battery - self._need(name, self.roadmap.chargers) - _RESERVE

    def can_take_turns(self, names: Collection[str]) -> bool:
        """Return whether robots can charge one after the other, and then all again."""
        return bool(self.roadmap.has_plan(self.live, self._turns(names)))

    def _turns(self, names: Collection[str]) -> Visits:
        return 2 * tuple((name, self.roadmap.chargers) for name in names)

    def _ends_turns(self, name: str, stops: Tuple[Nodes, ...]) -> bool:
        """Return whether some stops leave the robots unable to take turns, as they can now."""
        here = frozenset([self.live[name]])
        if self.roadmap.alone_s(name, self.live[name], *stops, here) < inf:
            return False  # it can come back
        able = [one for one in self.live if self.charging(one) is Verdict.POSSIBLE]
        visits = (*((name, one) for one in stops), *self._turns(able))
        return self.can_take_turns(able) and self.roadmap.has_plan(self.live, visits) is False

    def _need(self, name: str, *stops: Nodes) -> float:
        robot = self.robots[name]
        return _MARGIN * self.roadmap.alone_s(name, robot.node, *stops) / robot.drive_s

    def _drive(self, name: str, stops: Tuple[Nodes, ...]) -> Verdict:
        """Return whether a robot can make some stops, whatever its battery holds."""
        if self._need(name, *stops) == inf:
            return Verdict.NO_ROUTE
        for is_safe, verdict in ((True, Verdict.POSSIBLE), (False, Verdict.TRAP)):
            found = self.roadmap.has_plan(self.live, tuple((name, one) for one in stops), is_safe)
            if found is not False:
                return verdict if found else Verdict.TOO_LARGE
        return Verdict.NO_ROOM

    def culprits(self, job: Job) -> FrozenSet[str]:
        """Return the faults of each minimal repair that makes a job possible; all if none does."""
        found: Set[str] = set()
        for revives in (True, False):
            repairs: List[Set[str]] = []
            for size in range(1, len(self.faults) + 1):
                repairs += [set(some) for some in combinations(sorted(self.faults), size)
                            if not any(one.issubset(some) for one in repairs)
                            and self._repaired(some, revives).verdict(job) is Verdict.POSSIBLE]
            found.update(*repairs)
        return frozenset(found) or self.faults

    def _repaired(self, faults: Collection[str], revives: bool) -> 'Floor':
        """Return the floor with places reopened, and robots back at work or else taken away."""
        return replace(self, closed=self.closed.difference(faults), robots={
            name: one._replace(is_dead=False, battery=1.0, unload=None) if name in faults else one
            for name, one in self.robots.items() if revives or name not in faults})
