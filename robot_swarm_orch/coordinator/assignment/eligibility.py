# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which robot can take which order, and in words why the others cannot."""

from math import inf
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.appointments import Appointments
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.bid_book import BidBook
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.place_groups import PlaceGroups
from robot_swarm_orch.coordinator.state import bars
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.reasons import Code, Reason

_NO_DEVICE_S = 60.0  # a robot whose payload device did not respond gets no load for this long
_NOTHING_TO_SAY = Bar.NONE()


class Eligibility:
    """The rules of one leadership."""

    def __init__(self, forecast: Forecast, charging: EnergyManager, bids: BidBook,
                 starts: OrderStarts, groups: PlaceGroups, appointments: Appointments):
        """Start with all payload devices working."""
        self._forecast, self._view, self._state = forecast, forecast.view, forecast.view.state
        self._charging, self._bids, self._appointments = charging, bids, appointments
        self._starts, self._pick_nodes = starts, groups.pick_nodes
        self._no_device_until_s: Dict[str, float] = {}
        self._impossible: Dict[Lane, bool] = {}
        self._impossible_s = -inf  # when that was worked out

    def lacks_payload(self, now_s: float, name: str) -> None:
        """Note that a robot's payload device does not respond."""
        self._no_device_until_s[name] = now_s + _NO_DEVICE_S

    def candidate(self, name: str) -> Candidate:
        """Return a robot that has reported, as the allocator sees it."""
        forecast, report = self._forecast, self._view.report(name)
        assert report is not None
        node, now_s, use = self._view.node(name), self._view.now_s, self._view.consumption(name)
        return Candidate(
            name, node, report.pose.yaw_rad, self._no_device_until_s.get(name, -inf) <= now_s,
            *self._limits(name), forecast.range_s(name, report.battery),
            self._bids.offers(now_s, name, self._boot_of(name), node), self._view.kind(name),
            use.pace, forecast.is_full(name), is_cut_off=forecast.is_cut_off(name),
            stop_share=use.drive / use.route)

    def for_orders(self, robot: Candidate) -> Candidate:
        """Return an idle robot; one that charges gets no order but one to charge."""
        return robot._replace(range_s=-inf) if robot.name in self._charging.plan.busy else robot

    def why_not_idle(self, name: str) -> Optional[Code]:
        """Return what keeps a robot from starting on something new now."""
        return self._state.why_not_idle(name) or self._view.why_not_begin(name) or (
            Bar.ROBOT_SET_ASIDE if self._view.parts.containment.set_aside(name) else None)

    def why_no_order(self, name: str) -> Optional[Code]:
        """Return what keeps an idle robot from orders, though it may park and charge."""
        if name in self._state.pauses.drained:
            return Bar.DRAINED
        if self._appointments.stays(name):
            return Bar.APPOINTMENT
        report = self._view.report(name)
        return Bar.STRAY_LOAD if report is not None and report.carrying else None

    def who_could(self, lane: Lane, now: bool) -> Reason:
        """
        Return who could take a lane's orders now.

        now: if false, only say if no enrolled robot ever can, else return NONE.
        """
        keeper, never = self._state.keeper, []
        if not now and not lane.is_selective:  # as most are
            return _NOTHING_TO_SAY
        names = [lane.robot] if lane.robot else [
            name for name, is_enrolled in zip(keeper.names, keeper.enrolled) if is_enrolled]
        if now:
            return bars.who_could([self.why_not(name, lane) for name in names], lane)
        for name in names:
            bar = self._why_never(name, lane._replace(unable=frozenset()))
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
                            kind=self._view.kind(name)).why_not(lane)
        return bar

    def why_not(self, name: str, lane: Lane) -> Optional[Code]:
        """Return what keeps a robot from a lane's orders now."""
        bar = (self._why_never(name, lane) or self.why_not_idle(name)
               or self.why_no_order(name))
        if bar is Bar.NO_ROUTE and self._lacks_only_reach(name):
            return Bar.OUT_OF_REACH
        if bar is Bar.BUSY and self._view.is_working(name) and not self._lasts_when_full(
                self.candidate(name), lane):
            return Bar.BEYOND_RANGE
        if bar is not None:
            return bar
        robot = self.for_orders(self.candidate(name))
        bar = robot.why_not(lane) or self._why_no_route(name, lane)
        if bar is not None or robot.lasts(self.to_goal_s(name, lane), lane):
            return bar
        if not self._lasts_when_full(robot, lane):
            return Bar.BEYOND_RANGE
        return Bar.CHARGING if name in self._charging.plan.busy else Bar.LOW_BATTERY

    def _lasts_when_full(self, robot: Candidate, lane: Lane) -> bool:
        """Return whether a robot could do a lane's orders if it set out full from a charger."""
        forecast, routes = self._forecast, self._view.parts.travel.routes
        full = robot._replace(range_s=forecast.range_s(robot.name, 1.0), is_full=True)
        if full.lasts(routes.longest_s, lane):  # so no route is searched
            return True
        if robot.is_cut_off or forecast.health.failed:  # it may, once the chargers are back
            return True
        goals, chargers = lane.goals(self._pick_nodes), list(forecast.node_at.values())
        way_s = float(routes.to(*goals)[chargers].min()) if goals else 0.0
        return way_s + lane.tail_s == inf or full.lasts(way_s, lane)  # inf: a route is closed

    def _lacks_only_reach(self, name: str) -> bool:
        """Return whether a robot can drive everywhere, so that only a height can bar a place."""
        view = self._view
        return view.site.has_reach_limits and view.node(name) >= 0 and bool(
            view.lanes(name).usable_from(view.node(name))[list(view.site.points)].all())

    def _why_no_route(self, name: str, lane: Lane) -> Optional[Code]:
        view, goals = self._view, list(lane.goals(self._pick_nodes))
        if not goals or view.lanes(name).usable_from(view.node(name))[goals].any():
            return None
        return Bar.NOT_ALLOWED if view.site.barred_to(name).issuperset(goals) else Bar.NO_ROUTE

    def why_nobody(self, order: OrderRecord) -> Reason:
        """Return why no enrolled robot has what an order asks for; NONE if one has."""
        return self.who_could(self._starts.demands_of(order), False)

    def is_impossible(self, order: OrderRecord) -> bool:
        """Return whether every enrolled robot is known to lack something that an order needs."""
        lane = self._starts.demands_of(order)
        if not lane.is_selective:
            return False
        if self._impossible_s != self._view.now_s:
            self._impossible, self._impossible_s = {}, self._view.now_s
        if lane not in self._impossible:
            names = [lane.robot] if lane.robot else self._state.keeper.enrolled_names()
            self._impossible[lane] = all(self._surely_cannot(name, lane) for name in names)
        return self._impossible[lane]

    def _surely_cannot(self, name: str, lane: Lane) -> bool:
        bar = self._why_never(name, lane)
        if bar in (Bar.TOO_HEAVY, Bar.LACKS_TOOLS):  # a new leader has not heard a busy robot yet
            return bool(self._bids.knows_limits(name, self._boot_of(name)))
        return bar not in (None, Bar.NEVER_CONNECTED)

    def equipped(self, order: OrderRecord) -> List[str]:
        """Return a working robot of each region that has one with what an order asks for."""
        lane, drained = self._starts.demands_of(order), self._state.pauses.drained
        if not (drained or lane.is_selective):
            return [names[0] for names in self._view.regions()]
        return list(filter(None, (next((
            name for name in names if lane.robot in ('', name) and name not in drained
            and self._why_never(name, lane) is None), '') for names in self._view.regions())))

    def way_s(self, name: str, order: OrderRecord) -> Optional[float]:
        """Return how far a robot is from an order's first place [s], None if it cannot do it."""
        first = order.place('pick') or not order.place_groups and order.place('drop')
        if self._view.why_not_begin(name) or first and not self._view.lanes(name).usable_from(
                self._view.node(name))[self._view.site.places[first].node]:
            return None
        lane = self._starts.lane_of(order)
        if self._why_no_route(name, lane):
            return None
        way_s = self.to_goal_s(name, lane)
        return way_s if self.could_do(name, order, way_s) else None

    def could_do(self, name: str, order: OrderRecord, way_s: float) -> bool:
        """Return whether a robot could do an order after some route cost [s]."""
        robot, lane = self.candidate(name), self._starts.lane_of(order)
        return (name not in self._state.pauses.drained and robot.may(lane)
                and robot.lasts(way_s, lane))

    def to_goal_s(self, name: str, lane: Lane) -> float:
        """Return the route cost from a robot to where a lane's orders begin [s]."""
        view, goals = self._view, lane.goals(self._pick_nodes)
        if goals and view.is_uniform and (table := view.parts.travel.routes.known_from(
                view.node(name))) is not None:
            return float(table[list(goals)].min())
        return view.way_s(name, view.node(name), *goals) if goals else 0.0

    def _limits(self, name: str) -> Tuple[float, Tuple[str, ...]]:
        """Return the payload limit [kg] and the tools of a robot."""
        return self._bids.limits(name, self._boot_of(name), self._view.parts.robot)

    def _boot_of(self, name: str) -> int:
        keeper = self._state.keeper
        return int(keeper.boots[keeper.numbers[name]])
