# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The query for obstacle reports and tracked vehicles, and its answer."""

from dataclasses import dataclass
from typing import Tuple

from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle


@dataclass(frozen=True)
class GetObstacles:
    """A question to the leader; an `ObstacleList` answers it."""


@dataclass(frozen=True)
class ReportedObstacle:
    """One report; `ReportedObstacle.msg` explains the fields."""

    start: int
    node: int
    what: str
    robot: str
    age_s: float
    duration_s: float
    x_m: float
    y_m: float
    passable: bool = False


@dataclass(frozen=True)
class ObstacleList:
    """What the leader believes to be in the robots' way."""

    reports: Tuple[ReportedObstacle, ...] = ()
    vehicles: Tuple[TrackedVehicle, ...] = ()
