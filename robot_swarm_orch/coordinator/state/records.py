# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The records of the fleet state (orders, robots, open commands) and the effects of a batch."""

from dataclasses import dataclass, field
from typing import Callable, Dict, List, Optional, Tuple, Union

from robot_swarm_orch.coordinator.state.flat_orders import FlatOrder, stored_flat
from robot_swarm_orch.coordinator.state.legs import leg_under_way, legs_of
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.coordinator.state.stored_reasons import stored_form, stored_values, typed
from robot_swarm_orch.domain.action_parameters import Parameters
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.load_reports import EXPECTED_LOAD
from robot_swarm_orch.domain.loads import LoadPlace
from robot_swarm_orch.domain.order_reasons import Clause, OrderReason
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.types import CommandKind, Leg, OrderKind
from robot_swarm_orch.util.codec import convert_values, register, stored


_WORKS = (CommandKind.INSPECT, CommandKind.ACT, CommandKind.REPEATABLE_ACT)


@stored(31)
class OpenCommand:
    """
    A command that was sent and has no last word yet; `seq` is the robot's own sequence.

    target_seq: the command that a CANCEL ends.
    """

    command_id: str
    seq: int
    kind: int
    node: int
    place: str
    order_id: str
    step: int
    target_seq: int = 0


@register(32, grown=(1,))
@dataclass(slots=True)
class RobotRecord:
    """
    What the log knows of a robot, its nodes and boot aside.

    order_id: the order that it carries out, or ''. parking: the parking place kept for it, or ''.
    idle_ms: log time since which it has no order. is_retired: deleted for users; the record stays,
    so that a robot with the same ID never reuses a command number or an incarnation.
    """

    lost: bool = False
    command_seq: int = 0
    open: Optional[OpenCommand] = None
    order_id: str = ''
    parking: str = ''
    idle_ms: int = 0
    is_retired: bool = False


@stored_flat(33, 'order_id trace_id kind pick drop load_id priority deadline_s placed_ms state '
             'robot attempts step index changed_ms reason chosen alternates places legs '
             'only_robot load_mass_kg tools client content leg source target refuge follow '
             'why is_cancelled is_late held_ms misses parent parts parts_done parts_ended '
             'group after not_before_s appointment_s repeat work place_groups origin '
             'found_load waits wait_ms confirmed is_rescue',
             grown=(5, 1, 6, 1))
