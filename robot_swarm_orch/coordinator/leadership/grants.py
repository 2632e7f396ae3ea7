# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sends robots their committed movement authority."""

from dataclasses import replace
from typing import List

from robot_swarm_orch.coordinator.back_pressure import BackPressure
from robot_swarm_orch.coordinator.grant_sending import GrantSending
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.site_changes import SiteChanges
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.types import Grant, GrantStatus, Mode, Report
from robot_swarm_orch.util.weak_methods import weakly


class Grants:
    """The grant messages of one term. Robots go by their numbers."""

    def __init__(self, state: FleetState, term: int, reports: ReportBook,
                 site_changes: SiteChanges, back_pressure: BackPressure):
        """Start with nothing to send."""
        self._state, self._term, self._reports = state, term, reports
        self._site_changes, self._back_pressure = site_changes, back_pressure
        self._sending = GrantSending(weakly(self._is_lossy))

    def receive(self, number: int, report: Report) -> None:
        """Answer a report that shows that its robot has missed a grant."""
        is_manual = report.robot in self._state.pauses.manual
        if self._reports.is_uninformed(number) or (report.mode == Mode.MANUAL) != is_manual:
            self._sending.add(number)

    def applied(self, effects: Effects) -> None:
        """Note the robots whose authority a committed entry has changed."""
        for number in effects.granted:
            if self._reports.is_uninformed(number):
                self._sending.add(number)
        for name in (*effects.freed, *effects.booted):
            self._sending.add(self._state.keeper.numbers[name])

    def due(self, now_s: float, traffic: Traffic) -> List[Grant]:
        """Return the grants to send now: changes, advice, news of queues, and rejections."""
        grants = [self._grant(number) for number in self._sending.take_due(now_s)]
        for number, node in traffic.take_advice():
            grants.append(replace(self._grant(number), advice=node,
                                  advice_route=traffic.route_of(number) if node >= 0 else ()))
        for number in traffic.queues.to_tell(now_s):
            grants.append(replace(self._grant(number), queue_moves=True))
        if self._reports.refusals:
            grants += self._reports.refusals
            self._reports.refusals.clear()
        return grants

    def _is_lossy(self, now_s: float, number: int) -> bool:
        """Return whether a robot's reports get lost; under back pressure it omits some itself."""
        return not self._back_pressure.report_period_s and self._reports.has_losses(now_s, number)

    def _grant(self, number: int) -> Grant:
        keeper, pauses = self._state.keeper, self._state.pauses
        name = keeper.names[number]
        return Grant(name, keeper.boots[number], keeper.site_hash, self._term,
                     keeper.last_seq[number], self._reports.heard_seq(number),
                     keeper.nodes_of(number),
                     GrantStatus.MANUAL if name in pauses.manual else GrantStatus.VALID,
                     self._state.index, stays=name in pauses.newcomers,
                     reason=str(self._site_changes.join_condition(number)),
                     successions=keeper.successions_of(number))
