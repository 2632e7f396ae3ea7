# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fields of RMF's messages that are used here, as plain values with RMF's numbers."""

from enum import IntEnum
from typing import NamedTuple, Tuple

from robot_swarm_orch.types import Pose


class DoorMode(IntEnum):
    """The constants of rmf_door_msgs/DoorMode. A lift's door uses the first three."""

    CLOSED = 0
    MOVING = 1
    OPEN = 2
    OFFLINE = 3
    UNKNOWN = 4


class LiftMode(IntEnum):
    """The constants `MODE_*` of rmf_lift_msgs/LiftState."""

    UNKNOWN = 0
    HUMAN = 1
    AGV = 2
    FIRE = 3
    OFFLINE = 4
    EMERGENCY = 5


class LiftMotion(IntEnum):
    """The constants `MOTION_*` of rmf_lift_msgs/LiftState."""

    STOPPED = 0
    UP = 1
    DOWN = 2
    UNKNOWN = 3


class LiftRequestType(IntEnum):
    """The constants `REQUEST_*` of rmf_lift_msgs/LiftRequest that a robot needs."""

    END_SESSION = 0
    AGV_MODE = 1


class RobotMode(IntEnum):
    """The constants of rmf_fleet_msgs/RobotMode that our robots report."""

    IDLE = 0
    CHARGING = 1
    MOVING = 2
    PAUSED = 3
    WAITING = 4
    EMERGENCY = 5
    ADAPTER_ERROR = 8


class DoorState(NamedTuple):
    """A door's state. Modes are plain numbers, because a later RMF may have more of them."""

    door: str
    stamp_ns: int
    mode: int


class DoorRequest(NamedTuple):
    """A request to the door supervisor: OPEN begins the requester's session, CLOSED ends it."""

    door: str
    requester: str
    stamp_ns: int
    mode: DoorMode


class DoorSession(NamedTuple):
    """An entry of the supervisor's heartbeat, with the stamp of the session's latest request."""

    door: str
    requester: str
    stamp_ns: int


class LiftState(NamedTuple):
    """A lift's state; session: the one that controls it, '' if there is none."""

    lift: str
    stamp_ns: int
    floors: Tuple[str, ...]
    floor: str
    destination: str
    door: int
    motion: int
    modes: Tuple[int, ...]
    mode: int
    session: str


class LiftRequest(NamedTuple):
    """A request to the lift supervisor."""

    lift: str
    session: str
    kind: LiftRequestType
    floor: str
    door: DoorMode


class Location(NamedTuple):
    """A pose on one of RMF's maps, and its ROS time."""

    map_name: str
    pose: Pose
    stamp_ns: int


class RobotState(NamedTuple):
    """One robot of a FleetState; path: the locations ahead of it."""

    name: str
    location: Location
    path: Tuple[Location, ...] = ()
    mode: int = RobotMode.IDLE
    model: str = ''
    task_id: str = ''
    battery_percent: float = 0.0


class FleetState(NamedTuple):
    """The robots of one fleet."""

    name: str
    robots: Tuple[RobotState, ...]
