# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders as they are handed in, and what the world is told of them."""

from dataclasses import astuple, dataclass, field, fields, replace
from enum import IntEnum
from hashlib import blake2b
import re
from typing import Any, Iterable, Optional, Tuple

from robot_swarm_orch.domain.action_parameters import Parameters, PLAIN, Work
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.util.codec import pack
from robot_swarm_orch.util.spelling import composed_fields

# Released parts of sentences, for programs that do not read the codes of `order_reasons.py` yet.
BY_PEOPLE, BEHIND, HOLDS = (
    ' was blocked by an operator', ' is unreachable because the route is blocked', ' holds ')
NO_ROBOT, CAN_TAKE, BEHIND_OTHERS = 'no robot can take it: ', ' can take it now', '; behind '
AT_WORK, CHARGING = ('is busy with an order', 'are busy with orders'), ('charges', 'charge')
COMES_AFTER, NOT_YET = 'comes after order ', 'does not begin before '
NO_PLACE = str(OrderReason.NO_PLACE(why=''))
"""How the reason of an order begins whose load could not be set down anywhere now."""

PLACES_MAX, LEGS_MAX, CHOICES_MAX = 1000, 32, 16
"""Places to inspect, legs of a sequence, and alternates or tools that an order may name."""

AFTER_MAX, BATCH_MAX = 16, 500
"""Orders after which one may come, and orders that one message may hold."""

MOMENTS = {'deadline_s': 'deadline', 'created_s': 'created_at', 'not_before_s': 'not_before',
           'appointment_s': 'appointment'}
"""The fields of an order that are ROS times, and their names outside Python."""

_NAMES = ('pick', 'drop', 'alternates', 'places')
_GROUP = re.compile(r'[^\x00-\x1f\x7f/\\%]{1,64}').fullmatch

NORMAL_PRIORITY = 100


class OrderKind(IntEnum):
    """What an order, or one leg of it, asks for; the same numbers as TaskOrder.KIND_*."""

    MOVE = 1
    GO = 2
    INSPECT = 3
    CHARGE = 4
    PARK = 5
    SEQUENCE = 6
    ACT = 7


class OrderState(IntEnum):
    """What has become of an order; the same numbers as TaskStatus.STATE_*."""

    UNKNOWN = 0
    ACCEPTED = 1
    ASSIGNED = 2
    PICKING = 3
    CARRYING = 4
    DROPPING = 5
    DONE = 6
    FAILED = 7
    CANCELLED = 8
    IN_DOUBT = 9
    REFUSED = 10
    WORKING = 11
    SETTING_DOWN = 12
    SPLIT = 13


@dataclass(frozen=True)
class Leg:
    """
    One part of a sequence; fields as those of an order.

    It may be of any kind but SEQUENCE.
    """

    kind: OrderKind
    pick: str = ''
    drop: str = ''
    alternates: Tuple[str, ...] = ()
    places: Tuple[str, ...] = ()
    load_id: str = ''
    work: Work = PLAIN


@dataclass(frozen=True, slots=True)
class OrderSpec:
    """
    What an order asks for; `order_id` is its idempotency key. Deadline: ROS time [s], or 0.

    The log event and the record of an order carry it whole, and derived orders `replace` fields.

    pick, drop: places; of a MOVE also place groups, from which the fleet chooses.
    alternates: drop places to use instead of `drop`, the first that is free. places: what INSPECT
    looks at. legs: of a SEQUENCE, done by one robot in turn. robot: the only one that may do it,
    or ''. load_mass_kg: 0 if unknown. tools: what the robot must have. client: who handed it in.
    created_s: when the client made it up [s, ROS time], or 0; one whose id may be forgotten since
    is refused.

    group: name of the orders, such as a wave, that it is cancelled, amended and followed with.
    after: ids of orders that must be DONE before it begins. not_before_s: when it may begin at the
    earliest, appointment_s: when it is to be at its last place [s, ROS time], or 0. repeat: when
    it is to be done again (`recurrence.py`), or ''. work: how its steps are done.
    """

    order_id: str
    trace_id: str
    kind: OrderKind
    pick: str
    drop: str
    load_id: str = ''
    priority: int = NORMAL_PRIORITY
    deadline_s: float = 0.0
    alternates: Tuple[str, ...] = ()
    places: Tuple[str, ...] = ()
    legs: Tuple[Leg, ...] = ()
    robot: str = ''
    load_mass_kg: float = 0.0
    tools: Tuple[str, ...] = ()
    client: str = ''
    created_s: float = 0.0
    group: str = ''
    after: Tuple[str, ...] = ()
    not_before_s: float = 0.0
    appointment_s: float = 0.0
    repeat: str = ''
    work: Work = PLAIN
    # New fields go here, each a bool, int, float or str from `config.param`: see `ADDED_FIELDS`.

    @property
    def only_asks(self) -> bool:
        """Return whether this is no order, but the question what has become of its id."""
        return self.kind in (OrderKind.MOVE, OrderKind.GO) and not self.drop

    @property
    def added(self) -> Parameters:
        """Return (name, value) of the `ADDED_FIELDS` that differ from their defaults."""
        return tuple([(name, type(one.default)(getattr(self, name)))
                      for name, one in ADDED_FIELDS.items() if getattr(self, name) != one.default])

    @property
    def terms(self) -> tuple:
        """Return what it says of others, of time and of its steps, () if nothing."""
        terms = self.group, self.after, float(self.not_before_s), float(self.appointment_s)
        works = tuple(_plain(part.work) for part in (self, *self.legs))
        if any(works) or ADDED_FIELDS and self.added:
            terms += self.repeat, works, *self.added
        elif self.repeat:
            terms += self.repeat,
        return terms if any(terms) else ()


