# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Obstacle reports and tracked vehicles as JSON, for the HTTP API and the command line."""

from robot_swarm_orch.domain.obstacle_list import ObstacleList, ReportedObstacle
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document


def obstacles_as_json(found: ObstacleList, site: Site) -> Document:
    """Return the list with names for nodes, without reports on nodes that this site lacks."""
    return {
        'reports': [_report(one, site) for one in found.reports
                    if site.is_point(one.node) and (one.start < 0 or site.is_point(one.start))],
        'vehicles': [{'vehicle': one.vehicle, **{name: round(getattr(one, name), 3) for name in (
            'x_m', 'y_m', 'yaw_rad', 'speed_mps', 'radius_m', 'age_s')}}
            for one in found.vehicles]}


def _report(report: ReportedObstacle, site: Site) -> Document:
    nodes = [node for node in (report.start, report.node) if node >= 0]
    return {'nodes': [site.node_names[node] for node in nodes],
            'x_m': round(report.x_m, 3), 'y_m': round(report.y_m, 3),
            'what': report.what, 'robot': report.robot, 'age_s': round(report.age_s, 1),
            'duration_s': round(report.duration_s, 1), 'passable': report.passable}
