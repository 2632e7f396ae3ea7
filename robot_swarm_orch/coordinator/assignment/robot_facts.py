# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a decision knows of each robot: its position, battery and speed, and whether it works."""

from math import dist, inf, nan
from typing import Dict, Mapping, Optional, Protocol, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.assignment.batteries.battery_monitor import BatteryMonitor
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import Bar, NEEDS_RECOVERY
from robot_swarm_orch.domain.reasons import as_reason, Code
from robot_swarm_orch.routing.progress_guarantee import is_crowded, is_dense
from robot_swarm_orch.types import Report

OUT_OF_SERVICE_S = 30.0
"""A robot that takes no commands and stays at one node for this long is an obstacle."""

_RESUMING_S = 4.0


def _known_failures(state: FleetState) -> Set[str]:
    """Return the robots that the log shows to be out of service, for a new leader."""
    lost = {name for name, record in state.robots.items() if record.lost}
    reasons = {order.reason for order in state.live.values() if order.held_ms}
    return {part.args['robot'] for reason in reasons for part in as_reason(reason).parts()
            if part.code in NEEDS_RECOVERY}.union(lost if len(lost) < len(state.robots) else ())


class Readiness(Protocol):
    """What keeps robots from a new command; see `RobotCommands`."""

    def why_not_begin(self, now_s: float, name: str) -> Optional[Code]:
        """Return that for one robot."""

    def hindered(self, now_s: float) -> Mapping[str, Code]:
        """Return that for all robots that something keeps."""


