# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts what each robot needs of its battery: to finish its leg, reach a charger and queue there.

All results are charges, where 1 is a full battery.
"""

from math import inf, isnan, nan
from typing import Dict, FrozenSet, List, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability, SWAP_S
from robot_swarm_orch.coordinator.assignment.batteries.energy import STOP_S
from robot_swarm_orch.coordinator.assignment.single_file import behind_others
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state.records import OrderRecord

UNMEASURED = 3.0
"""A full robot may try this much more than its configured range, until it has been measured."""

_CHARGE_SPEED = 4.0  # until it is measured, charging is assumed so much faster than draining
_QUEUE_PERIOD_S = 1.0
_ROUTES_FRESH_S = 5.0  # for so long, a route to a charger is not searched again
_FADING = 0.9        # share of the worst overrun that is still expected after one more trip
_NEW_CHANGE = 0.5    # weight of the latest change of robots at a charger
_CHANGE_MAX_S = 60.0
_STEP_ASIDE_S = 20.0  # a detour that any robot makes, since it may be the way to its charger
_TRIAL = 0.05        # what a robot loses on a charger until it is known to have failed

_DETOUR_SHARE = 0.33
"""A robot that waits for a charger spends at most this share of its charge on parking."""


class Forecast:
    """
    The energy needs of a fleet's robots; `update` comes before each decision.

    overrun: how much more than their routes cost robots have lately used to reach a charger.
    """

    def __init__(self, view: Availability):
        """Start without a queue."""
        self.view, self._state, self._site, self._config = view, view.state, view.site, view.config
        self.health, self.chargers = view.batteries.chargers, view.site.chargers
        self.node_at = {name: view.site.places[name].node for name in self.chargers}
        self.charger_at = {node: name for name, node in self.node_at.items()}
        self._limited = [area for area in view.site.areas
                         if area.robots_max and area.name not in view.site.deep_lanes]
        self._routes: Dict[Tuple[str, int, str], List[int]] = {}
        self._routes_due_s = -inf
        self._to_charger: Dict[str, float] = {}
        self._chargers_of: Dict[str, Sequence[str]] = {}
        self._heading_for: Dict[str, Set[str]] = {}
        self._queue_s = 0.0
        self._queue_due_s = -inf
        self._clearing_s: Dict[str, float] = {}
        self._endangered: Dict[str, Tuple[int, float]] = {}  # robot -> its node, and since when
        self._expected: Dict[str, float] = {}  # robot -> its charge on arrival at its charger
        self.overrun, self._is_dense = 0.0, view.is_dense
        self._sent_s: Dict[str, float] = {}    # robot -> when it was sent to its charger
        self._change_s = SWAP_S                # how long chargers have lately waited for a robot

    def update(self) -> None:
        """Begin a decision, and estimate the queue at the chargers."""
        self._to_charger, self._chargers_of, self._is_dense = {}, {}, self.view.is_dense
        self._heading_for = {}
        if self.view.now_s >= self._queue_due_s and self.chargers:
            self._queue_due_s = self.view.now_s + _QUEUE_PERIOD_S
            low = [name for name in self._state.robots if name not in self.view.out_of_service
                   and self.view.battery(name) < self._config.charge_below]
            self._queue_s = sum(map(self.turn_s, low)) / len(self.in_service())
            self._learn_overrun()
            self._learn_change()

    def _learn_overrun(self) -> None:
        """
        Note how much more than their routes cost robots have used on the way to a charger.

        On a crowded site, waiting and making way can take many times as much as the route.
        """
        expected = {}
        for name, record in self._state.robots.items():
            goal, node = self.node_at.get(record.parking, -1), self.view.node(name)
            if goal >= 0 and node not in (goal, -1) and name not in self.view.out_of_service:
                expected[name] = self._expected.get(name) or (
                    self.view.battery(name) - self.to_charger(name))
                self.overrun = max(self.overrun, expected[name] - self.view.battery(name))
            elif name in self._expected:
                self.overrun *= _FADING
        self._expected = expected

    def _learn_change(self) -> None:
        """Note how long the robots that have just reached a charger took to get there."""
        now_s = self.view.now_s
        for name, sent_s in self._sent_s.items():
            if name not in self._expected and self.view.node(name) in self.charger_at:
                self._change_s += _NEW_CHANGE * (min(now_s - sent_s, _CHANGE_MAX_S)
                                                 - self._change_s)
        self._sent_s = {name: self._sent_s.get(name, now_s) for name in self._expected}

    # One robot

    def is_full(self, robot: str) -> bool:
        """Return whether charging would add nothing to a robot's range."""
        return self.health.is_full(robot, self.view.battery(robot))

    def range_s(self, robot: str, battery: float) -> float:
        """Return the route cost that a robot with some charge can afford [s]; NaN: unknown."""
        if not self.chargers:
            return nan
        use, spare = self.view.consumption(robot), battery - self._config.battery_reserve
        if self.is_cut_off(robot):  # there is no queue to keep charge for
            spare += 0.5 * self._config.battery_reserve
            return 0.0 if self.is_very_low(robot) else spare / use.route
        if not self.health.is_full(robot, battery):
            return (spare - self.queueing(robot)) / use.route
        return spare / use.route * (1.0 if use.is_measured else UNMEASURED)

    def is_cut_off(self, robot: str) -> bool:
        """Return whether a robot whose charge matters can reach none of the chargers."""
        return bool(self.chargers and not self.view.is_uniform and not self.is_carefree(robot)
                    and not self.chargers_of(robot))

    def is_carefree(self, robot: str) -> bool:
        """Return whether a robot has charge for any leg, so that no route needs to be searched."""
        worst_s = 4.0 * self.view.parts.travel.routes.longest_s
        return not self.view.battery(robot) < max(
            self._config.charge_below,
            self._config.battery_reserve + self.queueing(robot)
            + worst_s * self.view.consumption(robot).route)

    # Trips

    def to_charger(self, robot: str) -> float:
        """Return what a robot needs to reach the nearest charger."""
        if robot not in self._to_charger:
            self._to_charger[robot] = self._trip(robot, ())
        return self._to_charger[robot]

    def affords_detour(self, robot: str, node: int) -> bool:
        """Return whether a robot has the charge to wait for a charger at another node."""
        if self.chargers_of(robot):
            extra = self._trip(robot, (node,)) - self.to_charger(robot)
        else:  # it is cut off from them, and may have to come all the way back
            extra = 2.0 * self.view.trip_s(robot, (node,)) * self.view.consumption(robot).route
        return bool(extra <= _DETOUR_SHARE * self.view.battery(robot))

    def out_of_range(self, robot: str) -> FrozenSet[int]:
        """
        Return the next nodes from which a robot would no longer reach a charger, as it does now.

        Further nodes are left open, since the robot may have charged before it gets to them.
        """
        view, use = self.view, self.view.consumption(robot)
        range_s, node = view.battery(robot) / (use.drive * use.slowest_pace), view.node(robot)
        if not (range_s < 2.0 * view.parts.travel.routes.longest_s and node >= 0
                and (chargers := self.chargers_of(robot))):
            return frozenset()
        routes = view.routes(robot)
        back_s = routes.to(*(self.node_at[name] for name in chargers))
        if back_s[node] > range_s:
            return frozenset()
        there_s, most_s = routes.from_node(node), max(range_s, back_s[node] + _STEP_ASIDE_S)
        return frozenset(one for one in self._site.successors[node]
                         if there_s[one] + back_s[one] > most_s)

    def making_way(self, robot: str) -> float:
        """Return what making way for one trip can cost a robot, with the wait for others."""
        use, routes = self.view.consumption(robot), self.view.parts.travel.routes
        waits = len(self._state.robots) if self._is_dense else 0
        return float(routes.longest_s * use.pace * (2.0 * use.drive + waits * use.rest))

    def to_vacate(self, robot: str) -> float:
        """
        Return what a very low robot may need to find another place to wait at.

        That is 0 if no order runs, or if the robot has a place to which none leads.
        """
        if not (self.view.running() and self.is_very_low(robot)):
            return 0.0
        record, place = self._state.robots[robot], self._site.place_at(self.view.node(robot))
        name = record.parking or (place.name if place is not None else '')
        if name and not self._robots_heading_for(name) - {robot}:
            return 0.0
        return 0.5 * self.making_way(robot)  # it does not come back

    def _robots_heading_for(self, place: str) -> Set[str]:
        """Return the robots whose order still leads to a place."""
        if not self._heading_for:
            for order in self.view.running():
                for name in places_left(order):
                    self._heading_for.setdefault(name, set()).add(order.robot)
        return self._heading_for.get(place, set())

    def least(self, robot: str) -> float:
        """
        Return the least charge with which a robot can make way and keep half of it.

        One that is no longer low needs to keep only its reserve.
        """
        cost, reserve = self.making_way(robot), float(self._config.battery_reserve)
        return max(reserve, min(2.0 * cost, max(self._config.charge_below, cost + reserve)))

    def is_very_low(self, robot: str) -> bool:
        """Return whether a robot's charging goes before orders; otherwise it yields to them."""
        return bool(self.view.battery(robot) < min(self.least(robot), self._config.charge_below))

    def is_in_the_way(self, robot: str, charger: str) -> bool:
        """Return whether a charger is in a limited area, and a robot can afford to avoid it."""
        return self._site.is_in_area(self.node_at[charger]) and not self.is_very_low(robot)

    def areas_of(self, charger: str) -> Set[str]:
        """Return the names of the limited areas in which a charger lies."""
        return {area.name for area in self._limited if self.node_at[charger] in area.nodes}

    def areas_to(self, robot: str, charger: str) -> Set[str]:
        """Return the names of the limited areas on a robot's route to a charger."""
        if not self._limited:
            return set()
        route = self.route_to(robot, charger)
        return {area.name for area in self._limited if not area.nodes.isdisjoint(route)}

    def route_to(self, robot: str, charger: str) -> List[int]:
        """Return the nodes of a robot's route to a charger, as it was a few seconds ago."""
        if self.view.now_s >= self._routes_due_s:
            self._routes, self._routes_due_s = {}, self.view.now_s + _ROUTES_FRESH_S
        key = robot, self.view.node(robot), charger
        if key not in self._routes:
            self._routes[key] = self.view.routes(robot).route(key[1], self.node_at[charger])
        return self._routes[key]

    def _trip(self, robot: str, by_way_of: Sequence[int]) -> float:
        """Return what a robot needs to visit some nodes and then reach a charger."""
        view, chargers = self.view, self.chargers_of(robot) or self.chargers
        way_s = view.trip_s(robot, by_way_of) + view.way_s(
            robot, by_way_of[-1] if by_way_of else view.node(robot),
            *map(self.node_at.__getitem__, self.health.usable(chargers, robot)))
        use = self.view.consumption(robot)
        return way_s * use.route + STOP_S * len(by_way_of) * use.drive

    def for_leg(self, order: OrderRecord) -> float:
        """Return what an order's robot needs for the rest of this leg and to reach a charger."""
        return self._trip(order.robot,
                          [self._site.places[name].node for name in places_left(order)])

    # Chargers

    def in_service(self) -> Sequence[str]:
        """Return the chargers that work and can be reached; without any, the best hope."""
        return self.health.usable([name for name in self.chargers
                                   if not self.view.why_unreachable(None, name)] or self.chargers)

    def chargers_of(self, robot: str) -> Sequence[str]:
        """
        Return the chargers that a robot can reach and should use.

        It avoids those that are assigned to others, those behind a paused area, and above all
        those with no way back, as long as its battery allows that.
        """
        view = self.view
        if view.is_uniform and not (self._site.assigned or self._state.pauses.areas):
            return self.chargers
        if robot not in self._chargers_of:
            targets = view.lanes(robot).reach.targets(view.node(robot))
            behind = behind_others(view, robot)
            reachable = [name for name, node in self.node_at.items()
                         if targets[node] and node not in behind]
            safe = [name for name in reachable if self.node_at[name] in view.rests(robot)]
            clear = [name for name in safe if not view.is_behind_pause(robot, self.node_at[name])]
            own = [name for name in clear if self._site.may_rest_at(name, robot)]
            self._chargers_of[robot] = next((
                some for some in (own, clear, safe)
                if some == reachable or self._lasts(robot, some)), reachable)
        return self._chargers_of[robot]

    def _lasts(self, robot: str, chargers: Sequence[str]) -> bool:
        """Return whether a robot gets to a working one of some chargers with half its reserve."""
        nodes = [self.node_at[name] for name in chargers if name not in self.health.failed]
        return bool(nodes) and (self.is_carefree(robot) or self.view.battery(robot) >= (
            self.view.way_s(robot, self.view.node(robot), *nodes)
            * self.view.consumption(robot).route + 0.5 * self._config.battery_reserve))

    def may_use(self, robot: str, charger: str) -> bool:
        """Return whether a charger works or is worth trying, and a robot can get there."""
        view, node, chargers = self.view, self.node_at[charger], self.chargers_of(robot)
        if charger not in chargers:  # one that it was sent to in an emergency stays its choice
            return (self._state.robots[robot].parking == charger
                    and charger not in self.health.failed
                    and view.lanes(robot).reach.leads(view.node(robot), node)
                    and node not in behind_others(view, robot)
                    and (node in view.rests(robot) and not view.is_behind_pause(robot, node)
                         or not self._lasts(robot, chargers)))
        return not view.finds_no_route(robot, node) and (
            charger in self.health.usable(chargers, robot)
            or self.health.is_due(view.now_s, charger) and not self.health.is_failing(robot))

    def best(self, robot: str, chargers: Sequence[str]) -> str:
        """Return the charger among these to which a robot should go, '' for none."""
        return next(iter(self.ranked(robot, chargers)), '')

    def ranked(self, robot: str, chargers: Sequence[str]) -> List[str]:
        """
        Return the chargers among these to which a robot may go, the best first.

        That is a failed one that is due for a trial, if the robot could still go on to a working
        one; otherwise the nearest, its own before shared ones, and those that are in the way
        last. It waits for a nearer one rather than run empty on the way.
        """
        allowed = [name for name in chargers if self.may_use(robot, name)]
        if not allowed:
            return []
        table = self.view.routes(robot).from_node(self.view.node(robot))
        ways_s: Dict[str, float] = {name: table.item(node) for name, node in self.node_at.items()}
        working = self.health.usable(self.chargers_of(robot), robot)
        battery, per_s = self.view.battery(robot), self.view.consumption(robot).route
        limit_s = max(battery / per_s, min((ways_s[name] for name in working), default=0.0))
        able: List[str] = [
            name for name in allowed if ways_s[name] < inf and ways_s[name] <= limit_s and (
                name in working or battery - _TRIAL - 0.5 * self._config.battery_reserve
                > self._trip(robot, [self.node_at[name]]))]
        rests = self.view.rests(robot)
        times_s = self.view.timed_routes(robot).from_node(self.view.node(robot))
        return sorted(able, key=lambda name: (
            name in working, self.node_at[name] not in rests,
            not self._site.is_assigned(name, robot), not self._site.may_rest_at(name, robot),
            self.is_in_the_way(robot, name), times_s.item(self.node_at[name]), name))

    def note_clearing(self, chargers: Sequence[str]) -> List[str]:
        """Take in the chargers that robots are driving off; return those where it takes long."""
        self._clearing_s = {name: self._clearing_s.get(name, self.view.now_s) for name in chargers}
        if not chargers:
            return []
        limit_s = SWAP_S * self.view.batteries.slowest_pace()  # this scans the fleet
        return [name for name, since_s in self._clearing_s.items()
                if self.view.now_s - since_s > limit_s]

    def note_endangered(self, robots: Sequence[str]) -> Dict[str, float]:
        """Take in the robots that could run empty; return how long each has since stood [s]."""
        now_s, before, self._endangered = self.view.now_s, self._endangered, {}
        for name in robots:
            node = self.view.node(name)
            last_node, since_s = before.get(name, (node, now_s))
            self._endangered[name] = node, since_s if node == last_node else now_s
        return {name: now_s - since_s for name, (_, since_s) in self._endangered.items()}

    def swap_s(self, robot: str) -> float:
        """Return how long a charger is unused when a robot takes it over [s]."""
        return SWAP_S + self.to_charger(robot) / self.view.consumption(robot).drive

    def charge_rate(self, robot: str) -> float:
        """Return the charge that a robot gains per second on a charger."""
        return self.health.rate or _CHARGE_SPEED * self.view.consumption(robot).drive

    @property
    def useful_turn_s(self) -> float:
        """Return the length of a turn that is as long as the change of robots before it."""
        return max(SWAP_S, self._change_s)

    def useful_gain(self, robot: str) -> float:
        """Return what a robot gains in `useful_turn_s`."""
        return self.useful_turn_s * self.charge_rate(robot)

    def turn_s(self, robot: str) -> float:
        """Return how long a robot occupies a charger until it has enough [s]."""
        missing = self._config.charge_enough - self.view.battery(robot)
        return SWAP_S + (0.0 if isnan(missing) else max(0.0, missing) / self.charge_rate(robot))

    def queueing(self, robot: str) -> float:
        """
        Return what a robot should keep for traffic on its way to the chargers, and for waiting.

        It is bounded so that a charged robot can work; in a longer queue robots take short turns.
        """
        config = self._config
        most = 0.5 * (config.charge_below + config.charge_enough) - config.battery_reserve
        traffic = inf if self.view.is_dense else self.overrun
        return min(self._queue_s * self.view.consumption(robot).rest + traffic, 0.75 * most)
