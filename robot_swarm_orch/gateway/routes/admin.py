# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the administration page shows: robots outside the fleet, versions and the last backup."""

import asyncio
from dataclasses import asdict
from math import dist
from pathlib import Path
from typing import Callable, List, Mapping, Optional

from pydantic import BaseModel, Field
from robot_swarm_orch.about import version
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.operations.upkeep.findings import is_backup_overdue
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import Report
from robot_swarm_orch.util.backup_status import read_status

VersionSource = Callable[[], Optional[Mapping[str, Optional[str]]]]
"""Returns the version of each node, or None for the few seconds that it takes to collect them."""

_POLL_S = 0.1


class ToldWaitingRobot(BaseModel):
    """A robot that is online but not enrolled."""

    robot: str
    nearest: str = Field(description='the place or node nearest to the position that it reports')
    distance_m: float = Field(description='from there')


class ToldWaitingRobots(BaseModel):
    """The robots that wait to be enrolled."""

    robots: List[ToldWaitingRobot]


class ToldNodeVersion(BaseModel):
    """A running process."""

    node: str = Field(description='its ROS node')
    version: Optional[str] = Field(description='null for a release before 0.3.0')


class ToldNodeVersions(BaseModel):
    """The releases that run on this site."""

    gateway: str = Field(description='of this gateway')
    nodes: List[ToldNodeVersion]


class ToldBackup(BaseModel):
    """The last checked backup of the gateway's server; null values if there is none."""

    time_s: Optional[float] = Field(description='seconds since the epoch')
    archive: Optional[str] = Field(description='its path on the server')
    size_bytes: Optional[int]
    failure: Optional[str] = Field(description='why the latest attempt failed, if it did')
    is_overdue: bool = Field(description='there is none from the last 26 hours')


def add_admin_routes(app: Api, gate: Gate, names: Names, versions: VersionSource) -> None:
    """Add the routes to an application."""
    own_version = version()

    @app.serve('GET /admin/waiting-robots', 'admin', 'admin')
    async def list_waiting_robots() -> ToldWaitingRobots:
        """List the robots that are online and wait to be enrolled."""
        reports = await gate.port.reports()
        return ToldWaitingRobots(robots=[
            _waiting(reports[robot][0], names.site)
            for robot in sorted(reports.keys() - set(names.seen().robots))])

    @app.serve('GET /admin/versions', 'admin', 'admin')
    async def list_versions() -> ToldNodeVersions:
        """List the release of each node that sends diagnostics. The first request takes 2 s."""
        while (found := versions()) is None:
            await asyncio.sleep(_POLL_S)
        return ToldNodeVersions(gateway=own_version, nodes=[
            ToldNodeVersion(node=node, version=found[node]) for node in sorted(found)])

    @app.serve('GET /admin/backup', 'admin', 'admin')
    async def get_last_backup() -> ToldBackup:
        """Get the result of `swarm backup` on this gateway's server."""
        status = await asyncio.to_thread(read_status, Path(gate.config.data_dir))
        return ToldBackup(**asdict(status), is_overdue=(
            status.time_s is None or is_backup_overdue(status.time_s, gate.wall_clock())))


def _waiting(report: Report, site: Site) -> ToldWaitingRobot:
    position = report.pose.x_m, report.pose.y_m
    node = site.node_near(*position)
    return ToldWaitingRobot(robot=report.robot, nearest=node_name(site, node),
                            distance_m=round(dist(position, site.xy[node]), 2))
