# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The events stored in the Raft log, one `Batch` per entry.

An event says what the leader wants to be true. Whether it becomes true is for `fleet_state.py` to
say when the entry is applied: each replica checks each event against the state by then, and
ignores what no longer fits. So a leader may decide on what it sees now without any lock.

Robots are named by their id, except in the rows of `AuthorityChanged`, which come many times a
second: there they go by their number in the order of first enrolment.
"""

from dataclasses import dataclass
from typing import Any, Optional, Tuple

from robot_swarm_orch.coordinator.state.flat_orders import FlatOrder, stored_flat
from robot_swarm_orch.coordinator.state.stored_reasons import stored_with_reason
from robot_swarm_orch.domain.ack_reasons import AckReason
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.site.versions import Drawing
from robot_swarm_orch.util.codec import stored

Row = Tuple[int, int, Tuple[int, ...], Tuple[int, ...]]
"""(robot number, seq of its report, nodes kept, nodes granted in driving order)."""

EARLIER_RULES, RULES = 1, 2
"""By which rules an event derives orders: `earlier_rules.py`, or `derived_orders.py`."""


@stored(16)
class Batch:
    """
    One log entry: `events` in the order in which they are applied.

    time_ms: the log's own time, which never runs back: milliseconds that the fleet was led. It is
    the only time that the fleet state knows, so all replicas agree on it. ros_time_ms: ROS time of
    the leader that proposed it, for people alone; 0 if unknown.
    """

    time_ms: int
    events: tuple
    ros_time_ms: int = 0


@stored(17)
class SiteLaid:
    """The roadmap of this log, fixed by its first event; another one needs another cluster id."""

    site_hash: int
    node_count: int


@stored(18)
class Enrolled:
    """
    A person's act: the robot stands at `node`, which nobody else may hold.

    stays: it is a newcomer, which stands until its first command (`pauses.py`).
    """

    robot: str
    node: int
    operator_id: str = ''
    stays: bool = False


@stored(19)
class Cleared:
    """A person's act: the robot is off or gone; its body still occupies the nodes `occupied`."""

    robot: str
    occupied: Tuple[int, ...] = ()
    operator_id: str = ''


@stored(118)
class Retired:
    """An operator has deleted a cleared robot."""

    robot: str
    operator_id: str = ''


@stored(20, grown=(1,))
class BootRegistered:
    """
    A robot's program (re)started: the next incarnation is this boot's.

    site_hash: the version of the site that it drives by, 0: the only one that there ever was.
    """

    robot: str
    boot_id: int
    site_hash: int = 0


@stored(21, grown=(2,))
class AuthorityChanged:
    """
    Movement authority: what robots gave back and what they are given.

    heirs: (robot number, node that it is to have next). declining: robots whose row is of a report
    that wants to be nobody's heir.
    """

    rows: Tuple[Row, ...]
    heirs: Tuple[Tuple[int, int], ...] = ()
    declining: Tuple[int, ...] = ()


@stored(22)
class RobotLost:
    """A robot has been silent for too long. Its nodes stay held."""

    robot: str


@stored(23)
class RobotFound:
    """A lost robot was heard again."""

    robot: str


@stored_flat(24, 'order_id trace_id kind pick drop load_id priority deadline_s alternates places '
             'legs only_robot load_mass_kg tools client content group after not_before_s '
             'appointment_s repeat work place_groups', grown=(5, 1, 1))
@dataclass(frozen=True, slots=True)
class OrderPlaced(FlatOrder):
    """
    An order was submitted; once committed it is accepted.

    content: its `content_digest` as submitted. place_groups: those of its picks and drops that
    name a place group. gap_s: of a repetition, the ROS times between which its series last
    skipped occurrences, if it ever did.
    """

    spec: OrderSpec
    content: int = 0
    place_groups: Tuple[str, ...] = ()
    gap_s: Tuple[float, ...] = ()


