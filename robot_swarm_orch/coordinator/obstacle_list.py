# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lists a coordinator's obstacle reports and tracked vehicles for operators."""

from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.domain.obstacle_list import ObstacleList, ReportedObstacle
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, LaneReport
from robot_swarm_orch.site import Site


def list_obstacles(now_s: float, parts: Context) -> ObstacleList:
    """Return the people near nodes, the obstacles on lanes, and the vehicles."""
    site, board = parts.site, parts.floor
    near_nodes = [LaneReport(start, node, what, seen_s, seen_s, source)
                  for (start, node), (what, seen_s, source) in sorted(board.blocked(now_s).items())
                  if start == ANYWHERE and site.is_point(node)]
    on_lanes = [one for _, one in sorted(board.reports(now_s).items()) if one.lanes(site)]
    return ObstacleList(tuple(_listed(now_s, one, site) for one in near_nodes + on_lanes),
                        parts.vehicles.positions(now_s))


def _listed(now_s: float, report: LaneReport, site: Site) -> ReportedObstacle:
    # `unblock` takes a one-way lane only in its own direction.
    start, end = (ANYWHERE, report.end) if report.start == ANYWHERE else report.lanes(site)[0]
    nodes = [node for node in (start, end) if node != ANYWHERE]
    x_m, y_m = report.position or site.xy[nodes].mean(axis=0).tolist()
    return ReportedObstacle(
        start, end, report.what, report.source, max(0.0, now_s - report.last_seen_s),
        max(0.0, now_s - report.first_seen_s), x_m, y_m, report.passing_s is not None)
