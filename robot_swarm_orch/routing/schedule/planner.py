# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The traffic planner: a pure function from a snapshot of the fleet to the routes of all robots.

The routes never conflict: each ends on a node that no later step needs, so a robot without a route
simply stays. Only the order of the steps binds the robots. Times are estimates, by which routes
are chosen. The earliest step can therefore always be made, however late any robot is.

Routes improve by large neighborhood search (J. Li et al., "Anytime multi-agent path finding via
large neighborhood search", IJCAI 2021): a delayed robot and a few in its way are planned again in
a random order, and the result is kept if the weighted arrival times sum to less. A robot that
gets no route in that way gets one from the deadlock solver (`completion.py`). That route comes
last, and on a tight site no small group can change this order. So the search also restarts there.

The search works within a time window. It begins after the first moves that are granted before the
plan is back, and ends where the fleet has made a number of steps: later waits are mostly errors of
the estimates. Routes are free of conflicts beyond the window too, so its end causes no deadlock.
"""

from math import inf
from random import Random
from statistics import median
from typing import Callable, Dict, List, Optional, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.routing.schedule.completion import completed
from robot_swarm_orch.routing.schedule.errands import (
    DEPART, Errand, Floor, Holds, MOVE, NO_STEPS, Plan, RESOURCE, ROBOT, SINCE, Snapshot, Steps,
    Stop, UNTIL)
from robot_swarm_orch.routing.schedule.first_routes import with_first_routes
from robot_swarm_orch.routing.schedule.fleet import Fleet
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.reservations import rows_of, sorted_holds, wanted_by
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.util.compiled import IS_COMPILED

_GAIN_S = 0.7
"""Routes change only for a larger gain than this, since the times are estimates [s]."""

_NO_ROUTE_S = 10_000.0
"""The delay of a robot whose route misses a stop [s]."""

_GROUP_MAX = 5
"""Robots that are planned again together."""

_YIELDS = (0.0, 0.0, 0.5, 1.0, 2.0, 4.0)
"""The first robot of a group lets the others get out of its way for so many of its moves."""

_SOLVER_AFTER = 12
"""The deadlock solver is tried after so many attempts to find a robot a route."""

_TIGHT_NODES, _TIGHT_ROBOTS_MAX = 3, 24
"""The search restarts with at most so many nodes for each robot, and so many robots."""

_LONG_DELAY_S, _RESTART_SHARE = 10.0, 0.9
"""It restarts for a robot with this delay [s], and must bring all delays down to this share."""

_REPAIRS, _FEW = 4, 12
"""Attempts in one plan for each robot without a route; more than a few are planned in one go."""

_FOR_NEW_ROUTES = 12
"""Further attempts when a robot is about to set out, since its first move cannot be taken back."""

_STATES_MAX = 5000
"""A search gives up after so many states."""

_WINDOW_STEPS, _WINDOW_STEPS_PER_ROBOT = 1000, 20
"""The time window has the larger of these numbers of steps, so a small fleet's has them all."""


def plan(open_moves: OpenMoves, snapshot: Snapshot,
         has_time: Callable[[], bool] = lambda: True) -> Plan:
    """Return the steps of a snapshot, repaired and improved; the plan is valid at any time."""
    names = list(snapshot.errands)
    numbers = np.full(max(names) + 1, -1)
    numbers[names] = range(len(names))
    fleet = Fleet(open_moves, list(snapshot.errands.values()), snapshot.floor)
    search = _Improvement(fleet, _renumbered(snapshot.steps, numbers), Random(snapshot.seed),
                          [snapshot.tried.get(name, 0) for name in names])
    search.commit(snapshot.committed_s)
    failed = {robot for robot, name in enumerate(names) if name in snapshot.failed}
    has_improved = search.run(snapshot.attempts, failed, has_time)
    holds = search.reserved.holds
    return Plan(_renumbered(search.steps, np.array(names)),
                _renumbered(holds[holds[:, SINCE] < search.window_s], np.array(names)),
                dict(zip(names, search.tried)),
                frozenset(names[robot] for robot in search.without_route),
                {names[robot]: path for robot, path in fleet.cut_off.items()},
                frozenset(names[robot] for robot in search.resting_in_the_way()), has_improved,
                {names[robot]: inf if errand.stops else fleet.latest_start_s(search.steps, robot)
                 for robot, errand in enumerate(fleet.errands)
                 if errand.leaves_late and robot in search.steps[:, ROBOT]})


def warm_up(moves: TimedMoves) -> None:
    """Compile the kernel or load its machine code, which a first plan would otherwise wait for."""
    for move in moves.all[:1] if IS_COMPILED else ():
        plan(OpenMoves(moves), Snapshot({0: Errand(move.start, stops=(Stop(move.end),))},
                                        Floor(delays=frozenset([((move.start, move.end), 1.0)]))))


def _renumbered(table: np.ndarray, numbers: np.ndarray) -> np.ndarray:
    table = table.copy()
    table[:, ROBOT] = numbers[table[:, ROBOT].astype(int)]
    return table


class _Improvement:
    """The best steps so far, with what they reserve and whom they leave without a route."""

    def __init__(self, fleet: Fleet, steps: Steps, rng: Random, tried: List[int]):
        self._fleet, self._rng, self.tried = fleet, rng, tried
        self._robots = range(len(fleet.errands))
        self._weights = np.array([errand.weight for errand in fleet.errands], dtype=float)
        self._alone = [fleet.alone(robot) for robot in self._robots]
        self._least_s = fleet.costs_s(np.concatenate(self._alone))
        self._wanted: Dict[int, Holds] = {}
        self._due = NO_STEPS  # the steps that may be granted before the plan is back
        self._adopt(fleet.retimed(steps))
        self.window_s, self._later_s = inf, np.zeros(len(tried))  # weighted waits beyond it
        count = max(_WINDOW_STEPS, _WINDOW_STEPS_PER_ROBOT * len(tried))
        if len(later := self.steps[count:]):
            self.window_s = later[0, DEPART]
            self._later_s = self._weights * np.bincount(
                later[:, ROBOT].astype(int), fleet.waits_s(self.steps)[count:], len(tried))

    def commit(self, until_s: float) -> None:
        """Keep the first step of each route if it begins before some time."""
        if len(due := self.steps[:self.steps[:, DEPART].searchsorted(until_s)]):
            self._due, firsts = due, due[np.unique(due[:, ROBOT], return_index=True)[1]]
            self._fleet.commit(rows_of(firsts, self._delays_s != _NO_ROUTE_S))

    def run(self, attempts: int, failed: Set[int], has_time: Callable[[], bool]) -> bool:
        """Find the missing routes, and then better ones; return whether any has changed."""
        before = self.steps
        attempts += _FOR_NEW_ROUTES * any(not self.tried[robot] for robot in self.without_route)
        if len(new := [robot for robot in self.without_route if robot not in failed]) > _FEW:
            self._route_all(new)
        for _ in range(_REPAIRS * min(_FEW, len(self.without_route))):
            if self.without_route and has_time():
                self._attempt(min(self.without_route, key=self.tried.__getitem__))
        is_tight = (len(self._fleet.moves.site.standing_nodes) / _TIGHT_NODES <= len(self._robots)
                    <= _TIGHT_ROBOTS_MAX)
        if self._improve(attempts, has_time) and is_tight:
            self._restart(has_time)
        return self.steps is not before

    def _improve(self, attempts: int, has_time: Callable[[], bool]) -> bool:
        """Plan delayed robots again; return whether that keeps failing for one that waits long."""
        is_stuck = False
        for _ in range(attempts):
            if not has_time() or (robot := self._draw_delayed()) is None:
                break
            self._attempt(robot)
            is_stuck |= (self.tried[robot] % _SOLVER_AFTER == _SOLVER_AFTER - 1
                         and self._delays_s[robot] > self._weights[robot] * _LONG_DELAY_S)
        return is_stuck

    def _restart(self, has_time: Callable[[], bool]) -> None:
        """Solve all routes anew, roughly in the order of their weights; keep the better plan."""
        steps = self._due  # the solver's work is bounded, and must not lose out to the budget
        for robot in sorted(self._robots,
                            key=lambda one: -self._weights[one] * self._rng.uniform(1.0, 2.0)):
            if (more := completed(self._fleet, steps, robot)) is None:
                return
            steps = more
        rival = _Improvement(self._fleet, steps, self._rng, [0] * len(self.tried))
        rival._improve(2 * len(self.tried), has_time)
        if (rival._delays_s.sum() < _RESTART_SHARE * self._delays_s.sum()
                and rival._misplaced() <= self._misplaced()):
            self.tried = rival.tried
            self._adopt(rival.steps)

    def _misplaced(self) -> Set[int]:
        """Return the robots that the solver leaves where none may rest, as in an escape route."""
        fleet, last_moves = self._fleet, dict(self.steps[:, :DEPART].astype(int).tolist())
        return {robot for robot, number in last_moves.items()
                if not fleet.may_rest(robot)[fleet.moves.all[number].end]}

    def resting_in_the_way(self) -> Set[int]:
        """Return the robots that are to rest on the quickest route of another."""
        wanted = np.concatenate([self._wanted_by(robot) for robot in self._robots])
        wanted = wanted[wanted[:, SINCE] > -inf]
        rests = np.array([one.stops[-1].node if one.stops else one.node
                          for one in self._fleet.errands])
        robots, resources = wanted[:, :SINCE].astype(int).T
        uses = np.bincount(resources, minlength=self._fleet.moves.resource_count)
        own_uses = np.bincount(robots[rests[robots] == resources], minlength=len(rests))
        return set(np.flatnonzero(uses[rests] > own_uses).tolist())

    def _adopt(self, steps: Steps) -> None:
        self.steps, self._delays_s = steps, self._delays_of(steps)
        self.reserved = sorted_holds(self._fleet.moves, self._fleet.holds(steps))
        self.without_route: List[int] = np.flatnonzero(self._delays_s == _NO_ROUTE_S).tolist()

    def _delays_of(self, steps: Steps) -> np.ndarray:
        """Return the weighted time that each robot loses against driving alone."""
        costs_s = self._fleet.costs_s(steps)
        return np.where(costs_s == inf, _NO_ROUTE_S, self._weights * (costs_s - self._least_s))

    def _route_all(self, robots: List[int]) -> None:
        """Plan many robots whatever the budget, first those with the shortest trips."""
        alone = {one: self._alone[one] for one in sorted(robots, key=self._least_s.item)}
        steps = self._fleet.retimed(with_first_routes(self._fleet, self.steps, alone, _STATES_MAX))
        if self._delays_of(steps).sum() < self._delays_s.sum():
            self._adopt(steps)

    def _attempt(self, robot: int) -> None:
        group = self._group_for(robot)
        steps = self._replanned(group, self._yield_s(group[0])
                                if self.tried[robot] and len(group) > 1 else 0.0)
        self.tried[robot] += 1
        if (steps is None and robot in self.without_route
                and self.tried[robot] % _SOLVER_AFTER == 0):
            steps = completed(self._fleet, self.steps, robot)
        if steps is None:
            return
        steps = self._fleet.retimed(steps)
        if self._delays_of(steps).sum() < self._delays_s.sum() - self._gain_s(group):
            for one in group:
                self.tried[one] = int(len(group) == 1)
            self._adopt(steps)

    def _draw_delayed(self) -> Optional[int]:
        """Draw a robot with a route by its delay within the window; None if none is delayed."""
        delays_s = (self._delays_s - self._later_s) * (self._delays_s != _NO_ROUTE_S)
        chances = delays_s / (1.0 + np.array(self.tried)) * (
            delays_s > _GAIN_S * np.minimum(1.0, self._weights))
        return self._rng.choices(self._robots, chances.tolist())[0] if chances.any() else None

    def _gain_s(self, group: Sequence[int]) -> float:
        """Return the weighted gain for which routes change; low weights do not raise the bar."""
        return _GAIN_S * min(1.0, max(self._fleet.errands[robot].weight for robot in group))

    def _wanted_by(self, robot: int) -> Holds:
        """Return what a robot would reserve on its quickest route."""
        if robot not in self._wanted:
            self._wanted[robot] = wanted_by(self._fleet.moves, robot, self._fleet.holds_of(
                robot, self._alone[robot]), self.reserved.holds)
        return self._wanted[robot]

    def _in_the_way(self, robot: int) -> Tuple[List[int], List[int]]:
        """Return whom a robot would meet on its quickest route: those who stay, and the others."""
        met = self.reserved.overlapping(self._wanted_by(robot), counts_resting=True)
        if robot not in self.without_route:
            met = met[met[:, SINCE] < self.window_s]
        others = met[:, ROBOT].astype(int)
        staying = set(others[met[:, UNTIL] == inf].tolist())
        return sorted(staying - {robot}), sorted(set(others.tolist()) - staying - {robot})

    def _group_for(self, robot: int) -> List[int]:
        """Return the robots to plan again for the sake of one, in the order of planning."""
        staying, passing = self._in_the_way(robot)
        rng, tried = self._rng, self.tried[robot]
        if tried == 0:
            return [*staying[:_GROUP_MAX - 1], robot]
        if tried == 1 and staying:
            return [robot, *staying[:_GROUP_MAX - 1]]
        if not passing or rng.random() < 0.2:
            passing = [other for other in self._robots if other != robot and other not in staying]
        others = staying + rng.sample(passing, min(len(passing), rng.choice((1, 1, 2, 3))))
        group = rng.sample(others, min(len(others), _GROUP_MAX - 1))
        group.insert(rng.choice((0, rng.randint(0, len(group)))), robot)
        return group

    def _replanned(self, group: List[int], yield_s: float) -> Optional[Steps]:
        """
        Plan some robots again, one after another; return all steps, or None if no gain is left.

        The first robot is planned `yield_s` later, so that the others have time to get out of its
        way. Timing the result anew leaves only as much of that wait as they need.
        """
        fleet, is_kept = self._fleet, np.ones(len(self._robots), dtype=bool)
        is_kept[group] = False
        spare_s = self._delays_s[group].sum() - self._gain_s(group)
        leaving, routes = rows_of(fleet.leaving, ~is_kept), []
        holds = list(map(fleet.until_gone, group))
        for index, robot in enumerate(group):
            weight, least_s = self._weights[robot], self._least_s[robot] + yield_s
            others = np.concatenate([*holds[:index], leaving[leaving[:, ROBOT] != robot],
                                     *holds[index + 1:]])
            steps = fleet.search(robot, self.reserved.traffic(fleet.moves, is_kept, others),
                                 _STATES_MAX, self._may_stay(robot, group[index + 1:]),
                                 least_s + spare_s / weight, yield_s).steps
            if steps is None:
                return None
            spare_s -= weight * max(0.0, fleet.costs_s(steps)[robot] - least_s)
            routes.append(steps)
            holds[index] = fleet.holds_of(robot, steps)
            yield_s = 0.0
        return np.concatenate([rows_of(self.steps, is_kept), *routes])

    def _yield_s(self, robot: int) -> float:
        """Draw how long a robot lets others get out of its way, by the length of its moves."""
        moves, pace = self._fleet.moves, self._fleet.errands[robot].pace
        drives_s = moves.arrays.drive_s[self._alone[robot][:, MOVE].astype(int)].tolist()
        return self._rng.choice(_YIELDS) * pace * (
            moves.lead_s + median(drives_s)) if drives_s else 0.0

    def _may_stay(self, robot: int, others: Sequence[int]) -> np.ndarray:
        """Return where a route may end: not on the quickest routes of others, unless passed."""
        errand, may_stay = self._fleet.errands[robot], self._fleet.may_rest(robot)
        last = errand.stops[-1].node if errand.stops else -1
        for wanted in (self._wanted_by(other) for other in others if len(self._alone[other])):
            resources = wanted[:, RESOURCE].astype(int)
            is_needed = (resources != last) | (wanted[:, UNTIL] > self._least_s[robot])
            may_stay[resources[is_needed]] = False
        return may_stay