@dataclass(slots=True)
class OrderRecord(FlatOrder):
    """
    An accepted order. `index` is the log entry that last changed it, `changed_ms` its log time.

    spec: what it asks for, with its amendments; `repeat` is '' once its next one is placed.
    content: the `content_digest` of what was submitted.

    attempts: robots that failed on this leg before its pick. step: number of this leg's next
    command. chosen: why it went to `robot`, for people. leg: number of the leg under way, from 0.
    source, target: where the load of this leg stands, and where it goes, if not as ordered.
    refuge: where it is set down in a compensation, '' until that is chosen; follow: the saga.Event
    that comes after that; why: why it is cancelled or set down. is_cancelled: its owner wants it
    to end. is_late: its deadline passed. held_ms: log time since which its drop place can't be
    used, 0 if it can. misses: failures in a row after the pick. parent: the order of which it is a
    part. parts, parts_done, parts_ended: how many parts it has, and how many are DONE, and ended.

    place_groups: those of its picks and drops that name a place group. origin: the pick place that
    was chosen from one (the drop place is `target`); found_load: the name of the load there.
    waits: how often it has begun to wait for a person. wait_ms: log time since which it does, 0 if
    it does not. confirmed: number of the last wait that was confirmed.

    is_rescue: it continues a stranded order, so orders placed before it may depend on it.
    is_paused: it is the next order of a paused schedule.

    Only with an open ledger: wrong_load: the load on its robot, if that is not the one it names.
    waited_ms: how long it waited for the present confirmation before a detour. drop_failure: the
    robot's reason for the last of its `misses`. left_places: the drop places that it gave up after
    failures, each with the log time since which it could not be used. meant_load: the load that
    was in its pick slot when it was placed without a load id, once another order has taken that.
    turn: of an order that follows a load (`load_following.py`), its number among all orders.
    has_freed_pick: its pick place is not kept for the load that it carries (`PickPlaceFreed`).
    bound_robot: the robot that has begun a sequence, and must finish it (`sequence_binding.py`).
    gap_s: see `events.OrderPlaced`.
    """

    spec: OrderSpec
    placed_ms: int = 0
    state: int = State.WAITING
    robot: str = ''
    attempts: int = 0
    step: int = 0
    index: int = 0
    changed_ms: int = 0
    reason: str = ''
    chosen: str = ''
    content: int = 0
    leg: int = 0
    source: str = ''
    target: str = ''
    refuge: str = ''
    follow: int = 0
    why: str = ''
    is_cancelled: bool = False
    is_late: bool = False
    held_ms: int = 0
    misses: int = 0
    parent: str = ''
    parts: int = 0
    parts_done: int = 0
    parts_ended: int = 0
    place_groups: Tuple[str, ...] = ()
    origin: str = ''
    found_load: str = ''
    waits: int = 0
    wait_ms: int = 0
    confirmed: int = 0
    is_rescue: bool = False
    is_paused: bool = False
    wrong_load: Optional[str] = None
    waited_ms: int = 0
    drop_failure: Optional[str] = None
    left_places: Tuple[Tuple[str, int], ...] = ()
    meant_load: Optional[str] = None
    turn: int = 0
    has_freed_pick: bool = False
    bound_robot: str = ''
    gap_s: Tuple[float, ...] = ()

    def __post_init__(self) -> None:
        """Give stored sentences of earlier releases their codes."""
        self.convert_reasons(typed)

    @property
    def has_reasons(self) -> bool:
        """Return whether any of its fields holds a reason; most waiting orders have none."""
        return bool(self.reason or self.why or self.chosen or self.drop_failure)

    def convert_reasons(self, convert: Callable[[str], str]) -> None:
        """Replace each reason that it holds."""
        if self.has_reasons:
            self.reason, self.why, self.chosen = map(convert, (self.reason, self.why, self.chosen))
            self.drop_failure = self.drop_failure and convert(self.drop_failure)

    @property
    def only_robot(self) -> str:
        """Return the only robot that may execute it, '' if any may."""
        return self.bound_robot or self.spec.robot

    @property
    def present(self) -> Leg:
        """Return the leg that is under way."""
        return leg_under_way(self)

    @property
    def _as_leg(self) -> Union[OrderSpec, Leg]:
        """Return what has the fields of that leg: a MOVE is its own, and saves making one."""
        return self.spec if self.spec.kind == OrderKind.MOVE else self.present

    @property
    def load_of_leg(self) -> str:
        """Return the id of the load of the leg that is under way."""
        return self.wrong_load or self._as_leg.load_id or self.meant_load or self.found_load

    @property
    def leg_kind(self) -> int:
        """Return the kind of the leg that is under way."""
        kind = self.spec.kind
        return self.present.kind if kind == OrderKind.SEQUENCE else kind

    @property
    def load(self) -> str:
        """Return what the load of this leg is called."""
        return self.load_of_leg or self.order_id

    @property
    def named_load(self) -> Optional[str]:
        """Return the load that this leg must pick, None if it takes whichever is there."""
        return self._as_leg.load_id or self.meant_load or (
            self.found_load or self.order_id if self.source else None)

    @property
    def follows_load(self) -> bool:
        """Return whether this leg picks its load wherever the ledger has it."""
        return bool(self.turn) and self.leg_kind == OrderKind.MOVE and not self._as_leg.pick

    @property
    def load_label(self) -> Optional[str]:
        """Return the id by which devices know the load of this leg, if the client has set one."""
        label = dict(self._as_leg.work.pick_parameters).get(EXPECTED_LOAD)
        return None if label is None else str(label)

    def named_moves(self) -> List[Tuple[str, Tuple[str, str]]]:
        """Return (load, (pick, drop)) of each transport that is not done and names its load."""
        legs: Tuple[Union[OrderSpec, Leg], ...] = (
            legs_of(self.spec)[self.leg:] if self.spec.legs else (self.spec,))
        return [(load_id, (leg.pick if number else self.source or leg.pick, leg.drop))
                for number, leg in enumerate(legs) if leg.kind == OrderKind.MOVE
                and (load_id := leg.load_id if number else self.named_load)]

    @property
    def is_unloading(self) -> bool:
        """Return whether it only sets down a load that its robot has already (`unloading.py`)."""
        return self.spec.kind == OrderKind.MOVE and self.spec.pick == self.spec.drop

    def place(self, which: str) -> str:
        """Return the name of the 'pick', 'drop' or 'set_down' place of this leg, '' if open."""
        if which == 'set_down':
            return self.refuge
        leg = self._as_leg
        name = (self.source or self.origin or leg.pick if which == 'pick'
                else self.target or leg.drop)
        return '' if name in self.place_groups else name

    def place_group(self, which: str) -> str:
        """Return the place group of this leg's 'pick' or 'drop', '' if that is a fixed place."""
        if not self.place_groups or which == 'pick' and self.source:
            return ''
        name = self._as_leg.pick if which == 'pick' else self._as_leg.drop
        return name if name in self.place_groups else ''

    @property
    def chosen_places(self) -> str:
        """Return in words which places of this leg were chosen from place groups."""
        if not self.place_groups:
            return ''
        return ', '.join(f'{which} at {place}' for which, place in (
            ('pick', self.origin), (self.last_step, self.place_group('drop') and self.target))
            if place)

    @property
    def last_step(self) -> str:
        """Return what this leg does at its `drop` place: 'drop' a load, or 'visit' it."""
        return 'drop' if self.leg_kind == OrderKind.MOVE else 'visit'

    @property
    def confirm(self) -> Optional[Confirm]:
        """Return where the robot of this leg waits for a person, None if it does not."""
        return self._as_leg.work.confirm

    @property
    def wait_step(self) -> str:
        """Return whether a wait in the present state is at the 'pick' or the 'drop' place."""
        return 'pick' if self.state == State.AT_PICK else 'drop'

    @property
    def wait_reason(self) -> str:
        """Return the reason of an order that waits for a person, '' if it does not."""
        confirm = self.confirm if self.wait_ms else None
        return '' if confirm is None else OrderReason.WAITS_FOR_CONFIRMATION(
            wait=self.waits, place=self.place(self.wait_step),
            prompt=confirm.prompt and Clause.PROMPT(text=confirm.prompt))

    def said_of(self, command: OpenCommand) -> Tuple[str, Parameters]:
        """
        Return the name of the action that a command of this leg asks for, and its parameters.

        What was said of the pick holds where the load stood, also when it is put back there.
        """
        leg = self._as_leg
        if command.kind in _WORKS:
            return leg.work.action, leg.work.parameters
        if command.kind not in (CommandKind.PICK, CommandKind.DROP):
            return '', ()
        if command.place == (self.origin or leg.pick):
            return '', leg.work.pick_parameters
        is_drop = command.kind == CommandKind.DROP and not self.refuge
        return '', leg.work.drop_parameters if is_drop else ()

    def short(self) -> tuple:
        """Return what is kept of it long after its end; see `ended_orders.py`."""
        reason = self.chosen_places if self.state == State.DONE else self.reason or self.why
        return (self.content, int(self.kind), int(self.state), self.index, self.changed_ms,
                self.robot, stored_form(reason), self.is_late)

    @classmethod
    def from_short(cls, order_id: str, short: tuple) -> 'OrderRecord':
        """Return a record of which no more is known."""
        content, kind, state, index, changed_ms, robot, reason, is_late = short
        return cls(OrderSpec(order_id, '', kind, '', ''), 0, state, robot, index=index,
                   changed_ms=changed_ms, reason=reason, content=content, is_late=is_late)


