# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts what each robot needs of its battery: to finish its leg, reach a charger and queue there.

All results are charges, where 1 is a full battery. Routes avoid closures and the nodes that a
robot may not enter.
"""

from math import dist, inf, isnan, nan
from typing import Dict, FrozenSet, List, Optional, Sequence

from robot_swarm_orch.coordinator.assignment.batteries.battery_monitor import BatteryMonitor
from robot_swarm_orch.coordinator.assignment.batteries.consumption import Consumption
from robot_swarm_orch.coordinator.assignment.batteries.energy import STOP_S
from robot_swarm_orch.coordinator.assignment.route_costs import Lanes, RouteCosts
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind, Report

UNMEASURED = 3.0
"""A full robot may try this much more than its configured range, until it has been measured."""

_CHARGE_SPEED = 4.0  # until it is measured, charging is assumed so much faster than draining
_SWAP_S = 15.0       # time that a change of robots at a charger takes, besides their trips
_QUEUE_PERIOD_S = 1.0
_FADING = 0.9        # share of the worst overrun that is still expected after one more trip
_TRIAL = 0.05        # what a robot loses on a charger until it is known to have failed


class Forecast:
    """The energy needs of a fleet's robots; `update` comes before each decision."""

    def __init__(self, parts: Context, state: FleetState, reports: ReportBook,
                 monitor: BatteryMonitor):
        """Read positions and charges from `reports`, and consumption from `monitor`."""
        self._parts, self._state, self._reports = parts, state, reports
        self._site, self._config = parts.site, parts.config
        self._monitor, self.health = monitor, monitor.chargers
        self.chargers = parts.site.chargers
        self.node_at = {name: parts.site.places[name].node for name in self.chargers}
        self._all_nodes = list(self.node_at.values())
        self._to_charger: Dict[str, float] = {}
        self._chargers_of: Dict[str, Sequence[str]] = {}
        self._closed_nodes: FrozenSet[int] = frozenset()
        self._closed_lanes: Lanes = frozenset()
        self._now_s = self._queue_s = 0.0
        self._queue_due_s = -inf
        self._clearing_s: Dict[str, float] = {}
        self._expected: Dict[str, float] = {}  # robot -> its charge on arrival at its charger
        self._overrun = 0.0
        self._lane_m = max(self._site.edge_length_m(start, end) for start in self._site.points
                           for end in self._site.successors[start]) if self._site.rides else inf

    def update(self, now_s: float, closed_nodes: FrozenSet[int], closed_lanes: Lanes) -> None:
        """Take in what is closed, and estimate the queue at the chargers."""
        self._now_s, self._closed_nodes, self._closed_lanes = now_s, closed_nodes, closed_lanes
        self._to_charger = {}
        if now_s >= self._queue_due_s and self.chargers:
            self._queue_due_s = now_s + _QUEUE_PERIOD_S
            low = [name for name, record in self._state.robots.items()
                   if not record.lost and self.battery(name) < self._config.charge_below]
            self._queue_s = sum(map(self.turn_s, low)) / len(self.health.usable(self.chargers))
            self._learn_overrun()

    def _learn_overrun(self) -> None:
        """
        Note how much more than their routes cost robots have used on the way to a charger.

        On a crowded site, waiting and making way can take many times as much as the route.
        """
        expected = {}
        for name, record in self._state.robots.items():
            goal, node = self.node_at.get(record.parking, -1), self.node(name)
            if goal >= 0 and node not in (goal, -1) and not record.lost:
                expected[name] = self._expected.get(name) or (
                    self.battery(name) - self.to_charger(name))
                self._overrun = max(self._overrun, expected[name] - self.battery(name))
            elif name in self._expected:
                self._overrun *= _FADING
        self._expected = expected

    # One robot

    def report(self, robot: str) -> Optional[Report]:
        """Return a robot's newest report."""
        return self._reports.report_of(self._state.keeper.numbers[robot])

    def battery(self, robot: str) -> float:
        """Return a robot's charge; NaN if unknown."""
        report = self.report(robot)
        return nan if report is None else report.battery

    def node(self, robot: str) -> int:
        """Return the last node that a robot has reserved; -1 if unknown."""
        report = self.report(robot)
        return report.held[-1] if report is not None and report.held else -1

    def consumption(self, robot: str) -> Consumption:
        """Return what a robot uses."""
        return self._monitor.consumption(robot)

    def is_full(self, robot: str) -> bool:
        """Return whether charging would add nothing to a robot's range."""
        return self.health.is_full(robot, self.battery(robot))

    def range_s(self, robot: str, battery: float) -> float:
        """Return the route cost that a robot with some charge can afford [s]; NaN: unknown."""
        if not self.chargers:
            return nan
        use, spare = self.consumption(robot), battery - self._config.battery_reserve
        if not self.health.is_full(robot, battery):
            return (spare - self.queueing(robot)) / use.route
        return spare / use.route * (1.0 if use.is_measured else UNMEASURED)

    def routes(self, robot: str) -> RouteCosts:
        """Return the route costs that hold for a robot now."""
        barred = self._site.barred_to(robot)
        return self._parts.travel.routes.without(
            self._closed_nodes | barred if barred else self._closed_nodes, self._closed_lanes)

    def is_carefree(self, robot: str) -> bool:
        """Return whether a robot has charge for any leg, so that no route needs to be searched."""
        worst_s = 4.0 * self._parts.travel.routes.longest_s
        return not self.battery(robot) < max(
            self._config.charge_below,
            self._config.battery_reserve + self.queueing(robot)
            + worst_s * self.consumption(robot).route)

    # Trips

    def to_charger(self, robot: str) -> float:
        """Return what a robot needs to reach the nearest charger."""
        if robot not in self._to_charger:
            self._to_charger[robot] = self._trip(robot, ())
        return self._to_charger[robot]

    def _trip(self, robot: str, by_way_of: Sequence[int]) -> float:
        """Return what a robot needs to visit some nodes and then reach a charger."""
        nodes = [self.node(robot), *by_way_of]
        chargers = ([self.node_at[name]
                     for name in self.health.usable(self.chargers_of(robot), robot)]
                    if self.health.failed or self._site.assigned else self._all_nodes)
        way_s = sum(self._way_s(robot, start, [goal]) for start, goal in zip(nodes, by_way_of))
        way_s += self._way_s(robot, nodes[-1], chargers) + self.to_node_s(robot)
        use = self.consumption(robot)
        return way_s * use.route + STOP_S * len(by_way_of) * use.drive

    def for_leg(self, order: OrderRecord) -> float:
        """Return what an order's robot needs for the rest of this leg and to reach a charger."""
        which = ['set_down' if order.state in saga.SETTING_DOWN else 'drop']
        if order.leg_kind == OrderKind.MOVE and order.state not in saga.CARRYING:
            which.insert(0, 'pick')
        places = filter(None, map(order.place, which))
        return self._trip(order.robot, [self._site.places[name].node for name in places])

    def _way_s(self, robot: str, start: int, goals: Sequence[int]) -> float:
        """Return the time to the nearest goal; a closure that cuts it off is expected to end."""
        for routes in (self.routes(robot), self._parts.travel.routes):
            table = routes.within_budget(*goals)
            way_s = (min(self._parts.travel.routes.at_most_s(start, goal) for goal in goals)
                     if table is None else table.item(start))
            if way_s < inf:
                return way_s
        return 0.0

    def to_node_s(self, robot: str) -> float:
        """Return how far a robot is from the last node that it has reserved."""
        report = self.report(robot)
        assert report is not None
        way_m = dist((report.pose.x_m, report.pose.y_m), self._site.xy[report.held[-1]])
        return min(way_m, self._lane_m) / self._parts.robot.speed_mps

    # Chargers

    def chargers_of(self, robot: str) -> Sequence[str]:
        """Return a robot's own and the shared chargers; all, if it would have none that works."""
        if not self._site.assigned:
            return self.chargers
        if robot not in self._chargers_of:
            self._chargers_of[robot] = [name for name in self.chargers
                                        if self._site.may_rest_at(name, robot)]
        own = self._chargers_of[robot]
        return own if any(name not in self.health.failed for name in own) else self.chargers

    def may_use(self, robot: str, charger: str) -> bool:
        """Return whether a charger works or is worth trying, and a robot can get there."""
        node, report = self.node_at[charger], self.report(robot)
        if report is not None and report.goal == node and 'no_way' in report.errors:
            return False
        return (node not in self._site.barred_to(robot)
                and (charger not in self._site.assigned or charger in self.chargers_of(robot))
                and self._parts.reach.leads(self.node(robot), node)
                and (charger in self.health.usable(self._reachable(robot), robot)
                     or self.health.is_due(self._now_s, charger)
                     and not self.health.is_failing(robot)))

    def _reachable(self, robot: str) -> Sequence[str]:
        if not self.health.failed:
            return self.chargers_of(robot)
        start, barred = self.node(robot), self._site.barred_to(robot)
        return [name for name in self.chargers_of(robot) if self.node_at[name] not in barred
                and self._parts.reach.leads(start, self.node_at[name])]

    def best(self, robot: str, chargers: Sequence[str]) -> str:
        """Return the charger among these to which a robot should go, '' for none."""
        return next(iter(self.ranked(robot, chargers)), '')

    def ranked(self, robot: str, chargers: Sequence[str]) -> List[str]:
        """
        Return the chargers among these to which a robot may go, the best first.

        That is a failed one that is due for a trial, if the robot could still go on to a working
        one; otherwise the nearest, its own before shared ones. It waits for a nearer one rather
        than run empty on the way.
        """
        allowed = [name for name in chargers if self.may_use(robot, name)]
        if not allowed:
            return []
        table = self.routes(robot).from_node(self.node(robot))
        ways_s: Dict[str, float] = {name: table.item(node) for name, node in self.node_at.items()}
        working = self.health.usable(self._reachable(robot), robot)
        battery, per_s = self.battery(robot), self.consumption(robot).route
        limit_s = max(battery / per_s, min((ways_s[name] for name in working), default=0.0))
        able: List[str] = [
            name for name in allowed if ways_s[name] < inf and ways_s[name] <= limit_s and (
                name in working or battery - _TRIAL - 0.5 * self._config.battery_reserve
                > self._trip(robot, [self.node_at[name]]))]
        return sorted(able, key=lambda name: (
            name in working, not self._site.is_assigned(name, robot), ways_s[name], name))

    def note_clearing(self, chargers: Sequence[str]) -> List[str]:
        """Take in the chargers that robots are driving off; return those where it takes long."""
        self._clearing_s = {name: self._clearing_s.get(name, self._now_s) for name in chargers}
        return [name for name, since_s in self._clearing_s.items()
                if self._now_s - since_s > _SWAP_S * self._monitor.slowest_pace()]

    def swap_s(self, robot: str) -> float:
        """Return how long a charger is unused when a robot takes it over [s]."""
        return _SWAP_S + self.to_charger(robot) / self.consumption(robot).drive

    def charge_rate(self, robot: str) -> float:
        """Return the charge that a robot gains per second on a charger."""
        return self.health.rate or _CHARGE_SPEED * self.consumption(robot).drive

    def turn_s(self, robot: str) -> float:
        """Return how long a robot occupies a charger until it has enough [s]."""
        missing = self._config.charge_enough - self.battery(robot)
        return _SWAP_S + (0.0 if isnan(missing) else max(0.0, missing) / self.charge_rate(robot))

    def queueing(self, robot: str) -> float:
        """
        Return what a robot should keep for traffic on its way to the chargers, and for waiting.

        It is bounded so that a charged robot can work; in a longer queue robots take short turns.
        """
        config = self._config
        most = 0.5 * (config.charge_below + config.charge_enough) - config.battery_reserve
        return min(self._queue_s * self.consumption(robot).rest + self._overrun, 0.75 * most)
