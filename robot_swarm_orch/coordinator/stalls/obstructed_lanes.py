# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds obstacles that stay although no robot is stalled: orders wait, or robots drive around.

While robots take a detour, the report expires, and the next robot meets the obstacle anew. So a
lane counts as obstructed until its report is cleared, or a robot has driven through it.
"""

from dataclasses import dataclass
from math import inf
from typing import Dict, Iterable, Iterator

from robot_swarm_orch.coordinator.stalls.obstacles import describe
from robot_swarm_orch.coordinator.stalls.trips import Trip
from robot_swarm_orch.domain.stalls import OBSTRUCTED, Stall
from robot_swarm_orch.routing.obstacle_reports import (
    LaneReport, LASTS_S, ObstacleBoard, undirected, Way)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import lane_name

CONFIRM_S = 60.0
"""An overdue obstacle must be seen again this much later; the first may be a passer-by [s]."""

_SHOWN_S = 3.0 * LASTS_S  # an obstacle that no robot has met for this long holds nothing up
_KEPT_S = 3600.0


@dataclass
class _History:
    latest: LaneReport
    first_seen_s: float
    overdue_s: float = inf  # the first sighting after the alert time


class ObstructedLanes:
    """The lanes in which robots have found an obstacle whenever they looked."""

    def __init__(self, site: Site, board: ObstacleBoard, alert_s: float):
        """Read the leader's obstacle reports."""
        self._site, self._board, self._alert_s = site, board, alert_s
        self._lanes: Dict[Way, _History] = {}

    def update(self, now_s: float, trips: Iterable[Trip]) -> None:
        """Take in the reports, and where the robots have just driven; call about once a second."""
        reports = self._board.reports(now_s)
        if unreported := self._lanes.keys() - reports.keys():
            driven = {undirected(lane) for trip in trips for lane in trip.lanes_just_left()}
            for lane in unreported:
                if lane in driven or not (
                        0.0 <= now_s - self._lanes[lane].latest.expires_s < _KEPT_S):
                    del self._lanes[lane]
        for lane, report in reports.items():
            if report.ends_s is None and report.lanes(self._site):
                history = self._lanes.setdefault(lane, _History(report, report.first_seen_s))
                history.latest = report
                if report.last_seen_s - history.first_seen_s >= self._alert_s:
                    history.overdue_s = min(history.overdue_s, report.last_seen_s)

    def stalls(self, now_s: float) -> Iterator[Stall]:
        """Yield a stall without robots for each obstacle that needs a person."""
        for lane, history in self._lanes.items():
            seen_s = history.latest.last_seen_s
            if seen_s - history.overdue_s >= CONFIRM_S and now_s - seen_s < _SHOWN_S:
                yield Stall((), (lane_name(self._site, *lane),), lane[0],
                            round(now_s - history.first_seen_s, 1), OBSTRUCTED,
                            describe(self._site, history.latest))
