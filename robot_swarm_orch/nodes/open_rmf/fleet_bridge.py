# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes our robots on Open-RMF's `fleet_states`, and its robots as tracked vehicles."""

from math import inf
from typing import Dict, NamedTuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicles
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.integrations.open_rmf.foreign_robots import ForeignRobots
from robot_swarm_orch.integrations.open_rmf.level_maps import LevelMaps
from robot_swarm_orch.integrations.open_rmf.messages import FleetState
from robot_swarm_orch.integrations.open_rmf.own_robots import OwnRobots
from robot_swarm_orch.integrations.open_rmf.routes import Search
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.obstacle_list_wire import write_positions
from robot_swarm_orch.nodes.messages.packed.report_glance import glance, head
from robot_swarm_orch.nodes.open_rmf import wire
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.site_watch import SiteWatch
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes

PERIOD_S = 1.0
"""Of both directions. RMF's read-only adapter ignores delays of less than 5 s anyway [s]."""


class _PreparedSite(NamedTuple):
    site: Site
    maps: LevelMaps
    search: Search


class FleetBridge:
    """Both directions. `fault` says why it is still using an earlier version of the site."""

    def __init__(self, host: Host, settings: RmfSettings):
        """Open the topics; ConfigError if the maps do not fit the site."""
        self._settings, self._wire, self._ros_ns = settings, host.wire, host.ros_ns
        prepared = self._prepare(host.site)
        self._maps, self._own = prepared.maps, OwnRobots(*prepared)
        self._foreign = ForeignRobots(settings)
        endpoints, node = host.endpoints, host.open_io()
        self._site_watch = SiteWatch(endpoints, node, host.wire, host.site, self._prepare)
        self._reports_in = endpoints.inbox(node, topics.ROBOT_REPORT)
        self._views_in = endpoints.inbox(node, topics.FLEET_STATUS)
        self._fleets_in = endpoints.inbox(node, topics.RMF_FLEET_STATES)
        self._fleet_out = endpoints.outlet(node, topics.RMF_FLEET_STATES)
        self._vehicles_out = endpoints.outlet(node, topics.TRACKED_VEHICLES)
        self._reports: Dict[str, bytes] = {}  # the newest of each robot, not yet decoded
        self._due_s, self._seq = -inf, 0
        self.fault, self.summary = '', 'no robots exchanged with Open-RMF'

    def step(self, now_s: float) -> None:
        """Read what has come, and publish when it is time. now_s: steady."""
        self._follow_site(now_s)
        for data in self._reports_in.all_raw():
            if (found := self._wire.hear(head, data)) is not None:
                _, robot, _ = found
                self._reports[robot] = data
        for msg in self._fleets_in.all():
            if msg.name != self._settings.fleet:
                self._foreign.receive(now_s, wire.read_fleet_state(msg), self._maps)
        if now_s >= self._due_s:
            self._due_s = now_s + PERIOD_S
            self._publish(now_s)

    def _publish(self, now_s: float) -> None:
        for _, report in self._wire.hear_all(glance, self._reports.values()):
            self._own.receive_report(now_s, report)
        self._reports.clear()
        if (view := self._wire.hear_newest(self._wire.read_view, self._views_in)) is not None:
            self._own.receive_view(view)
        robots, vehicles = self._own.states(now_s, self._ros_ns()), self._foreign.vehicles(now_s)
        self._seq += 1
        self._fleet_out.send(
            wire.write_fleet_state(FleetState(self._settings.fleet, robots), self._seq))
        if vehicles:
            self._vehicles_out.send(write_positions(self._wire, TrackedVehicles(vehicles)))
        self.summary = f'{len(robots)} robots sent to Open-RMF, {len(vehicles)} received'
        if unknown := ', '.join(map(repr, self._foreign.unknown_maps)):
            self.summary += f', others ignored on the maps {unknown}'

    def _follow_site(self, now_s: float) -> None:
        """Take up a new version of the site. If that fails, the doors must still be served."""
        try:
            prepared = self._site_watch.look(now_s)
        except SwarmError as error:
            self.fault = (f'the maps do not fit the changed site ({error}): correct the device '
                          'table, and restart the device node')
            return
        if prepared is not None:
            self._maps, self.fault = prepared.maps, ''
            self._own.change_site(*prepared)

    def _prepare(self, site: Site) -> _PreparedSite:
        maps, planner = LevelMaps(site, self._settings.maps), Planner(site, RobotConfig())

        def search(robot: str, node: int, yaw_rad: float, goal: int) -> Nodes:
            return planner.for_robot(robot).route(node, yaw_rad, goal)
        return _PreparedSite(site, maps, search)