@stored_with_reason(25, 'why')
class TaskAssigned:
    """
    A waiting order was given to an idle robot; `why` tells people why to that one.

    drop: where its first leg ends, if not as ordered.
    """

    order_id: str
    robot: str
    why: str = ''
    drop: str = ''


@stored(26)
class CommandSent:
    """
    One step was commanded; the robot is told after commit.

    `order_id` is empty for PARK and CANCEL. The state gives the command the robot's next sequence
    number, and a CANCEL the open command as its target.
    """

    robot: str
    command_id: str
    kind: int
    node: int
    place: str
    order_id: str = ''


@stored(27)
class CommandAcked:
    """A robot's last word on its command `seq`: DONE, FAILED, REJECTED or IN_DOUBT."""

    robot: str
    seq: int
    outcome: int
    reason: AckReason = AckReason()

    def __post_init__(self) -> None:
        """Decode the reason, as it comes from the robot or from the log."""
        object.__setattr__(self, 'reason', AckReason(self.reason))


@stored(28)
class Settled:
    """A person's act: whether the pick or drop in doubt of a robot took place."""

    robot: str
    happened: bool
    operator_id: str = ''


@stored(34)
class WayBlocked:
    """A person's act: nobody may enter `nodes` any more, or set out on `edges` (from, to)."""

    nodes: Tuple[int, ...]
    edges: Tuple[Tuple[int, int], ...] = ()
    operator_id: str = ''


@stored(35)
class WayUnblocked:
    """A person's act: robots may use `nodes` and `edges` (from, to) again."""

    nodes: Tuple[int, ...]
    edges: Tuple[Tuple[int, int], ...] = ()
    operator_id: str = ''


@stored(29)
class OrdersForgotten:
    """
    Orders that ended before this log time no longer answer for their ids.

    Nor do those beyond the `keep` newest; 0: any number of them do.
    """

    before_ms: int
    keep: int = 0


@stored(30)
class StateDigest:
    """The leader's digest of its state after the entry `index`, for the others to compare."""

    index: int
    digest: bytes


@stored(41)
class OrderCancelled:
    """Somebody's act: an order is to end; a load that was picked is put back."""

    order_id: str
    operator_id: str = ''


@stored(42)
class OrderAmended:
    """Somebody's act on an order; priority -1 and deadlines below 0 leave it as it is."""

    order_id: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''


@stored(121)
class LanesDivided:
    """For some first-in-first-out deep lanes, how many places are reached from the exit now."""

    exit_sides: Tuple[Tuple[str, int], ...]


@stored(150)
class PickPlaceFreed:
    """The load of a leg has left its deep lane, so its pick place is no longer kept for it."""

    order_id: str
    leg: int


@stored_with_reason(119, 'unusable')
class DestinationChanged:
    """
    An OrderAmended that also gives the order's last transport another place or group to drop at.

    The leader adds what it knows of the site. kept_place: the present drop place, if the new group
    has it. unusable: why the order's robot cannot deliver there.
    """

    order_id: str
    drop: str
    priority: int = -1
    deadline_s: float = -1.0
    operator_id: str = ''
    is_group: bool = False
    kept_place: Optional[str] = None
    unusable: Optional[str] = None


@stored(160)
class PickMoved:
    """
    Digging has taken a load from the pick that a leg of a waiting order names.

    The leg means that load from now on. place: where it stands now; None while it is carried.
    """

    order_id: str
    leg: int
    load_id: str
    place: Optional[str] = None


@stored(43)
class SlotsLaid:
    """The places of the site that take one pallet each."""

    places: Tuple[str, ...]


@stored(44)
class SlotSet:
    """A person's act: a slot holds a load, or none."""

    place: str
    is_occupied: bool
    load_id: str = ''
    operator_id: str = ''


@stored_with_reason(45)
class OrderRedirected:
    """An order under way has its drop, set-down or work at another place; '': none chosen."""

    order_id: str
    place: str
    reason: str = ''


@stored_with_reason(46)
class OrderHeld:
    """The drop place of an order can't be used at present; it can again if `reason` is empty."""

    order_id: str
    reason: str


