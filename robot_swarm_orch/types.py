# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Plain value types exchanged by the ROS-free core modules.

Positions are in metres and yaws in radians (counter-clockwise from x) in the map frame (REP-103,
REP-105). Speeds are along the heading. Times are seconds on the receiver's steady clock unless a
name says otherwise. Roadmap nodes are integers from 0. `nodes/messages/wire.py` turns messages
into these values and back; whatever it lets through is finite and in range. In a leader's words
`group_id` names its group of coordinators; 0: unknown.

A report's `seq` is one integer, `incarnation << 32 | counter`, so that comparing two of them
compares incarnations first.
"""

from dataclasses import dataclass, field
from enum import IntEnum
from typing import Any, NamedTuple, Optional, Tuple, TYPE_CHECKING

from robot_swarm_orch.domain.action_parameters import Parameters
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.operator_commands import (  # noqa: F401 - values like the others
    Alarm, AlarmEnd, Amendment, AuditNote, Blockage, ButtonPress, Cancellation, Clearance,
    Confirmation, Drain, Enrolment, GroupAct, GroupAmendment, GroupCancellation, GroupVerb, Nodes,
    Pause, Settlement, SiteChange, SlotWord, Stranding, Takeover, Together, Unloading)
from robot_swarm_orch.domain.orders import (  # noqa: F401 - and so are orders
    content_digest, Leg, LogLine, NO_PLACE, Order, OrderEvent, OrderKind, OrderState, OrderStatus)
from robot_swarm_orch.domain.robot_states import Mode, Passing, Reason
from robot_swarm_orch.util.fast_dataclass import quick

if TYPE_CHECKING:
    import numpy as np

__all__ = [
    'Ack', 'Alarm', 'ALARM', 'AlarmEnd', 'Amendment', 'AuditNote', 'BARS', 'BATTERY_ESTIMATED',
    'Blockage', 'ButtonPress', 'Cancellation', 'Clearance', 'Command', 'CommandKind', 'Confirm',
    'Confirmation', 'content_digest', 'COUNTER_BITS',
    'COUNTER_MASK', 'Counters', 'DeviceRequest', 'DeviceState', 'DOCK_FAILED', 'Drain',
    'EmergencyStop', 'Enrolment', 'first_seq', 'FleetView', 'FloorNews', 'FULL_STREET', 'Grant',
    'GrantStatus', 'GroupAct', 'GroupAmendment', 'GroupCancellation', 'GroupVerb', 'Image',
    'incarnation_of', 'LastPlace', 'Lease', 'Leg', 'LOAD_UNKNOWN', 'LoadAction', 'LoadReading',
    'LoadRequest', 'LoadStatus', 'LogLine', 'Mode', 'Motion', 'NO_PAYLOAD', 'NO_PLACE', 'Nodes',
    'Odometry', 'OPEN', 'Order', 'OrderEvent', 'OrderKind', 'OrderState', 'OrderStatus', 'Outcome',
    'Parameters', 'Pause', 'Peer', 'Pose', 'quick', 'QUIET', 'Reason', 'Report', 'Safety', 'Scan',
    'Settlement', 'SHUT', 'Sight', 'Sighting', 'SiteChange', 'SlotWord', 'SPEED_ESTIMATED',
    'STANDSTILL', 'Stranding', 'Takeover', 'Together', 'UNDOCK', 'UNDOCK_FAILED', 'Unloading',
    'Vow', 'WAY_NODES_MAX', 'WAY_START_MAX_S', 'Ways']

COUNTER_BITS = 32
COUNTER_MASK = (1 << COUNTER_BITS) - 1
FULL_STREET = 255
"""The load of a street on which there always is a robot."""

WAY_NODES_MAX, WAY_START_MAX_S = 20, 60.0
"""Of the way of one robot so many nodes are told, and no start further from now than this [s]."""


def first_seq(incarnation: int) -> int:
    """Return the base `seq` of an incarnation; its first report has this value plus one."""
    return incarnation << COUNTER_BITS


def incarnation_of(seq: int) -> int:
    """Return the incarnation in a report's `seq`; 0 means that none is assigned yet."""
    return seq >> COUNTER_BITS


class CommandKind(IntEnum):
    """The type of a command; the values match TaskCommand.KIND_*."""

    GO = 1
    PICK = 2
    DROP = 3
    DOCK = 4
    CHARGE = 5
    PARK = 6
    CANCEL = 7
    INSPECT = 8
    ACT = 9
    REPEATABLE_ACT = 10


