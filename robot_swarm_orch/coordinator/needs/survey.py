# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts the leader's `Needs` together, in steps of bounded work."""

from dataclasses import replace
from itertools import islice
from typing import Generator, List, Mapping, NamedTuple, Optional, Protocol, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.needs.blocked_orders import BlockedOrders
from robot_swarm_orch.coordinator.needs.grouping import failed_orders, Grouping
from robot_swarm_orch.coordinator.recovery.incidents import incident_of, Situation
from robot_swarm_orch.coordinator.recovery.lost_work import work_incident, work_incidents
from robot_swarm_orch.coordinator.recovery.stock_differences import stock_incident
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.stalls.monitor import StallMonitor
from robot_swarm_orch.coordinator.state.failures import Failure
from robot_swarm_orch.domain.charging import NO_CURRENT
from robot_swarm_orch.domain.needs import LISTED_MAX, Needs, OpenIncident
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.domain.recovery import Incident, OFFLINE
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble

WORK_PER_CALL = 2000
"""Orders and robots that one call looks at. A larger fleet or queue takes several calls."""

_INCIDENT_WORK = 10


class _Leader(Protocol):
    availability: Availability
    dispatch: Dispatch
    reports: ReportBook
    stall_monitor: StallMonitor


class _Found(NamedTuple):
    """The result of one pass; its `needs` lack the orders."""

    needs: Needs
    blocked: Grouping


class NeedsSurvey:
    """Goes through robots and orders again and again, and answers with the last complete pass."""

    def __init__(self, leader: _Leader):
        """Know nothing yet."""
        self._leader = leader
        self._pass: Optional[Tuple[Dispatch, Generator[int, None, _Found]]] = None
        self._found: Optional[_Found] = None
        self._failures: Tuple[Failure, ...] = ()
        self._failed = Grouping()

    def needs(self, now_ms: int, devices: Mapping[str, str]) -> Optional[Needs]:
        """Do some work; return None until the first pass is complete. devices: their states."""
        self._work()
        if self._found is None:
            return None
        failures = tuple(self._leader.availability.state.failures)
        if failures != self._failures:
            self._failures, self._failed = failures, failed_orders(failures)
        troubles = DeviceTrouble.codes()
        return replace(
            self._found.needs, blocked=self._found.blocked.groups(now_ms),
            failed=self._failed.groups(now_ms),
            devices=tuple((name, str(state)) for name, state in sorted(devices.items())
                          if state == NO_CURRENT or as_reason(state).code in troubles))

    def _work(self) -> None:
        leader, work = self._leader, 0
        running, self._pass = self._pass, None  # a pass that raises is not continued
        if running is None or running[0] is not leader.dispatch:
            running = leader.dispatch, _one_pass(leader.availability, leader.dispatch,
                                                 leader.reports, leader.stall_monitor)
        try:
            while work < WORK_PER_CALL:
                work += next(running[1])
            self._pass = running
        except StopIteration as end:
            self._found = end.value


def _one_pass(view: Availability, dispatch: Dispatch, reports: ReportBook,
              monitor: StallMonitor) -> Generator[int, None, _Found]:
    """Look at everything once, and yield the work of each step."""
    state, has_unfit_robots = view.state, False
    incidents: List[Incident] = []
    set_aside = []
    for robot in sorted(state.known_robots()):
        incident = incident_of(Situation(robot, state, reports, view.site, view.now_s))
        if incident is None:
            has_unfit_robots |= view.why_not_begin(robot) is Bar.NOT_READY
        elif incident.needs_person:
            incidents.append(incident)
        else:
            set_aside.append(robot)
        yield _INCIDENT_WORK if incident else 1
    stalled = {robot for stall in monitor.stalls for robot in stall.robots}
    orders = BlockedOrders(view, dispatch, stalled.union(one.robot for one in incidents),
                           monitor.to_confirm)
    incidents.sort(key=lambda one: one.kind == OFFLINE)  # the fleet status lists those anyway
    incidents[LISTED_MAX:] = [
        *(work_incident(key, robot, state)
          for key, robot in islice(work_incidents(state).items(), LISTED_MAX)),
        *(stock_incident(key, state, view.site)
          for key in islice(state.ledger.differences, LISTED_MAX))]
    yield from orders.steps()
    return _Found(Needs(
        incidents=tuple(OpenIncident(one.robot, one.kind, one.text, one.node, one.order_id)
                        for one in incidents),
        set_aside=tuple(set_aside), has_unfit_robots=has_unfit_robots), orders.grouping)
