# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the reported obstacle that holds a robot up, and whether it needs a person."""

from math import dist, inf
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.stalls.blockers import Fleet
from robot_swarm_orch.coordinator.stalls.trips import Trip
from robot_swarm_orch.domain.stalls import OBSTRUCTED
from robot_swarm_orch.routing.obstacle_reports import (
    LaneReport, OBJECT, ObstacleBoard, SOMETHING, undirected)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import lane_name

_AHEAD_M = 3.0
"""An obstacle on a lane that ends this near to a robot's node can be what its lidar sees."""

_JAM_M = 12.0
"""An obstacle this near can take the room that robots need to let each other pass."""

_IN_VIEW_S = 15.0
"""A robot keeps confirming what it stands before; an older report is not why it has stopped."""


class HeldUp(NamedTuple):
    """Whether the obstacle is still expected to go by itself, and the cause for a report."""

    is_recent: bool
    cause: Tuple[str, str]


class ObstacleWaits:
    """People and vehicles move on, so only an obstacle that stays for `alert_s` is a stall."""

    def __init__(self, fleet: Fleet, site: Site, board: ObstacleBoard, alert_s: float):
        """Read the leader's obstacle reports."""
        self._fleet, self._site, self._board, self._alert_s = fleet, site, board, alert_s

    def explain(self, now_s: float, number: int, trip: Trip,
                cause: Optional[Tuple[str, str]]) -> Optional[HeldUp]:
        """Return the obstacle behind the cause that a robot's own report suggests, if any."""
        kind, waited_s = cause and cause[0], now_s - trip.advanced_s
        if cause and kind == 'obstacle' and self._site.free_zone_at(trip.node) is not None:
            return HeldUp(waited_s < self._alert_s, cause)  # reports cover lanes only
        if not self._board.reports(now_s):
            return None
        report = None
        if kind == 'obstacle':
            report = self._near(now_s, trip.node, _AHEAD_M, now_s - _IN_VIEW_S)
        elif kind == 'closed' and not self._waits_for_paused_area(number):
            report = self._on_route(now_s, number, trip)
        elif kind is None:
            report = self._near(now_s, trip.node, _JAM_M) or self._on_route(now_s, number, trip)
        if report is None:
            return None
        # A series of short obstacles must not hide a robot that never gets on.
        is_recent = report.seen_for_s < self._alert_s and waited_s < 2.0 * self._alert_s
        return HeldUp(is_recent, (OBSTRUCTED, describe(self._site, report)))

    def is_near(self, now_s: float, node: int) -> bool:
        """Return whether an obstacle may disturb the traffic at a node."""
        return self._near(now_s, node, _JAM_M) is not None

    def _waits_for_paused_area(self, number: int) -> bool:
        ahead = self._fleet.traffic.obstacle(number)
        return ahead is not None and ahead.kind == 'paused'

    def _near(self, now_s: float, node: int, within_m: float,
              seen_since_s: float = -inf) -> Optional[LaneReport]:
        xy = self._site.xy
        found = [(min(dist(xy[node], xy[end]) for end in lane), lane)
                 for lane, report in self._board.reports(now_s).items()
                 if report.last_seen_s >= seen_since_s and report.lanes(self._site)]
        distance_m, lane = min(found, default=(0.0, None))
        return self._board.report_on(now_s, lane) if lane and distance_m <= within_m else None

    def _on_route(self, now_s: float, number: int, trip: Trip) -> Optional[LaneReport]:
        """Return the oldest obstacle on the shortest route that nothing else closes."""
        if not self._site.is_point(trip.goal):
            return None
        reports = self._board.reports(now_s)
        route = self._fleet.traffic.obstructions.open_to(number).route(trip.node, trip.goal)
        found = (reports[lane] for lane in map(undirected, route) if lane in reports)
        return max((report for report in found if report.passing_s is None),
                   key=lambda report: report.seen_for_s, default=None)


def describe(site: Site, report: LaneReport) -> str:
    """Return the lane, with the class of the obstacle if a camera has named it."""
    lane = lane_name(site, *undirected((report.start, report.end)))
    return lane if report.what in (SOMETHING, OBJECT) else f'{lane} ({report.what})'