class Outcome(IntEnum):
    """The result of a command; the values match CommandAck.OUTCOME_*."""

    ACCEPTED = 1
    RETRY = 2
    REJECTED = 3
    DONE = 4
    FAILED = 5
    IN_DOUBT = 6


UNDOCK = 'undock'
"""The name of the repeatable custom action by which a robot undocks."""

DOCK_FAILED, UNDOCK_FAILED = 'dock_failed', 'undock_failed'
"""The errors (RobotState.errors) of a robot that has given up docking or undocking."""

LOAD_UNKNOWN = 'load_unknown'
"""The error of a robot that avoids the lanes for empty robots, as its payload device is silent."""

SPEED_ESTIMATED, BATTERY_ESTIMATED = 'speed_estimated', 'battery_estimated'
"""Entries of `Report.errors` that are no faults: a VDA 5050 vehicle has not measured the value."""

_ESTIMATES = {SPEED_ESTIMATED: 'speed', BATTERY_ESTIMATED: 'battery'}

NO_PAYLOAD = 'no_payload'
"""The reason (CommandAck.reason) of a robot whose payload node does not speak."""


class LoadAction(IntEnum):
    """An action of a payload device; the values match LoadCommand.ACTION_*."""

    PICK = 1
    DROP = 2
    DOCK = 3
    CHARGE = 4
    CANCEL = 5
    INSPECT = 6
    ACT = 7
    REPEATABLE_ACT = 8
    PAUSE = 9
    RESUME = 10

    @property
    def is_start(self) -> bool:
        """Return whether this begins an action, instead of controlling one that has begun."""
        return self not in (LoadAction.CANCEL, LoadAction.PAUSE, LoadAction.RESUME)


class LoadStatus(IntEnum):
    """The status of a payload action; the values match LoadState.STATUS_*."""

    IDLE = 0
    RUNNING = 1
    DONE = 2
    FAILED = 3
    CANCELLED = 4
    PAUSED = 5

    @property
    def is_active(self) -> bool:
        """Return whether the action has begun and not ended."""
        return self in (LoadStatus.RUNNING, LoadStatus.PAUSED)


class GrantStatus(IntEnum):
    """The status of a movement authority; the values match MovementAuthority.STATUS_*."""

    VALID = 0
    FENCED = 1
    REFUSED = 2
    UNENROLLED = 3
    MANUAL = 4


@quick
@dataclass(frozen=True)
class Pose:
    """A position and heading [m, rad; map frame]."""

    x_m: float
    y_m: float
    yaw_rad: float


@quick
@dataclass(frozen=True)
class Motion:
    """The velocity of a differential drive: linear along the heading, and yaw rate."""

    speed_mps: float
    yaw_rate_radps: float


STANDSTILL = Motion(0.0, 0.0)


@quick
@dataclass(frozen=True)
class Odometry:
    """A pose in the map frame, the velocity measured with it, and the measurement time [s]."""

    pose: Pose
    motion: Motion
    taken_s: float
    pose_error_m: float = 0.0


@quick
@dataclass(frozen=True)
class Report:
    """A robot's report to the coordinators: the RobotReport fields that the logic uses."""

    robot: str
    boot_id: int
    seq: int
    mode: Mode
    site_hash: int
    held: Nodes
    wanted: Nodes
    pose: Pose
    speed_mps: float = 0.0
    goal: int = -1
    term: int = 0
    lease_seq: int = 0
    command_seq: int = 0
    order_id: str = ''
    carrying: bool = False
    load_mass_kg: float = float('nan')
    battery: float = float('nan')
    pose_error_m: float = 0.0
    footprint_radius_m: float = 0.0
    safety: Reason = Reason.NONE
    emergency_stop: bool = False
    errors: Tuple[str, ...] = ()
    follows: bool = False
    heir_of: Nodes = ()
    followed: Nodes = ()
    passing: Passing = Passing.NONE
    passing_ahead: int = 0
    passing_nodes: Nodes = ()

    @property
    def may_carry(self) -> bool:
        """Return whether the robot keeps out of the lanes for empty robots."""
        return self.carrying or LOAD_UNKNOWN in self.errors

    @property
    def estimated(self) -> Tuple[str, ...]:
        """Return which of `speed` and `battery` are estimates, not measurements."""
        return tuple(_ESTIMATES[code] for code in self.errors if code in _ESTIMATES)

    @property
    def faults(self) -> Tuple[str, ...]:
        """Return `errors` without the entries that only mark an estimate."""
        return tuple(code for code in self.errors if code not in _ESTIMATES)