@stored_with_reason(47)
class OrderGivenUp:
    """An order can't be carried out: it fails, once its load is put back."""

    order_id: str
    reason: str


@stored_with_reason(48)
class LoadHandedOver:
    """A robot is to set its order's load down at `place`, for another robot to fetch."""

    order_id: str
    place: str
    reason: str = ''


@stored(49)
class TaskPreempted:
    """An order is taken from its robot before anything was touched, for the order `by`."""

    order_id: str
    robot: str
    by: str


@stored(50)
class PauseSet:
    """A person's act: a robot, an area, or (with neither) the fleet is paused, or goes on."""

    robot: str = ''
    area: str = ''
    is_paused: bool = True
    operator_id: str = ''


@stored(51)
class DrainSet:
    """A person's act: a robot gets no new orders, or gets them again."""

    robot: str
    is_drained: bool = True
    operator_id: str = ''


@stored(52, grown=(1,), absent=(EARLIER_RULES,))
class LoadStranded:
    """An operator command: the load of this robot's order is at `place` now."""

    robot: str
    place: str
    operator_id: str = ''
    rules: int = RULES


@stored(53, grown=(1,), absent=(EARLIER_RULES,))
class OrderSplit:
    """A waiting INSPECT order is carried out in parts, each with these places."""

    order_id: str
    parts: Tuple[Tuple[str, ...], ...]
    rules: int = RULES


@stored(95)
class DependenciesRepaired:
    """Orders that wait for a rescue made by earlier rules follow its outcome from now on."""


@stored(54)
class DeadlinesMissed:
    """The deadlines of these orders have passed."""

    order_ids: Tuple[str, ...]


@stored(55)
class Noted:
    """For the record only: what somebody tried to change, and what came of it."""

    what: str
    result: str
    operator_id: str = ''


@stored(56)
class PlacesRenamed:
    """Places and areas are called otherwise from now on: pairs of the old name and the new."""

    places: Tuple[Tuple[str, str], ...]
    areas: Tuple[Tuple[str, str], ...] = ()


@stored(57)
class ManualSet:
    """A person's act: somebody drives a robot by hand from now on, or gives it back."""

    robot: str
    is_manual: bool = True
    operator_id: str = ''


@stored(58)
class OrderRepeated:
    """The next one of a repeated order has been placed, so this one may begin."""

    order_id: str


@stored(173)
class RepetitionWithdrawn:
    """A clock that was ahead has dated this repetition; an earlier one was just placed instead."""

    order_id: str


@stored(97)
class SchedulePaused:
    """An operator has paused or resumed the series of repeating orders with this id."""

    order_id: str
    is_paused: bool = True
    operator_id: str = ''


@stored(59)
class RobotsDrove:
    """
    For the record only: what robots did since the last such event, as their leader heard it.

    robots: (name, distance [m], how often it stopped for each of `figures.STOPS`) each.
    """

    robots: Tuple[Tuple[Any, ...], ...]


@stored(61)
class SiteProposed:
    """
    A person's act: the fleet is to go over to another version of its site (`site_versions.py`).

    now: the version in force. coming: the one to come, hash: of its roadmap. gone: nodes that it
    has not. closing: ways (from, to) that it has not, but for those that lead out of such nodes.
    places: those that go, or come to lie elsewhere. note: why, for people. asked_s: when it was
    asked for [ROS s], for people alone.
    """

    now: Drawing
    coming: Drawing
    hash: int
    gone: Tuple[int, ...] = ()
    closing: Tuple[Tuple[int, int], ...] = ()
    places: Tuple[str, ...] = ()
    operator_id: str = ''
    note: str = ''
    asked_s: float = 0.0


@stored(62)
class SiteTold:
    """No order needs what goes any more: robots are told of the version that comes."""


@stored(63)
class SiteTaken:
    """These robots keep to the version that comes: (robot, boot id)."""

    robots: Tuple[Tuple[str, int], ...]


@stored(64)
class SiteOpened:
    """All robots keep to the version that comes: it is in force."""