_LAST_RELEASED = OrderSpec.__match_args__.index('work')
ADDED_FIELDS = {one.name: one for one in fields(OrderSpec)[_LAST_RELEASED + 1:]}
"""The fields behind `work`: HTTP, messages and the log carry them by name."""


@dataclass(frozen=True, slots=True)
class Order(OrderSpec):
    """
    A submitted order; `order_id` is its idempotency key. Deadline: ROS time [s], or 0.

    Its names are normalized. Those of a stored `OrderSpec` stay as they were written.
    """

    def __post_init__(self) -> None:
        """Name places in the Unicode form in which the site does, however they were typed."""
        for name, value in composed_fields(self, *_NAMES, 'group').items():
            object.__setattr__(self, name, value)
        legs = tuple(replace(leg, **composed_fields(leg, *_NAMES)) for leg in self.legs)
        if legs != self.legs:
            object.__setattr__(self, 'legs', legs)


def _plain(work: Work) -> tuple:
    """Return work as plain values; without a confirmation, those that earlier releases digest."""
    if work == PLAIN:
        return ()
    return astuple(work) if work.confirm else astuple(work)[:-1]


def with_terms(order: Order, works: Iterable[Tuple[int, Work]] = (), **terms: Any) -> Order:
    """
    Return an order with what is said beyond a `TaskOrder`.

    works: (number of a leg, or -1 for the order itself, and its work).
    """
    parts = {-1: order.work, **{number: leg.work for number, leg in enumerate(order.legs)}}
    parts.update(works)
    return replace(order, work=parts[-1], legs=tuple(
        replace(leg, work=parts[number]) for number, leg in enumerate(order.legs)), **terms)


def is_group(text: str) -> bool:
    """Return whether orders may have a group of this name: it has to fit an address of HTTP."""
    return _GROUP(text) is not None and text not in ('.', '..')


def content_digest(order: OrderSpec) -> int:
    """
    Return 63 bits over what an order asks for: all but its id, its trace, who made it and when.

    Two orders with one id and different digests are a client's mistake, not a repetition.
    """
    legs = tuple((leg.kind, leg.pick, leg.drop, leg.alternates, leg.places, leg.load_id)
                 for leg in order.legs)
    asked = (int(order.kind), order.pick, order.drop, order.load_id, order.priority,
             float(order.deadline_s), order.alternates, order.places, legs, order.robot,
             float(order.load_mass_kg), order.tools, *order.terms)
    return int.from_bytes(blake2b(pack(asked), digest_size=8).digest(), 'big') >> 1


@dataclass(frozen=True)
class OrderFacts:
    """
    What an order asks for, and when it was taken and done [s, ROS time], 0 for not known or not.

    Of a sequence: the part under way, or the last one. drop: where the load, or the robot, goes or
    went. A place group is named until its place is chosen. changed_s: in an event, when it took
    place.
    """

    kind: OrderKind
    load_id: str = ''
    pick: str = ''
    drop: str = ''
    client: str = ''
    group: str = ''
    accepted_s: float = 0.0
    ended_s: float = 0.0
    changed_s: float = field(default=0.0, compare=False)


@dataclass(frozen=True)
class OrderSearch:
    """
    A question: a page of orders with their facts, behind the order `after`; '', () and 0 for any.

    load_id, place: that the order names. since_s: only those that had not ended then, until_s:
    only those that were accepted by then [s, ROS time]. newest_first: by when they were accepted,
    else by id.
    """

    states: Tuple[OrderState, ...] = ()
    robot: str = ''
    client: str = ''
    load_id: str = ''
    place: str = ''
    group: str = ''
    since_s: float = 0.0
    until_s: float = 0.0
    newest_first: bool = False
    after: str = ''
    limit: int = 100


@dataclass(frozen=True)
class OrderStatus:
    """
    What has become of an order; `seq` is the index of the log entry that brought it about.

    content: the order's `content_digest`, 0 if unknown. leg: number of the one under way, from 0,
    of `legs`. missed_deadline: it passed before the order ended. facts: None where they are not
    told. estimate: only in the answer to a query, and only if the leader has one.
    """

    order_id: str
    trace_id: str
    term: int
    seq: int
    state: OrderState
    robot: str = ''
    reason: str = ''
    priority: int = NORMAL_PRIORITY
    deadline_s: float = 0.0
    content: int = 0
    leg: int = 0
    legs: int = 1
    missed_deadline: bool = False
    facts: Optional[OrderFacts] = None
    estimate: Optional[OrderEstimate] = field(default=None, compare=False)


@dataclass(frozen=True)
class OrderEvent:
    """One line of an order's history: log index, ROS time [s], new state, robot, why, and who."""

    index: int
    time_s: float
    state: OrderState
    robot: str = ''
    reason: str = ''
    who: str = ''


@dataclass(frozen=True)
class LogLine:
    """
    One fact of the replicated log, for people and tools.

    index: of the log entry. position: of the fact in it. time_s: ROS time of the leader that
    proposed it, 0 if unknown. kind: name of the event. text: the event in words. order_id, robot:
    what it is about, or ''. who: who acted, '' for the fleet itself. json: the event's fields.
    """

    index: int
    position: int
    time_s: float
    term: int
    kind: str
    text: str
    order_id: str = ''
    robot: str = ''
    who: str = ''
    json: str = ''
