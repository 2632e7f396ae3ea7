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
from typing import NamedTuple, Optional, Tuple, TYPE_CHECKING

from robot_swarm_orch.domain.action_parameters import Parameters
from robot_swarm_orch.domain.operator_commands import (  # noqa: F401: values like the others
    Alarm, AlarmEnd, Amendment, AuditNote, Blockage, Cancellation, Clearance, Drain, Enrolment,
    GroupAct, GroupAmendment, GroupCancellation, GroupVerb, Nodes, Pause, Settlement, SiteChange,
    SlotWord, Stranding, Takeover, Together, Unloading)
from robot_swarm_orch.domain.orders import (  # noqa: F401: and so are orders
    content_digest, Leg, LogLine, NO_PLACE, Order, OrderEvent, OrderKind, OrderState, OrderStatus)
from robot_swarm_orch.util.fast_dataclass import quick

if TYPE_CHECKING:
    import numpy as np

__all__ = [
    'Ack', 'Alarm', 'ALARM', 'AlarmEnd', 'Amendment', 'AuditNote', 'BARS', 'Blockage',
    'Cancellation', 'Clearance', 'Command', 'CommandKind', 'content_digest', 'COUNTER_BITS',
    'COUNTER_MASK', 'Counters', 'DeviceRequest', 'DeviceState', 'Drain', 'EmergencyStop',
    'Enrolment', 'first_seq', 'FleetView', 'FloorNews', 'FULL_STREET', 'Grant', 'GrantStatus',
    'GroupAct', 'GroupAmendment', 'GroupCancellation', 'GroupVerb', 'Image', 'incarnation_of',
    'LastPlace', 'Lease', 'Leg', 'LoadAction', 'LoadReading', 'LoadRequest', 'LoadStatus',
    'LogLine', 'Mode', 'Motion', 'NO_PAYLOAD', 'NO_PLACE', 'Nodes', 'Odometry', 'OPEN', 'Order',
    'OrderEvent', 'OrderKind', 'OrderState', 'OrderStatus', 'Outcome', 'Parameters', 'Pause',
    'Peer', 'Pose', 'quick', 'QUIET', 'Reason', 'Report', 'Safety', 'Scan', 'Settlement', 'SHUT',
    'Sight', 'Sighting', 'SiteChange', 'SlotWord', 'STANDSTILL', 'Stranding', 'Takeover',
    'Together', 'Unloading', 'Vow', 'WAY_NODES_MAX', 'WAY_START_MAX_S', 'Ways']

COUNTER_BITS = 32
COUNTER_MASK = (1 << COUNTER_BITS) - 1
FULL_STREET = 255
"""The load of a street on which there always is a robot."""

WAY_NODES_MAX, WAY_START_MAX_S = 20, 60.0
"""Of the way of one robot so many nodes are told, and no start further from now than this [s]."""


def first_seq(incarnation: int) -> int:
    """Return the seq below every report of an incarnation; its reports count from one above."""
    return incarnation << COUNTER_BITS


def incarnation_of(seq: int) -> int:
    """Return the incarnation that a report's seq belongs to; 0 means none was given yet."""
    return seq >> COUNTER_BITS


class Mode(IntEnum):
    """What a robot is up to; only AUTOMATIC reports may free or want nodes."""

    UNKNOWN = 0
    JOINING = 1
    AUTOMATIC = 2
    MANUAL = 3
    LOST = 4


class Reason(IntEnum):
    """Why a robot's speed is limited; the same numbers as SafetyState.REASON_*."""

    NONE = 0
    AUTHORITY = 1
    LEASE = 2
    SCAN = 3
    PEER = 4
    DETECTION = 5
    STALE_ODOM = 6
    STALE_SCAN = 7
    POSE = 8
    EMERGENCY = 9
    INACTIVE = 10
    JOINING = 11
    FENCED = 12
    PAYLOAD = 13
    IN_DOUBT = 14
    STALE_CAMERA = 15
    RIVAL = 16
    FIRST_ORDER = 17


class CommandKind(IntEnum):
    """What a command asks for; the same numbers as TaskCommand.KIND_*."""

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
    """A robot's answer to a command; the same numbers as CommandAck.OUTCOME_*."""

    ACCEPTED = 1
    RETRY = 2
    REJECTED = 3
    DONE = 4
    FAILED = 5
    IN_DOUBT = 6