class Vow(NamedTuple):
    """
    A clearance guarantee to the next holder of a node, which log entry `entry` named.

    The robot is `along_m` along the lane from `node` to `to`, and uses the node only to continue
    on that lane. An infinite distance means that it has left the node.
    """

    node: int
    entry: int
    to: int
    along_m: float


@quick
@dataclass(frozen=True)
class Peer:
    """
    The state that a robot publishes to its neighbors, and the time it was received [s].

    sent_s: send time on the sender's clock [s]. roster: in a free zone, the commit index of the
    latest FleetView that the robot takes into account; 0 elsewhere. standstill_s: the robot
    guarantees to stand still for this long after `sent_s` [s].
    """

    robot: str
    boot_id: int
    seq: int
    mode: Mode
    pose: Pose
    motion: Motion
    footprint_radius_m: float
    held: Nodes
    heard_s: float
    carrying: bool = False
    pose_error_m: float = 0.0
    sent_s: float = 0.0
    roster: int = 0
    vows: Tuple[Vow, ...] = ()
    standstill_s: float = 0.0


@quick
@dataclass(frozen=True)
class Grant:
    """
    A movement authority: the nodes reserved for a robot in the log, as of its report `ack_seq`.

    stays: an operator has just enrolled the robot, which stays stopped until it gets a command.
    successions: (node, log entry that named its next holder) for those of `nodes` that have a next
    holder, and for other nodes whose next holder is this robot. queue_moves: the robot should wait
    instead of taking a detour. advice_route: the route from the schedule or the deadlock solver.
    """

    robot: str
    boot_id: int
    site_hash: int
    term: int
    ack_seq: int
    heard_seq: int
    nodes: Nodes
    status: GrantStatus = GrantStatus.VALID
    commit_index: int = 0
    advice: int = -1
    advice_lookahead: int = 0
    reason: str = ''
    group_id: int = 0
    stays: bool = False
    successions: Tuple[Tuple[int, int], ...] = ()
    queue_moves: bool = False
    advice_route: Nodes = ()


@quick
@dataclass(frozen=True)
class Lease:
    """
    The leader's time-limited permission to move, for one robot or for all robots in `heard`.

    report_period_s: report interval for robots whose state is unchanged; 0: their own setting.
    open_nodes: doorway nodes that robots may enter now; those of an older lease never apply.
    """

    term: int
    leader_id: str
    seq: int
    duration_s: float
    heard: Tuple[Tuple[str, int], ...]
    report_period_s: float = 0.0
    group_id: int = 0
    open_nodes: Nodes = ()


OPEN, SHUT = 'open', ''
"""What a door is asked for, and what it says that it is. Of a lift, a level stands for OPEN."""

ALARM, QUIET = 'alarm', 'quiet'
"""What a fire panel says in the place of that."""


@dataclass(frozen=True)
class DeviceRequest:
    """
    The leader's request to a door, gate or lift, which is repeated continuously.

    opening: OPEN or a level, or SHUT when no robot needs the device. seq: increases with each
    request, also across leaders, because it begins with the term.
    """

    device: str
    opening: str
    seq: int
    leader_id: str


@dataclass(frozen=True)
class DeviceState:
    """
    The state that a door, gate or lift reports.

    seq: that of the latest request received; the age of this state is counted from when that
    request was sent. opening: OPEN or the level, only while the whole doorway is clear. moving:
    the device is between two positions. fault: human-readable fault; '' if there is none.
    """

    device: str
    seq: int
    opening: str
    moving: bool = False
    fault: str = ''


@dataclass(frozen=True)
class Command:
    """
    One step for one robot; `seq` is a per-robot sequence number that starts at 1.

    action_name: the custom action of an ACT. parameters: the order's parameters for this step
    (`domain/action_parameters.py`).
    """

    robot: str
    boot_id: int
    command_id: str
    trace_id: str
    term: int
    seq: int
    heard_seq: int
    ttl_s: float
    kind: CommandKind
    node: int
    place: str = ''
    target_seq: int = 0
    order_id: str = ''
    step: int = 0
    priority: int = 100
    deadline_s: float = 0.0
    group_id: int = 0
    action_name: str = ''
    parameters: Parameters = ()


