# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Describes our robots to RMF, in the form that its read-only fleet adapter reads.

That adapter puts a whole path on the map of the robot's location, so a path ends at a lift. It
keeps a robot without a path where it is, but only while it is told again. A robot that is offline
is therefore repeated at its last position for as long as it is enrolled.
"""

from math import dist, isfinite
from typing import Dict, Iterator, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.integrations.open_rmf.level_maps import LevelMaps
from robot_swarm_orch.integrations.open_rmf.messages import Location, RobotMode, RobotState
from robot_swarm_orch.integrations.open_rmf.routes import poses_along, Routes, Search
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.site.model import PlaceKind
from robot_swarm_orch.types import FleetView, Mode, Pose, Report

OFFLINE_S = 10.0
"""A robot without a report for this long is offline. A busy leader asks for few reports [s]."""

_SPEED_MPS = RobotConfig().speed_mps  # for the times of a path; the adapter computes its own


class _Latest(NamedTuple):
    report: Report
    received_s: float


class OwnRobots:
    """The fleet, as its reports and its leader's status show it. Times are of a steady clock."""

    def __init__(self, site: Site, maps: LevelMaps, search: Search):
        """Know no robot yet."""
        self._latest: Dict[str, _Latest] = {}
        self._view: Optional[FleetView] = None
        self.change_site(site, maps, search)

    def change_site(self, site: Site, maps: LevelMaps, search: Search) -> None:
        """Go by another version of the site."""
        self._site, self._maps, self._routes = site, maps, Routes(site, search)

    def receive_report(self, now_s: float, report: Report) -> None:
        """Take in a report, unless the robot does not know where it is."""
        pose = report.pose
        if abs(pose.x_m) < FAR_M and abs(pose.y_m) < FAR_M and isfinite(pose.yaw_rad):
            self._latest[report.robot] = _Latest(report, now_s)

    def receive_view(self, view: FleetView) -> None:
        """Take in the leader's status, which says who is enrolled, offline or paused."""
        self._view = view

    def states(self, now_s: float, ros_ns: int) -> Tuple[RobotState, ...]:
        """Return all robots, sorted by name."""
        self._forget_retired(now_s)
        self._routes.begin_cycle()
        states = {place.robot: self._state_at(place.robot, Pose(place.x_m, place.y_m, 0.0), ros_ns)
                  for place in (self._view.silent if self._view else ())}
        for robot, (report, received_s) in self._latest.items():
            states[robot] = self._state_of(report, now_s - received_s > OFFLINE_S, ros_ns)
        return tuple(state for _, state in sorted(states.items()))

    def _forget_retired(self, now_s: float) -> None:
        if self._view is None:
            return
        for robot in self._latest.keys() - self._view.robots:
            if now_s - self._latest[robot].received_s > OFFLINE_S:
                del self._latest[robot]
                self._routes.forget(robot)

    def _state_at(self, robot: str, pose: Pose, ros_ns: int) -> RobotState:
        """Return the state of a robot that is offline."""
        kind = self._site.kind_of_robot(robot)
        return RobotState(robot, self._maps.to_rmf(self._maps.level_at(pose), pose, ros_ns),
                          mode=RobotMode.ADAPTER_ERROR, model=kind.name if kind else '')

    def _state_of(self, report: Report, is_offline: bool, ros_ns: int) -> RobotState:
        state = self._state_at(report.robot, report.pose, ros_ns)._replace(
            task_id=report.order_id,
            battery_percent=100.0 * report.battery if isfinite(report.battery) else 0.0)
        if is_offline:
            return state
        if report.emergency_stop:
            return state._replace(mode=RobotMode.EMERGENCY)
        is_moving = abs(report.speed_mps) >= STILL_MPS
        if report.mode != Mode.AUTOMATIC or not is_moving and self._is_paused(report.robot):
            return state._replace(mode=RobotMode.PAUSED)
        level = self._maps.level_at(report.pose)
        nodes = self._routes.ahead(report, level)
        return state._replace(path=tuple(self._path(level, report.pose, nodes, ros_ns)),
                              mode=RobotMode.MOVING if is_moving else self._at_rest(report, nodes))

    def _is_paused(self, robot: str) -> bool:
        return self._view is not None and not {robot, '*'}.isdisjoint(self._view.paused)

    def _at_rest(self, report: Report, ahead: List[int]) -> RobotMode:
        """Return the mode of a stopped robot. Reports do not say whether a current flows."""
        is_under_way = report.goal >= 0 and report.goal not in report.held
        if ahead or is_under_way:
            return RobotMode.WAITING
        held = report.held if report.site_hash == self._site.hash else ()
        places = filter(None, map(self._site.place_at, held))
        if any(place.kind == PlaceKind.CHARGER for place in places):
            return RobotMode.CHARGING
        return RobotMode.WAITING if report.order_id else RobotMode.IDLE

    def _path(self, level: str, pose: Pose, nodes: List[int], ros_ns: int) -> Iterator[Location]:
        """Yield the locations of some nodes, with the times of a robot that never waits."""
        length_m = 0.0
        for after in poses_along(self._site, pose, nodes):
            length_m += dist((pose.x_m, pose.y_m), (after.x_m, after.y_m))
            yield self._maps.to_rmf(level, after, ros_ns + round(1e9 * length_m / _SPEED_MPS))
            pose = after