@stored(80, grown=(1,))
class AlarmRaised:
    """
    There is an alarm: every robot goes to a refuge and stands there until a person ends it.

    source: who or what raised it, told apart by this. text: where, or what, in words. why: more
    words. raised_s: when [ROS s], for people alone. area: the only part of the site that it
    covers, or ''; what that means for robots and lanes follows in an AlarmCovered.
    """

    source: str
    text: str
    why: str = ''
    operator_id: str = ''
    raised_s: float = 0.0
    area: str = ''


@stored(81, grown=(1,))
class AlarmEnded:
    """An operator has ended all alarms, or those of `area`; excused: offline fire panels."""

    why: str = ''
    operator_id: str = ''
    excused: Tuple[str, ...] = ()
    area: str = ''


@stored(96)
class AlarmCovered:
    """All robots that alarms in areas hold from now on, and all lanes into those areas."""

    robots: Tuple[str, ...]
    lanes: Tuple[Tuple[int, int], ...]


@stored(82)
class PanelsHeard:
    """These fire panels, silent when an alarm was ended, speak again."""

    panels: Tuple[str, ...]


@stored_with_reason(83)
class OrderReleased:
    """An order is taken from its robot before anything was touched, and waits again."""

    order_id: str
    robot: str
    reason: str = ''


@stored_with_reason(84)
class RobotDiverted:
    """
    A robot gives up its drive in order to park at `place`, which is kept for it.

    A loaded robot keeps its order, which is suspended until this event comes with no place.
    """

    robot: str
    place: str
    reason: str = ''


@stored(85)
class EnergyMeasured:
    """
    What the leader has measured, as a hint for the next one.

    robots: (name, charge used per second of driving, and of rest, pace, whether the first is
    measured) of those whose estimate has changed. failed_chargers: all that give no current.
    """

    robots: Tuple[Tuple[str, float, float, float, bool], ...]
    failed_chargers: Tuple[str, ...] = ()


@stored(91)
class WaitConfirmed:
    """A person has confirmed the wait with this number."""

    order_id: str
    wait: int
    operator_id: str = ''


@stored(92)
class WaitTimedOut:
    """Nobody has confirmed the wait with this number in time."""

    order_id: str
    wait: int


@stored_with_reason(93)
class PlaceChosen:
    """
    A place of a place group is reserved for a `step` of an order's leg.

    step: 'pick' or 'drop' of a MOVE, 'visit' of a GO, PARK or ACT. reason: why the place chosen
    before is given up, or ''.
    """

    order_id: str
    leg: int
    step: str
    place: str
    reason: str = ''


@stored(100)
class LedgerOpened:
    """All coordinators know the load ledger, so its rules apply from here on (`ledger.py`)."""


@stored(171)
class ReasonCodesEnabled:
    """All coordinators run 0.4.0 or later, so reasons are stored as codes from here on."""


@stored(172)
class SequenceBindingEnabled:
    """All coordinators run 0.5.0 or later, so a sequence keeps its robot from here on."""


@stored(101)
class DifferenceResolved:
    """A person has checked a stock difference; place: where its missing load is, if anywhere."""

    difference: str
    place: Optional[str] = None
    operator_id: str = ''


@stored(94)
class ButtonPressed:
    """For the record only: somebody has submitted the order of a call button by its name."""

    button: str
    order_id: str
    operator_id: str = ''


@stored(140)
class FleetRestored:
    """
    The first event behind a restore: what was logged after the entry `backup_index` is lost.

    lost_from_s: the time of that entry, lost_until_s: of this one [ROS s], 0 if unknown.
    """

    backup_index: int
    lost_from_s: float
    lost_until_s: float


@stored(141)
class LostWorkReported:
    """A robot's journal has this last command, and its outcome, for an order of a lost period."""

    robot: str
    order_id: str
    kind: int
    outcome: int


@stored(142)
class LostWorkChecked:
    """An operator has checked the work that a robot has reported of a lost period."""

    robot: str
    operator_id: str = ''
