# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The sensor view: what one robot sees and has reserved, sent on request and only displayed."""

from dataclasses import dataclass
from enum import IntEnum
from math import inf
from typing import NamedTuple, Optional, Tuple

PERIOD_S = 0.5
"""A robot answers this often at most, however many ask."""

POINTS_MAX, NODES_MAX = 240, 48
"""With these limits, a view fits into one Wi-Fi frame."""


class PoseState(IntEnum):
    """How far the pose can be trusted; the values match SensorView.POSE_*."""

    OK = 0
    UNCERTAIN = 1
    OLD = 2
    UNKNOWN = 3


class LaserState(IntEnum):
    """Why laser points are old or missing; the values match SensorView.LASER_*."""

    OK = 0
    OLD = 1
    FROZEN = 2
    REJECTED = 3
    MISSING = 4
    NONE = 5
    VDA5050 = 6


@dataclass(frozen=True)
class SensorView:
    """The fields of SensorView.msg; `points_cm` are (ahead, left) of the robot's center."""

    robot: str
    site_hash: int
    pose_state: PoseState
    x_m: float
    y_m: float
    yaw_rad: float
    pose_error_m: float
    pose_age_s: float
    footprint_radius_m: float
    carrying: bool
    held: Tuple[int, ...]
    lane: Tuple[int, ...]
    laser_state: LaserState
    scan_age_s: float
    points_cm: Tuple[Tuple[int, int], ...]


class Reception(NamedTuple):
    """
    What a gateway has of one robot, with times on its own steady clock.

    age_s: since `view` was received. asking_s: for how long it has been asking without a break.
    is_subscribed: whether the robot subscribes to requests, which earlier releases do not.
    """

    view: Optional[SensorView] = None
    age_s: float = inf
    asking_s: float = inf
    is_subscribed: bool = False
