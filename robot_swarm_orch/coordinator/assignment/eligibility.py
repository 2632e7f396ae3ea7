# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which robot can take which order, and in words why the others cannot."""

from math import inf
from typing import Callable, Collection, Dict, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.bid_book import BidBook
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.place_groups import GroupPick
from robot_swarm_orch.coordinator.state import bars
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.reasons import Code, Reason

_NO_DEVICE_S = 60.0  # a robot whose payload device did not respond gets no load for this long
_NOTHING_TO_SAY = Bar.NONE()


class Eligibility:
    """The rules of one leadership; `charging` are the robots that charge and get no order."""

    def __init__(self, parts: Context, state: FleetState, forecast: Forecast, bids: BidBook,
                 why_not_begin: Callable[[float, str], Optional[Code]],
                 pick_nodes: Callable[[GroupPick], Tuple[int, ...]]):
        """Take why_not_begin(now_s, robot): what keeps a robot from a new command."""
        self._parts, self._state, self._forecast, self._bids = parts, state, forecast, bids
        self._why_not_begin, self._pick_nodes = why_not_begin, pick_nodes
        self._no_device_until_s: Dict[str, float] = {}
        self.charging: Collection[str] = frozenset()

    def lacks_payload(self, now_s: float, name: str) -> None:
        """Note that a robot's payload device does not respond."""
        self._no_device_until_s[name] = now_s + _NO_DEVICE_S

    def candidate(self, now_s: float, name: str) -> Candidate:
        """Return a robot that has reported, as the allocator sees it."""
        forecast, report = self._forecast, self._forecast.report(name)
        assert report is not None
        node = report.held[-1]
        return Candidate(
            name, node, report.pose.yaw_rad, self._no_device_until_s.get(name, -inf) <= now_s,
            *self._limits(name), forecast.range_s(name, report.battery),
            self._bids.offers(now_s, name, self._boot_of(name), node), self._kind_of(name),
            forecast.consumption(name).pace, forecast.is_full(name))

    def for_orders(self, robot: Candidate) -> Candidate:
        """Return an idle robot; one that charges gets no order but one to charge."""
        return robot._replace(range_s=-inf) if robot.name in self.charging else robot

    def gets_on(self, now_s: float, name: str) -> bool:
        """Return whether a robot follows commands, or is between two of them."""
        return self._why_not_begin(now_s, name) in (None, Bar.JUST_ENDED)

    def why_not_idle(self, now_s: float, name: str) -> Optional[Code]:
        """Return what keeps a robot from starting on something new now."""
        return self._state.why_not_idle(name) or self._why_not_begin(now_s, name)

    def why_no_order(self, name: str) -> Optional[Code]:
        """Return what keeps an idle robot from orders, though it may park and charge."""
        if name in self._state.pauses.drained:
            return Bar.DRAINED
        report = self._forecast.report(name)
        return Bar.STRAY_LOAD if report is not None and report.carrying else None

    def who_could(self, lane: Lane, now_s: Optional[float]) -> Reason:
        """
        Return who could take a lane's orders now.

        now_s: None: only say if no enrolled robot ever can, else return NONE.
        """
        keeper, never = self._state.keeper, []
        if now_s is None and not (
                lane.robot or lane.mass_kg or lane.tools or lane.kinds is not None):  # as most are
            return _NOTHING_TO_SAY
        names = [lane.robot] if lane.robot else [
            name for name, is_enrolled in zip(keeper.names, keeper.enrolled) if is_enrolled]
        if now_s is not None:
            return bars.who_could([self._why_not(now_s, name, lane) for name in names], lane)
        for name in names:
            bar = self._why_never(name, lane)
            # Robots that are waited for when a fleet starts are no news.
            if bar is None or bar is Bar.NEVER_CONNECTED and not lane.robot:
                return _NOTHING_TO_SAY
            never.append(bar)
        return bars.who_could(never, lane)

    def _why_never(self, name: str, lane: Lane) -> Optional[Code]:
        """Return what keeps a robot from a lane's orders until a person acts."""
        bar: Optional[Code] = self._state.why_not_idle(name)
        if bar not in (Bar.NOT_ENROLLED, Bar.NEVER_CONNECTED):
            bar = Candidate(name, -1, 0.0, True, *self._limits(name),
                            kind=self._kind_of(name)).why_not(lane)
        return bar

    def _why_not(self, now_s: float, name: str, lane: Lane) -> Optional[Code]:
        bar = (self._why_never(name, lane) or self.why_not_idle(now_s, name)
               or self.why_no_order(name))
        if bar is not None:
            return bar
        robot = self.for_orders(self.candidate(now_s, name))
        bar = robot.why_not(lane)
        goals = self._pick_nodes(lane.pick) if lane.pick else ()
        if bar is None and goals and self._parts.site.barred_to(name).issuperset(goals):
            bar = Bar.NOT_ALLOWED
        if bar is None and not self.can_go(robot.node, lane):
            bar = Bar.NO_ROUTE
        if bar is None and not robot.lasts(self.to_goal_s(robot.node, lane), lane):
            bar = Bar.CHARGING if name in self.charging else Bar.LOW_BATTERY
        return bar

    def way_s(self, now_s: float, name: str, lane: Lane) -> Optional[float]:
        """Return how far a robot is from a lane's first place [s], None if it cannot do it."""
        node = self.node_of(name)
        if node is None or self._why_not_begin(now_s, name) is not None:
            return None
        robot, way_s = self.candidate(now_s, name), self.to_goal_s(node, lane)
        is_able = self.can_go(node, lane) and robot.may(lane) and robot.lasts(way_s, lane)
        return way_s if is_able else None

    def could_do(self, now_s: float, name: str, lane: Lane, way_s: float) -> bool:
        """Return whether a busy robot could do a lane's orders after some route cost [s]."""
        robot = self.candidate(now_s, name)
        return (name not in self._state.pauses.drained and robot.may(lane)
                and robot.lasts(way_s, lane))

    def can_go(self, node: int, lane: Lane) -> bool:
        """Return whether a robot at a node can get to where a lane's orders begin."""
        if lane.pick and (goals := self._pick_nodes(lane.pick)):
            return any(self._parts.reach.leads(node, goal) for goal in goals)
        return lane.goal < 0 or self._parts.reach.leads(node, lane.goal)

    def to_goal_s(self, node: int, lane: Lane) -> float:
        """Return how far it is from a node to where a lane's orders begin [s]."""
        if lane.pick and (goals := self._pick_nodes(lane.pick)):
            table = self._parts.travel.routes.within_budget(*goals)
            return table.item(node) if table is not None else min(
                float(self._parts.travel.least_s(goal, node)) for goal in goals)
        return 0.0 if lane.goal < 0 else float(self._parts.travel.least_s(lane.goal, node))

    def node_of(self, name: str) -> Optional[int]:
        """Return the last node that a robot is known to have reserved."""
        node = self._forecast.node(name)
        return None if node < 0 else node

    def _kind_of(self, name: str) -> str:
        kind = self._parts.site.kind_of_robot(name)
        return kind.name if kind else ''

    def _limits(self, name: str) -> Tuple[float, Tuple[str, ...]]:
        """Return the payload limit [kg] and the tools of a robot."""
        return self._bids.limits(name, self._boot_of(name), self._parts.robot)

    def _boot_of(self, name: str) -> int:
        keeper = self._state.keeper
        return int(keeper.boots[keeper.numbers[name]])