NO_PAYLOAD = 'no_payload'
"""The reason (CommandAck.reason) of a robot whose payload node does not speak."""


class LoadAction(IntEnum):
    """What a payload device can do; the same numbers as LoadCommand.ACTION_*."""

    PICK = 1
    DROP = 2
    DOCK = 3
    CHARGE = 4
    CANCEL = 5
    INSPECT = 6
    ACT = 7
    REPEATABLE_ACT = 8


class LoadStatus(IntEnum):
    """How far a payload device is; the same numbers as LoadState.STATUS_*."""

    IDLE = 0
    RUNNING = 1
    DONE = 2
    FAILED = 3
    CANCELLED = 4


class GrantStatus(IntEnum):
    """What a movement authority says; the same numbers as MovementAuthority.STATUS_*."""

    VALID = 0
    FENCED = 1
    REFUSED = 2
    UNENROLLED = 3
    MANUAL = 4


@quick
@dataclass(frozen=True)
class Pose:
    """A place and heading [m, rad; map frame]."""

    x_m: float
    y_m: float
    yaw_rad: float


@quick
@dataclass(frozen=True)
class Motion:
    """A velocity of a differential drive: along the heading and about the vertical axis."""

    speed_mps: float
    yaw_rate_radps: float


STANDSTILL = Motion(0.0, 0.0)


@quick
@dataclass(frozen=True)
class Odometry:
    """A map pose and the velocity measured with it, and when it was taken [s]."""

    pose: Pose
    motion: Motion
    taken_s: float
    pose_error_m: float = 0.0


@quick
@dataclass(frozen=True)
class Report:
    """What a robot tells the coordinators; the fields of RobotReport that logic rests on."""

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


class Vow(NamedTuple):
    """
    A robot's word to the heir of one of its nodes, whom the log's `entry` named.

    It is `along_m` on the street from `node` to `to`, and uses the node for nothing but to drive
    on there. Infinitely far: it has left the node.
    """

    node: int
    entry: int
    to: int
    along_m: float


@quick
@dataclass(frozen=True)
class Peer:
    """
    What a robot tells its neighbours, and when it was heard [s].

    sent_s: when it was sent, by a clock of the sender [s]. roster: in a free zone, the commit
    index of the newest FleetView that the robot reckons with; 0 elsewhere.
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


@quick
@dataclass(frozen=True)
class Grant:
    """
    A movement authority: what a robot owns in the log as of its report `ack_seq`.

    stays: a person has just enrolled it; without a command it is to stand where it is.
    successions: (node, the entry that named its heir) of those of `nodes` that have an heir, and
    of other nodes, whose heir is this robot. queue_moves: it had better wait than go round.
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


@quick
@dataclass(frozen=True)
class Lease:
    """
    The leader's word to one robot, or (with all pairs in `heard`) to the fleet.

    report_period_s: robots with nothing new report after this long; 0: after what they think.
    open_nodes: those in doorways that robots may enter now; never by an older lease.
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
    What the leader wants of a device on the way, repeated all the while.

    opening: OPEN or a level, or SHUT when nobody needs it. seq: grows from request to request,
    also when another leader asks: it begins with the term.
    """

    device: str
    opening: str
    seq: int
    leader_id: str


@dataclass(frozen=True)
class DeviceState:
    """
    What a device on the way says of itself.

    seq: of the newest request that it had heard by then: how old its word is, is counted from when
    that was sent. opening: OPEN, or the level, only while all of the doorway is free. moving:
    between two of these. fault: what is wrong, in words for people; '' while nothing is.
    """

    device: str
    seq: int
    opening: str
    moving: bool = False
    fault: str = ''