class RobotFacts:
    """
    The robots during one leadership.

    out_of_service: robots that will not work until a person acts, and why. Those that an alarm
    in an area holds (Bar.ALARM) still make way.
    """

    def __init__(self, parts: Context, state: FleetState, reports: ReportBook,
                 batteries: BatteryMonitor, readiness: Readiness):
        """Start with the failures that the log shows."""
        self.parts, self.site, self.config, self.state = parts, parts.site, parts.config, state
        self.batteries, self.consumption = batteries, batteries.consumption
        self.now_s, self.now_ms = 0.0, 0
        self.out_of_service = dict.fromkeys(_known_failures(state), Bar.LOST)
        self._standstill_s = -inf  # when no robot at all followed commands last
        self._reports, self._readiness = reports, readiness
        self._hindered: Mapping[str, Code] = {}  # at the beginning of the decision
        self._index = -1  # the log entry for which the following hold
        self._running: Sequence[OrderRecord] = ()
        self._is_dense = self._is_crowded = False
        self._halted_s: Dict[Tuple[str, int], float] = {}  # (robot, node) -> since when
        self._kinds: Dict[str, str] = {}
        self._lane_m = max(self.site.edge_length_m(start, end) for start in self.site.points
                           for end in self.site.successors[start]) if self.site.rides else inf

    def _observe(self, now_s: float, now_ms: int) -> None:
        self.now_s, self.now_ms = now_s, now_ms
        self._hindered = self._readiness.hindered(now_s)
        bars = self._halted()
        if len(bars) == len(self.state.robots):
            self._standstill_s = now_s
        # A fleet that stops as a whole, as in a network outage, gets time to resume as a whole.
        is_settled = now_s - self._standstill_s >= _RESUMING_S
        self._halted_s = {key: self._halted_s.get(key, now_s)
                          for key in zip(bars, map(self.node, bars))}
        failed = {
            name: bars[name] for (name, _), since_s in self._halted_s.items()
            if self.has_failed(name) or is_settled and (
                bars[name] is Bar.LOST or now_s - since_s >= OUT_OF_SERVICE_S)}
        self.out_of_service = dict.fromkeys(sorted(self.state.alarms.robots), Bar.ALARM) | failed

    def has_failed(self, robot: str) -> bool:
        """Return whether a robot is out of service and an obstacle."""
        return self.out_of_service.get(robot, Bar.ALARM) is not Bar.ALARM

    def _halted(self) -> Dict[str, Code]:
        """Return the robots that follow no commands, and why."""
        bars = {name: bar for name, bar in self._hindered.items() if bar is not Bar.JUST_ENDED}
        bars.update((order.robot, Bar.AT_DEVICE) for order in self.running()
                    if order.state in saga.IN_DOUBT)
        return {name: Bar.LOST if record.lost else bars[name]
                for name, record in self.state.robots.items() if record.lost or name in bars}

    def _follow_log(self) -> None:
        """Derive once for each log entry what a round asks about the fleet for every order."""
        state = self.state
        if self._index != state.index:
            count = sum(state.keeper.enrolled)
            self._is_dense = is_dense(self.site, count)
            self._is_crowded = is_crowded(self.site, count)
            self._running = [state.live[record.order_id] for record in state.robots.values()
                             if record.order_id]
            self._index = state.index

    @property
    def is_crowded(self) -> bool:
        """Return whether the site is crowded with the enrolled robots."""
        self._follow_log()
        return self._is_crowded

    @property
    def is_dense(self) -> bool:
        """Return whether the site is dense with the enrolled robots; every crowded one is."""
        self._follow_log()
        return self._is_dense

    def why_not_begin(self, robot: str) -> Optional[Code]:
        """Return what keeps a robot from a new command for work, charging or parking."""
        return Bar.ALARM if robot in self.state.alarms.robots else self.why_not_drive(robot)

    def why_not_drive(self, robot: str) -> Optional[Code]:
        """Return what keeps a robot from any new command."""
        return self._readiness.why_not_begin(self.now_s, robot)

    def gets_on(self, robot: str) -> bool:
        """Return whether a robot follows commands or is between two, as of this decision."""
        return robot not in self.state.alarms.robots and (
            robot not in self._hindered or self._hindered[robot] is Bar.JUST_ENDED)

    def is_working(self, robot: str) -> bool:
        """Return whether a robot is in service, at a known node."""
        keeper = self.state.keeper
        if robot in self.out_of_service:
            return False
        report = self._reports.report_of(number := keeper.numbers[robot])
        return bool(report and report.held and not self.state.robots[robot].lost
                    and keeper.enrolled[number])

    def has_idled(self, robot: str) -> bool:
        """Return whether an idle robot has had no order for `park_after_s`."""
        return self.state.robots[robot].idle_ms <= self.now_ms - 1000.0 * self.config.park_after_s

    def running(self) -> Sequence[OrderRecord]:
        """Return the orders that have a robot."""
        self._follow_log()
        return self._running

    def report(self, robot: str) -> Optional[Report]:
        """Return a robot's newest report, with the estimated charge if its reading is behind."""
        report = self._reports.report_of(self.state.keeper.numbers[robot])
        return report and self.batteries.with_estimate(report)

    def battery(self, robot: str) -> float:
        """Return a robot's charge; NaN if unknown."""
        report = self.report(robot)
        return nan if report is None else report.battery

    def node(self, robot: str) -> int:
        """
        Return the last node that a robot has reserved and can stand at; -1 if unknown.

        A robot that holds only part of its next lane has a conflict node after that one.
        For one that rides a lift it is the exit, although that is granted only on arrival.
        """
        report = self.report(robot)
        if report is None or not report.held:
            return -1
        site = self.site
        node = next(filter(site.is_point, reversed(report.held)), report.held[-1])
        if node not in site.guards:
            return node
        return next((landing for landing in report.wanted for cabin in site.guards[node].cabin
                     if site.is_edge(cabin, landing)), node)

    def to_node_s(self, robot: str) -> float:
        """Return the route cost from a robot to that node."""
        report = self.report(robot)
        assert report is not None
        way_m = dist((report.pose.x_m, report.pose.y_m), self.site.xy[self.node(robot)])
        return min(way_m, self._lane_m) / self.parts.robot.speed_mps

    def finds_no_route(self, robot: str, goal: int) -> bool:
        """Return whether a robot itself reports that it has no route to a node."""
        report = self.report(robot)
        return report is not None and report.goal == goal and 'no_way' in report.errors

    def kind(self, robot: str) -> str:
        """Return the name of a robot's type, '' if it has none."""
        if robot not in self._kinds:
            kind = self.site.kind_of_robot(robot)
            self._kinds[robot] = kind.name if kind else ''
        return self._kinds[robot]
