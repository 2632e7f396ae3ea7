# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Collects from robot reports the distance driven and the reasons for stops.

Reports are in no log. So the leader sums them up, and every few minutes one event tells the sums,
for the reports of a year (`event_log/hourly_aggregation.py`). A leader that dies takes the last
minutes with it.
"""

from dataclasses import dataclass
from types import MappingProxyType
from typing import Dict, List, Mapping, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.state.events import RobotsDrove
from robot_swarm_orch.domain.report_fields import STOPS
from robot_swarm_orch.types import Reason, Report

TOLD_EVERY_MS = 300_000
_GAP_S = 1.0  # of a longer silence it is not known how far a robot drove in it

_FAULTS = (Reason.LEASE, Reason.STALE_ODOM, Reason.STALE_SCAN, Reason.STALE_CAMERA, Reason.POSE,
           Reason.RIVAL, Reason.FENCED)
_OF: Mapping[Reason, str] = MappingProxyType({
    Reason.AUTHORITY: 'stops_traffic', Reason.PEER: 'stops_traffic',
    Reason.SCAN: 'stops_obstacle', Reason.DETECTION: 'stops_obstacle',
    Reason.EMERGENCY: 'stops_emergency', **dict.fromkeys(_FAULTS, 'stops_fault')})


@dataclass
class _Driven:
    """What one robot did since that was told, and its last report."""

    heard_s: float
    speed_mps: float = 0.0
    distance_m: float = 0.0
    stops: Optional[List[int]] = None


class Mileage:
    """Sums up for one leadership."""

    def __init__(self, now_ms: int) -> None:
        """Begin with nothing heard, at a log time."""
        self._robots: Dict[str, _Driven] = {}
        self._due_ms = now_ms + TOLD_EVERY_MS

    def hear(self, now_s: float, report: Report) -> None:
        """Take in a robot's report."""
        robot = self._robots.get(report.robot)
        if robot is None:
            robot = self._robots[report.robot] = _Driven(now_s)
        speed_mps, gap_s = abs(report.speed_mps), now_s - robot.heard_s
        if gap_s <= _GAP_S:
            robot.distance_m += 0.5 * (speed_mps + robot.speed_mps) * gap_s
            why = _OF.get(report.safety) if speed_mps < STILL_MPS <= robot.speed_mps else None
            if why is not None:
                robot.stops = robot.stops or [0] * len(STOPS)
                robot.stops[STOPS.index(why)] += 1
        robot.heard_s, robot.speed_mps = now_s, speed_mps

    def due(self, now_ms: int) -> List[RobotsDrove]:
        """Return the event that tells the sums, if it is time, and begin anew."""
        if now_ms < self._due_ms:
            return []
        self._due_ms = now_ms + TOLD_EVERY_MS
        told = []
        for name, robot in sorted(self._robots.items()):
            metres = int(robot.distance_m)
            if metres or robot.stops:
                told.append((name, metres, *(robot.stops or [0] * len(STOPS))))
                robot.distance_m, robot.stops = robot.distance_m - metres, None
        return [RobotsDrove(tuple(told))] if told else []