convert_values(OrderRecord, lambda order, values: (
    stored_values(values) if order.has_reasons else values))


@dataclass(frozen=True, slots=True)
class Change:
    """What the event at `position` of its batch did to an order: its public state from then."""

    position: int
    order_id: str
    state: int
    robot: str
    reason: str


@dataclass(slots=True)
class Effects:
    """
    What a batch changed.

    granted: numbers of robots whose row counted. orders: ids of orders that changed. commands:
    robots that have a new open command. closed: robots whose command ended, and whether it failed.
    booted: robots with a new boot. refused: position in the batch of each event that no longer
    fitted -> why not. notes: what is to be said of those that were done, by position. marks:
    (what, order id) of what is counted: accepted, assigned, refused (an assignment that no longer
    fitted), returned, in_doubt, ended, amended, late. ways: whether what people have blocked or
    paused may have changed. changes: what became of orders, event by event. freed:
    newcomers (pauses.py) that were resumed. moves: where loads are since then, one after another.
    alarm: whether an alarm was raised or ended.
    """

    granted: Tuple[int, ...] = ()
    orders: List[str] = field(default_factory=list)
    commands: List[str] = field(default_factory=list)
    closed: List[Tuple[str, bool]] = field(default_factory=list)
    booted: List[str] = field(default_factory=list)
    notes: Dict[int, str] = field(default_factory=dict)
    marks: List[Tuple[str, str]] = field(default_factory=list)
    ways: bool = False
    refused: Dict[int, str] = field(default_factory=dict)
    changes: List[Change] = field(default_factory=list)
    freed: List[str] = field(default_factory=list)
    moves: List[LoadPlace] = field(default_factory=list)
    alarm: bool = False
