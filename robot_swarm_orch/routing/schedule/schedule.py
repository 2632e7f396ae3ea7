# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The routes of all robots, and the order in which they use each node.

The routes never conflict: each ends on a node that no later step needs, so a robot without a route
simply stays. Only the order of the steps binds the robots. Times are estimates, by which routes
are chosen. The earliest step can therefore always be made, however late any robot is.

Routes improve by large neighborhood search (J. Li et al., "Anytime multi-agent path finding via
large neighborhood search", IJCAI 2021): a delayed robot and a few in its way are planned again in
a random order, and the result is kept if their weighted arrival times sum to less. A robot that
gets no route in that way gets one from the deadlock solver (`completion.py`).
"""

from itertools import chain
from math import inf
from random import Random
from statistics import median
from typing import Callable, Dict, List, Mapping, NamedTuple, Optional, Sequence, Set, Tuple

from robot_swarm_orch.routing.schedule.area_limits import AreaLimit, Hold
from robot_swarm_orch.routing.schedule.completion import completed
from robot_swarm_orch.routing.schedule.errands import Errand, Step, Stop, Walk
from robot_swarm_orch.routing.schedule.search import Reservations, Search
from robot_swarm_orch.routing.schedule.timed_moves import TimedMove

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

_STAYS_S, _IDLE_STAYS_S = 25.0, 8.0
"""For estimates, a robot keeps the last node of its route for this long; an idle one less [s]."""

_SEARCH_STATES, _GROUP_STATES = 300, 1000
"""An estimate gives up after the first number of states, and `improve` after the second."""

_ANNOUNCED_S = 2.0
"""Announced stops are forgotten if the robot has not set out after this long [s]."""

Routes = Dict[int, List[Step]]


class Delay(NamedTuple):
    """The time that a robot is expected to lose in traffic, and the robots in its way."""

    wait_s: float = 0.0
    behind: Tuple[int, ...] = ()


class Schedule:
    """`steps` holds each robot's moves that are not granted yet."""

    def __init__(self, rng: Random, show_life: Callable[[], None] = lambda: None):
        """Start without robots; `rng` chooses whom to plan. `show_life` follows each search."""
        self._rng, self._show_life = rng, show_life
        self.steps: Routes = {}
        self._errands: Mapping[int, Errand] = {}
        self._queues: Dict[int, List[int]] = {}  # resource -> the robots of its steps
        self._alone: Dict[int, Optional[List[Step]]] = {}
        self._holds: Dict[int, List[Hold]] = {}
        self._tried: Dict[int, int] = {}  # robot -> attempts since its goal or group plan
        self._announced: Dict[int, Tuple[float, List[Hold]]] = {}  # robot -> its start, and holds
        self._work = 0

    def queue(self, resource: int) -> Sequence[int]:
        """Return the robots that will reserve a resource, in that order; once for each step."""
        return self._queues.get(resource, ())

    def pop(self, robot: int) -> Step:
        """Remove and return a robot's first step, which has been granted."""
        step = self.steps[robot].pop(0)
        for resource in step.move.resources:
            self._queues[resource].remove(robot)
        return step

    def update(self, errands: Mapping[int, Errand]) -> None:
        """Time all steps anew in their order. A route ends where it has become impossible."""
        for robot, errand in errands.items():
            known = self._errands.get(robot)
            if known is None or [stop.node for stop in known.stops][-1:] != [
                    stop.node for stop in errand.stops][-1:]:
                self._tried[robot] = 0
                self._announced.pop(robot, None)
            if errand.ready_s > self._announced.get(robot, (inf,))[0] + _ANNOUNCED_S:
                del self._announced[robot]
        self._errands, self._alone = errands, {}
        self._adopt(_retimed(errands, self.steps))

    def _adopt(self, steps: Routes) -> None:
        self.steps, self._queues, self._holds = steps, {}, {}
        for _, robot, move in _in_turn(steps):
            for resource in move.resources:
                self._queues.setdefault(resource, []).append(robot)

    def without_route(self) -> List[int]:
        """Return the robots whose steps do not lead to all their stops."""
        return [robot for robot, errand in self._errands.items()
                if errand.cost_s(self.steps[robot]) == inf]

    def is_cut_off(self, robot: int) -> bool:
        """Return whether a robot would have no route even if it were alone."""
        return self._route_alone(robot) is None

    def improve(self, attempts: int, states: int) -> bool:
        """Plan again within the limits; return whether any route has changed."""
        has_changed, self._work = False, 0
        for _ in range(attempts):
            robot = self._most_delayed()
            if robot is None or self._work >= states:
                break
            group = self._group_for(robot)
            routes = self._plan(group, self._yield_s(group[0])
                                if self._tried[robot] and len(group) > 1 else 0.0)
            self._tried[robot] += 1
            if routes is None and self._tried[robot] % _SOLVER_AFTER == 0:
                routes = self._solved(robot)
            if routes and self._total_s(routes) < self._total_s(self.steps) - self._gain_s(group):
                has_changed = True
                self._tried.update(dict.fromkeys(group, int(len(group) == 1)))
                self._adopt(routes)
        return has_changed

    def announce(self, robot: int, stops: Tuple[Stop, ...]) -> None:
        """Let estimates count on new stops of a robot, until it reports the first as its goal."""
        errand = self._errands[robot].with_stops(stops)
        self._announced[robot] = errand.ready_s, list(errand.holds(errand.alone() or ()))

    def is_in_the_way(self, robot: int) -> bool:
        """Return whether another robot's quickest route needs the node where one is to rest."""
        errand = self._errands[robot]
        own = errand.stops[-1].node if errand.stops else errand.node
        return any(hold[0] == own and hold[1] > -inf for other in self._errands if other != robot
                   for hold in self._wanted(other, self._route_alone(other) or ()))

    def arrival_s(self, robot: int, node: int) -> float:
        """Return when a robot's steps first reach a node; -inf if they do not."""
        pace = self._errands[robot].pace
        return next((depart_s + pace * move.drive_s for move, depart_s in self.steps[robot]
                     if move.end == node), -inf)

    def expected_delay(self, robot: int, stops: Tuple[Stop, ...]) -> Delay:
        """Return what a robot would lose on new stops if it yielded to all others."""
        errand = self._errands[robot].with_stops(stops)
        alone = errand.alone()
        if not alone:
            return Delay()
        # No robot takes this one's node from under it.
        holds = {other: [hold for hold in self._expected_holds(other)
                         if hold[0] != errand.node or hold[1] > errand.ready_s + _STAYS_S]
                 for other in self._errands if other != robot}
        least_s, wanted = errand.cost_s(alone), Reservations(self._wanted(robot, alone))
        behind = tuple(other for other, theirs in holds.items() if any(map(wanted.meets, theirs)))
        if not behind:
            return Delay()
        search = Search(errand, _reservations(errand, list(holds.values())), None)
        search.run(inf, _SEARCH_STATES)
        self._show_life()
        return Delay(max(0.0, search.least_s - least_s), behind)

    def _expected_holds(self, robot: int) -> List[Hold]:
        """Return what a robot is expected to reserve; it stays nowhere for ever."""
        errand, announced = self._errands[robot], self._announced.get(robot)
        stays_s = _STAYS_S if announced or errand.stops else _IDLE_STAYS_S
        holds = announced[1] if announced else self._holds_of(robot)
        return [(one, from_s, to_s if to_s < inf else max(from_s, errand.ready_s) + stays_s)
                for one, from_s, to_s in holds]

    def _most_delayed(self) -> Optional[int]:
        """Return a robot without a route, or else one drawn by delay; None if none is delayed."""
        lost = self.without_route()
        if lost:
            return min(lost, key=lambda robot: (self._tried[robot], robot))
        delays_s = {robot: delay_s / (1.0 + self._tried[robot]) for robot in self._errands
                    if (delay_s := self._delay_s(robot, self.steps[robot]))
                    > self._gain_s([robot])}
        return self._rng.choices(list(delays_s), list(delays_s.values()))[0] if delays_s else None

    def _gain_s(self, group: Sequence[int]) -> float:
        """Return the weighted gain for which routes change; low weights do not raise the bar."""
        return _GAIN_S * min(1.0, max(self._errands[robot].weight for robot in group))

    def _route_alone(self, robot: int) -> Optional[List[Step]]:
        if robot not in self._alone:
            self._alone[robot] = self._errands[robot].alone()
            self._show_life()
        return self._alone[robot]

    def _least_s(self, robot: int) -> float:
        return self._errands[robot].cost_s(self._route_alone(robot) or ())

    def _delay_s(self, robot: int, steps: Sequence[Step]) -> float:
        """Return the weighted time that a route loses against driving alone."""
        errand = self._errands[robot]
        cost_s = errand.cost_s(steps)
        return _NO_ROUTE_S if cost_s == inf else errand.weight * (cost_s - self._least_s(robot))

    def _holds_of(self, robot: int) -> List[Hold]:
        if robot not in self._holds:
            self._holds[robot] = list(self._errands[robot].holds(self.steps[robot]))
        return self._holds[robot]

    def _wanted(self, robot: int, route: Sequence[Step]) -> List[Hold]:
        """Return what a route reserves, and all of each area that the others may fill."""
        holds = list(self._errands[robot].holds(route))
        for area in self._errands[robot].moves.areas:
            if (stays := area.stays(holds)) and area.robots_max <= sum(
                    bool(area.stays(self._holds_of(other)))
                    for other in self._errands if other != robot):
                holds += area.whole(stays)
        return holds

    def _in_the_way(self, robot: int) -> Tuple[List[int], List[int]]:
        """Return whom a robot would meet on its quickest route: those who stay, and the others."""
        wanted = Reservations(self._wanted(robot, self._route_alone(robot) or ()))
        staying: List[int] = []
        passing: List[int] = []
        for other in self._errands:
            ends_s = [until_s for node, since_s, until_s in self._holds_of(other) if other != robot
                      and wanted.meets((node, since_s if until_s < inf else -inf, until_s))]
            if ends_s:
                (staying if inf in ends_s else passing).append(other)
        return staying, passing

    def _group_for(self, robot: int) -> List[int]:
        """Return the robots to plan again for the sake of one, in the order of planning."""
        staying, passing = self._in_the_way(robot)
        rng, tried = self._rng, self._tried[robot]
        if tried == 0:
            return [*staying[:_GROUP_MAX - 1], robot]
        if tried == 1 and staying:
            return [robot, *staying[:_GROUP_MAX - 1]]
        if not passing or rng.random() < 0.2:
            passing = [other for other in self._errands if other != robot and other not in staying]
        others = staying + rng.sample(passing, min(len(passing), rng.choice((1, 1, 2, 3))))
        group = rng.sample(others, min(len(others), _GROUP_MAX - 1))
        group.insert(rng.choice((0, rng.randint(0, len(group)))), robot)
        return group

    def _plan(self, group: Sequence[int], yield_s: float) -> Optional[Routes]:
        """
        Plan some robots again, one after another; return all routes, or None if no gain is left.

        The first robot is planned `yield_s` later, so that the others have time to get out of its
        way. Timing the result anew leaves only as much of that wait as they need.
        """
        errands, routes = self._errands, dict(self.steps)
        spare_s = sum(self._delay_s(robot, routes[robot]) for robot in group) - self._gain_s(group)
        fixed = [self._holds_of(robot) for robot in errands if robot not in group]
        for index, robot in enumerate(group):
            errand, later = errands[robot], group[index + 1:]
            leaving = [list(errands[other].holds((), errands[other].gone_s())) for other in later]
            search = Search(errand._replace(ready_s=errand.ready_s + yield_s),
                            _reservations(errand, fixed + leaving), self._keep_clear(robot, later))
            steps = search.run(self._least_s(robot) + yield_s + spare_s / errand.weight,
                               _GROUP_STATES - self._work)
            self._work += search.expanded
            self._show_life()
            if steps is None:
                return None
            routes[robot] = steps
            spare_s -= max(0.0, self._delay_s(robot, steps) - errand.weight * yield_s)
            fixed.append(list(errand.holds(steps)))
            yield_s = 0.0
        return _retimed(errands, routes)

    def _solved(self, robot: int) -> Optional[Routes]:
        """Return all routes with the deadlock solver's moves for a robot, if that has no route."""
        if robot not in self.without_route() or self.is_cut_off(robot):
            return None
        routes = completed(self._errands, self.steps, robot)
        self._work += _GROUP_STATES
        self._show_life()
        return routes and _retimed(self._errands, routes)

    def _yield_s(self, robot: int) -> float:
        """Draw how long a robot lets others get out of its way, by the length of its moves."""
        errand, route = self._errands[robot], self._route_alone(robot)
        return self._rng.choice(_YIELDS) * errand.pace * (errand.moves.lead_s + median(
            step.move.drive_s for step in route)) if route else 0.0

    def _total_s(self, routes: Routes) -> float:
        return sum(self._delay_s(robot, steps) for robot, steps in routes.items())

    def _keep_clear(self, robot: int, others: Sequence[int]) -> Set[int]:
        """Return where a robot must not stay: on the quickest routes of others, unless passed."""
        errand = self._errands[robot]
        last = errand.stops[-1].node if self._route_alone(robot) else -1
        arrives_s = self._least_s(robot)
        return {resource for other in others if (route := self._route_alone(other))
                for resource, _, until_s in self._wanted(other, route)
                if resource != last or until_s > arrives_s}


def _reservations(errand: Errand, others: Sequence[Sequence[Hold]]) -> Reservations:
    """Return when the holds of other robots keep a robot out of each node."""
    return Reservations(chain(*others, *(area.while_full(others) for area in errand.moves.areas)))


def _in_turn(routes: Routes) -> List[Tuple[float, int, TimedMove]]:
    """Return (departure, robot, move) of all steps, in the order in which they use nodes."""
    return sorted((step.depart_s, robot, step.move)
                  for robot, steps in routes.items() for step in steps)


def _retimed(errands: Mapping[int, Errand], routes: Routes) -> Routes:
    """Return the steps in their order, each as early as it can be, up to impossible ones."""
    # resource -> when its last user so far releases it, and who that is
    free = {resource: (until_s, robot) for until_s, resource, robot in sorted(
        (until_s, resource, robot) for robot, errand in errands.items()
        for resource, _, until_s in errand.holds(()))}
    # area -> when each robot that has entered so far will have left
    left_s: Dict[AreaLimit, Dict[int, float]] = {}
    for robot, errand in errands.items():
        for area in errand.moves.areas:
            left_s.setdefault(area, {}).update(
                (robot, until_s) for _, until_s in area.stays(errand.holds(())))
    walks = {robot: Walk(errand) for robot, errand in errands.items()}
    timed: Routes = {robot: [] for robot in errands}
    for _, robot, move in _in_turn(routes):
        if robot not in walks:
            continue
        errand, walk = errands[robot], walks[robot]
        free_s = max((free[one][0] for one in move.resources
                      if one in free and free[one][1] != robot), default=-inf)
        for area, _ in move.areas:
            if area.gate in move.resources:
                free_s = max(free_s, area.has_room_s(robot, left_s[area]))
        if (free_s == inf or move.number not in walk.turns
                or not errand.open_moves.is_open[move.number]):
            del walks[robot]
            continue
        timed[robot].append(step := walk.take(move, free_s + errand.moves.lead_s))
        pace = errand.pace
        free[move.start] = step.depart_s + pace * move.clear_s, robot
        free.update((one, (step.depart_s + pace * held_s, robot)) for one, held_s in move.holds)
        free[move.end] = inf, robot
        for area, held_s in move.areas:
            left_s[area][robot] = step.depart_s + pace * held_s
    return timed