@dataclass(frozen=True)
class Ack:
    """A robot's reply to command `seq`; `ack_seq` is the latest command that it accepted."""

    robot: str
    boot_id: int
    command_id: str
    trace_id: str
    term: int
    seq: int
    ack_seq: int
    outcome: Outcome
    reason: str = ''


@dataclass(frozen=True)
class LoadRequest:
    """
    A request for one action of the payload device; each `action_id` is started only once.

    action_name: the custom action of an ACT. parameters: the order's parameters for the action.
    """

    action_id: str
    action: LoadAction
    order_id: str = ''
    place: str = ''
    action_name: str = ''
    parameters: Parameters = ()


@quick
@dataclass(frozen=True)
class LoadReading:
    """The payload device's state; `reason` is an error or the result of a finished action."""

    action_id: str
    status: LoadStatus
    carrying: bool
    load_mass_kg: float = float('nan')
    load_id: str = ''
    reason: str = ''


@quick
@dataclass(frozen=True)
class Scan:
    """
    A laser scan in the base frame: ranges [m] at `angle_min_rad + i * angle_step_rad`.

    view: field of view as (first angle, width) [rad]; None: all around. frozen: the lidar keeps
    sending the same data. sources: the `Coverage` of each sensor (`edge/ranging/`), which decides
    what is seen free; empty: the beams are those of one lidar at the center.
    """

    ranges_m: 'np.ndarray'  # floats; inf: nothing detected, NaN: unknown
    angle_min_rad: float
    angle_step_rad: float
    range_max_m: float
    taken_s: float
    view: Optional[Tuple[float, float]] = None
    frozen: bool = False
    sources: Tuple[Any, ...] = ()


@dataclass(frozen=True)
class Image:
    """
    A camera image: uint8 pixels (rows, columns[, channels]) and their ROS encoding.

    geometry: the camera's lens and pose; None: as the `camera_*` parameters say.
    """

    pixels: 'np.ndarray'
    encoding: str
    taken_s: float
    geometry: Any = None


@dataclass(frozen=True)
class Sight:
    """
    The camera's assessment of the lane ahead, as of the image taken at `taken_s` [s; ROS time].

    `sure` is the model's probability that the lane is blocked, for that image alone; `blocked` is
    the result over several images. `clear_at` is the robot's pose when an image last showed the
    lane clear for `lane_m` ahead of its center; None if none has. `what`: the object in the lane,
    if the model identifies it. `trouble`: why later images are unusable; '' while they are usable.
    `people`: positions of people in the latest image [m; map frame]. `obstacles`: the nearest
    points above the floor that depth images show [m; map frame]; they stay in view from
    `obstacles_from_m` ahead of the robot's center on. The last `remembered` of them are not in the
    latest image.
    """

    taken_s: float
    blocked: bool
    sure: float
    lane_m: float
    clear_at: Optional[Pose] = None
    frozen: bool = False
    what: str = ''
    trouble: str = ''
    people: Tuple[Tuple[float, float], ...] = ()
    obstacles: Tuple[Tuple[float, float], ...] = ()
    obstacles_from_m: float = 0.0
    remembered: int = 0


BARS = ' blocks the lane from '
"""Part of the sentence of `domain.robot_reasons.Diagnosis.OBSTACLE`."""


@dataclass(frozen=True)
class Sighting:
    """
    An obstacle seen `age_s` ago [s] on the lane to `node`; an empty `what` means it is clear.

    start: the neighboring node at which that lane starts; -1: any. seen_for_s, remaining_s: how
    long it had been there by then, and would stay. passing_s: the time lost by driving around it
    within the lane. position: a point of it [m; map frame]. Each is None if unknown.
    """

    node: int
    what: str
    age_s: float
    start: int = -1
    seen_for_s: Optional[float] = None
    remaining_s: Optional[float] = None
    passing_s: Optional[float] = None
    position: Optional[Tuple[float, float]] = None


@dataclass(frozen=True)
class FloorNews:
    """One robot's recent sightings; with `asks`, a new robot requests those of the others."""

    robot: str
    seq: int
    sightings: Tuple[Sighting, ...]
    asks: bool = False