@dataclass(frozen=True)
class Command:
    """
    One step for one robot; `seq` is the robot's own command sequence, from 1.

    action_name: of an ACT. parameters: what the order says about the step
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
    """A robot's answer to the command with its `seq`; `ack_seq` is the newest accepted one."""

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
    Asks the payload device for one action; the same `action_id` is started once.

    action_name: what an ACT is to do. parameters: what the order says about the action.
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
    """What the payload device says; reason: what is wrong, or what a finished action has found."""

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

    view: (first angle, width) of what the laser looks at [rad]; None: all around. frozen: the
    laser says the same for ever.
    """

    ranges_m: 'np.ndarray'  # of float, inf where nothing was seen, NaN where nothing is known
    angle_min_rad: float
    angle_step_rad: float
    range_max_m: float
    taken_s: float
    view: Optional[Tuple[float, float]] = None
    frozen: bool = False


@dataclass(frozen=True)
class Image:
    """A camera's image: pixels (rows, columns[, channels]) uint8, and its ROS encoding."""

    pixels: 'np.ndarray'
    encoding: str
    taken_s: float


@dataclass(frozen=True)
class Sight:
    """
    What a camera says of the lane ahead, after its image of `taken_s` [s; ROS time].

    `sure` is the model's probability that the lane is blocked, for that image alone; `blocked` is
    the verdict after several. `clear_at` is the robot's pose when an image last showed the lane
    clear, for `lane_m` ahead of its centre; None: never yet. `what`: the thing in the lane, if the
    model tells. `trouble`: why the images since then show nothing, '' while they do. `people`:
    where the last image shows some [m; map frame].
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


BARS = ' blocks the lane from '
"""So a coordinator tells people where something lies; `swarm doctor` finds it by these words."""


@dataclass(frozen=True)
class Sighting:
    """
    What a robot saw on the way to a node, so long ago [s]; what '': the way there is clear.

    start: the neighbouring node from which that way leads; -1: from anywhere.
    """

    node: int
    what: str
    age_s: float
    start: int = -1


@dataclass(frozen=True)
class FloorNews:
    """All that one robot has seen of late; `asks`: it has just come, and wants to hear others."""

    robot: str
    seq: int
    sightings: Tuple[Sighting, ...]
    asks: bool = False


@dataclass(frozen=True)
class EmergencyStop:
    """
    An emergency stop (`active`), or an operator's release.

    ends: the ids of the stops that a release ends; None: it names none (`stops/stop_set.py`).
    The receiver adds the rest. is_fleet: it came on the topic of all robots. sent_ns: when it was
    published [Unix time of the publisher], 0 if unknown. is_replayed: it came from a publisher's
    history or through a relay.
    """

    source: str
    seq: int
    active: bool
    reason: str = ''
    ends: Optional[Tuple[str, ...]] = None
    is_fleet: bool = False
    sent_ns: int = 0
    is_replayed: bool = False


@quick
@dataclass(frozen=True)
class Safety:
    """The safety limiter's word: the speed that it allows, the strictest reason, and a detail."""

    speed_limit_mps: float
    reason: Reason = Reason.NONE
    stopped: bool = False
    detail: str = ''


@dataclass(frozen=True)
class LastPlace:
    """Where a robot was last that the leader does not hear: node, and point [m; map frame]."""

    robot: str
    node: int
    x_m: float
    y_m: float


class Ways(NamedTuple):
    """
    Where some robots go next: the `nodes` of all, one robot after another, `counts` of each.

    A way begins with the node passed last; one whose robot stays at its end names that twice.
    starts_s: when each robot would have passed its first node, had it come at full speed [s from
    now].
    """

    nodes: Nodes = ()
    counts: bytes = b''
    starts_s: Tuple[float, ...] = ()


@dataclass(frozen=True)
class FleetView:
    """
    The fleet at a glance, as the leader publishes it.

    in_zones: (robot, spot) of each spot of a free zone that a robot holds, or its body blocks.
    paused: robots and areas whose robots get no further nodes; '*' for the fleet. drained: robots
    that get no new orders. queue_bound: waiting orders that are accepted at most; 0: unknown.
    silent: enrolled robots that the leader does not hear, and where they were last. alarm: why all
    robots go to refuges, in words, '' if there is none; in_escape_routes: who is not out yet.
    street_loads: now and then, how full each street has been, from 0 to FULL_STREET.
    ways: where each of `robots` goes next; none, if the leader does not tell that.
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


@dataclass
class Counters:
    """Counts of what was refused, by reason; shells publish them."""

    refused: dict = field(default_factory=dict)

    def refuse(self, reason: str) -> None:
        """Count one refusal."""
        self.refused[reason] = self.refused.get(reason, 0) + 1
