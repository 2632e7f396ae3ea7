# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Predicts each robot's route from its base and horizon, for congestion and look-ahead."""

from math import atan2
from typing import Collection, Iterator, List, Mapping, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.domain.kinematics import speeding_up_s, wrap_rad
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Report, WAY_NODES_MAX, WAY_START_MAX_S, Ways

_ROBOTS_MAX = 2000
"""Of a larger fleet no ways are told: each robot would have to hear 100 kB a second."""


class PlannedRoutes:
    """Reads the ways of robots off their reports."""

    def __init__(self, site: Site, robot: RobotConfig, units: Units, next_units: NextUnits,
                 requests: Mapping[int, ReservationRequest]):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._robot, self._units = site, robot, units
        self._next_units, self._requests = next_units, requests

    def edges(self) -> Iterator[List[Tuple[int, int]]]:
        """Yield, for each robot that drives, the edges that it is on and wants next."""
        for request in self._requests.values():
            if request.report.held and request.report.wanted:
                yield self._edges_of(request.report)

    def _edges_of(self, report: Report) -> List[Tuple[int, int]]:
        held, wanted, edges_of = report.held, report.wanted, self._units.edges_of
        return edges_of(held[0], held, 1, len(held)) + (
            edges_of(self._units.start(report), wanted, 0, len(wanted)) if wanted else [])

    def of(self, numbers: Collection[int]) -> Ways:
        """
        Return the ways of some robots, as all are told them.

        None on a site whose streets have no derived directions: there a robot seldom has a choice
        of ways in the next seconds.
        """
        if not (self._site.against and self._site.against_cost_s) or len(numbers) > _ROBOTS_MAX:
            return Ways()
        nodes: List[int] = []
        counts, starts_s = bytearray(), []
        for request in map(self._requests.get, numbers):
            way = [] if request is None else self._nodes_of(request.report)
            nodes += way
            counts.append(len(way))
            starts_s.append(self._start_s(request.report, way) if request and way else 0.0)
        return Ways(tuple(nodes), bytes(counts), tuple(starts_s))

    def _nodes_of(self, report: Report) -> List[int]:
        """Return one robot's way, as far as it hangs together."""
        if not report.held or not self._site.is_point(report.held[0]):
            return []
        way = [report.held[0]]
        for start, end in self._edges_of(report)[:WAY_NODES_MAX - 2]:
            if start != way[-1]:
                return way
            way.append(end)
        return way + way[-1:] if way[-1] == report.goal or not report.wanted else way

    def _start_s(self, report: Report, way: List[int]) -> float:
        """Return when a robot would have passed its first node at full speed [s from now]."""
        robot, pose = self._robot, report.pose
        if len(way) < 2 or way[0] == way[1]:
            return 0.0
        start_s = (speeding_up_s(report.speed_mps, robot.speed_mps, robot.acceleration_mps2)
                   - self._next_units.off_m(pose, way[0]) / robot.speed_mps)
        if abs(report.speed_mps) < STILL_MPS:
            dx, dy = (self._site.xy[way[1]] - self._site.xy[way[0]]).tolist()
            start_s += abs(wrap_rad(atan2(dy, dx) - pose.yaw_rad)) / robot.yaw_rate_radps
        return max(-WAY_START_MAX_S, min(start_s, WAY_START_MAX_S))