@dataclass(frozen=True)
class EmergencyStop:
    """
    An emergency stop (`active`), or its release by an operator.

    ends: the ids of the stops to release; None: the release lists none (`stop_set.py`). The
    receiver sets the remaining fields. is_fleet: it arrived on the fleet-wide topic. sent_ns:
    publication time [Unix time of the publisher]; 0 if unknown. is_replayed: it came from a
    publisher's history or from another's state. received_ns: arrival time [Unix time of the
    receiver]; 0 if unknown. may_be_late: it came by one of several paths, as over a robot's link.
    """

    source: str
    seq: int
    active: bool
    reason: str = ''
    ends: Optional[Tuple[str, ...]] = None
    is_fleet: bool = False
    sent_ns: int = 0
    is_replayed: bool = False
    received_ns: int = 0
    may_be_late: bool = False


@quick
@dataclass(frozen=True)
class Safety:
    """The safety limiter's output: the speed limit, the strictest reason, and a detail."""

    speed_limit_mps: float
    reason: Reason = Reason.NONE
    stopped: bool = False
    detail: str = ''


@dataclass(frozen=True)
class LastPlace:
    """The last known node and position [m; map frame] of a robot that is offline."""

    robot: str
    node: int
    x_m: float
    y_m: float


class Ways(NamedTuple):
    """
    Planned routes of robots: `nodes` concatenates them, and `counts` has the length of each.

    A route starts with the node passed last. Its final node appears twice if the robot stays
    there. starts_s: when each robot would have passed its first node at full speed [s from now].
    """

    nodes: Nodes = ()
    counts: bytes = b''
    starts_s: Tuple[float, ...] = ()


@dataclass(frozen=True)
class FleetView:
    """
    The fleet status that the leader publishes.

    in_zones: (robot, place) for each place in a free zone that a robot has reserved or physically
    blocks. paused: robots and areas that are granted no further nodes; '*' for the fleet. drained:
    robots that get no new orders. queue_bound: maximum number of waiting orders; 0: unknown.
    silent: enrolled robots that are offline, with their last positions. alarm: human-readable
    cause of the alarm that sends all robots to refuges; '' if there is none. in_escape_routes:
    robots that are still in an escape route. street_loads: occupancy of each lane from 0 to
    FULL_STREET, sent only occasionally. ways: the planned route of each of `robots`; empty if the
    leader publishes none. alarms: (what was raised, by whom) for each part of `alarm`.
    no_escape_routes: there is an alarm, and the site defines no escape routes. obstructed: nodes
    taken up by robots that cannot drive. vehicle_lanes, vehicle_delays: lanes with tracked manual
    vehicles, and the expected delay on each [s]. lane_dividers: the edge of each FIFO deep lane
    that no route crosses, in either direction.
    """

    term: int
    leader_id: str
    commit_index: int
    site_hash: int
    coordinators: Tuple[str, ...]
    robots: Tuple[str, ...]
    modes: Tuple[Mode, ...]
    blocked: Nodes
    orders_waiting: int
    orders_open: int
    orders_done: int
    emergency_stop: bool = False
    blocked_edges: Tuple[Tuple[int, int], ...] = ()
    in_zones: Tuple[Tuple[str, int], ...] = ()
    paused: Tuple[str, ...] = ()
    drained: Tuple[str, ...] = ()
    queue_bound: int = 0
    silent: Tuple[LastPlace, ...] = ()
    group_id: int = 0
    alarm: str = ''
    in_escape_routes: Tuple[str, ...] = ()
    street_loads: bytes = b''
    ways: Ways = Ways()
    alarms: Tuple[Tuple[str, str], ...] = ()
    no_escape_routes: bool = False
    obstructed: Nodes = ()
    vehicle_lanes: Tuple[Tuple[int, int], ...] = ()
    vehicle_delays: bytes = b''
    lane_dividers: Tuple[Tuple[int, int], ...] = ()

    @property
    def closed_edges(self) -> Tuple[Tuple[int, int], ...]:
        """Return the edges that no route may take: the blocked ones, and the dividers."""
        return *self.blocked_edges, *self.lane_dividers, *((b, a) for a, b in self.lane_dividers)


@dataclass
class Counters:
    """Counts of rejections by reason, which the ROS nodes publish."""

    refused: dict = field(default_factory=dict)

    def refuse(self, reason: str) -> None:
        """Count one rejection."""
        self.refused[reason] = self.refused.get(reason, 0) + 1
