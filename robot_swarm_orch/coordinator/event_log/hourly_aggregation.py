# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Aggregates the event log into sums of order outcomes and robot activity, by quarter hours.

A pure function of the entries: whoever folds the same ones gets the same sums, in however many
goes. Lengths of time are those of the log, which count only while the fleet is led and never run
back; which quarter they fall into is said by ROS time.
"""

from dataclasses import dataclass, field
from typing import Dict, Iterator, List, Mapping, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import NOBODY
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import Change, OrderRecord
from robot_swarm_orch.domain.report_fields import HOUR_S, QUARTER_S, STOPS, SUMS
from robot_swarm_orch.types import CommandKind, OrderKind, OrderState, Outcome

HOUR_MS, QUARTER_MS = 1000 * HOUR_S, 1000 * QUARTER_S
_BOOKED_EVERY_MS = 60_000
_COLUMN = {name: number for number, name in enumerate(SUMS)}
_PHASES: Mapping[int, str] = {
    OrderState.ACCEPTED: 'waiting_ms', OrderState.ASSIGNED: 'driving_ms',
    OrderState.CARRYING: 'driving_ms', OrderState.SETTING_DOWN: 'driving_ms',
    OrderState.PICKING: 'handling_ms', OrderState.DROPPING: 'handling_ms',
    OrderState.WORKING: 'handling_ms'}
_ENDS: Mapping[int, str] = {
    OrderState.DONE: 'done', OrderState.FAILED: 'failed', OrderState.CANCELLED: 'cancelled'}

Key = Tuple[int, str, str]
"""(quarter hour since the epoch, what the row is for: one of `GROUPS` or '', its name)."""


class Places(NamedTuple):
    """What the site says of its places: names of those for storage, and of chargers."""

    storage: frozenset = frozenset()
    chargers: frozenset = frozenset()


@dataclass(frozen=True, slots=True)
class Applied:
    """
    An applied entry, as the event log keeps it.

    events: those that took effect and that people are told of, by position. ended: the whole
    records of the orders that it ended.
    """

    index: int
    time_ms: int
    ros_time_ms: int
    events: Mapping[int, object] = field(default_factory=dict)
    changes: Tuple[Change, ...] = ()
    ended: Mapping[str, OrderRecord] = field(default_factory=dict)


@dataclass
class OpenOrder:
    """An order that has not ended: its state, since when, who has it, and its times so far."""

    state: int
    since_ms: int
    robot: str = ''
    waiting_ms: int = 0
    driving_ms: int = 0
    handling_ms: int = 0


@dataclass
class RobotNow:
    """
    What a robot does since a log time.

    order: the state of its order, 0 without one. charges: it is at a charger, or on its way to
    park there, as long as it is not `is_there`.
    """

    since_ms: int
    order: int = 0
    is_silent: bool = False
    is_manual: bool = False
    is_paused: bool = False
    charges: bool = False
    is_there: bool = False


@dataclass
class HourlySums:
    """
    The fold: what must be known of the past, and `sums` by key, which whoever keeps them takes.

    `orders` holds those that have not ended. It may lack any that the next entries do not name.
    began_ms: ROS time of the first entry or state, 0 while none is known.
    """

    places: Places = Places()
    time_ms: int = 0
    ros_time_ms: int = 0
    is_paused: bool = False
    robots: Dict[str, RobotNow] = field(default_factory=dict)
    orders: Dict[str, OpenOrder] = field(default_factory=dict)
    sums: Dict[Key, List[int]] = field(default_factory=dict)
    began_ms: int = 0

    def take(self, entry: Applied) -> None:
        """Fold the next entry."""
        self.began_ms = self.began_ms or entry.ros_time_ms
        self._advance(entry.time_ms, entry.ros_time_ms)
        changes: Dict[int, List[Change]] = {}
        for change in entry.changes:
            changes.setdefault(change.position, []).append(change)
        for position in sorted(entry.events.keys() | changes.keys()):
            self._take_event(entry.events.get(position))
            for change in changes.get(position, ()):
                self._change(change, entry.ended.get(change.order_id))

    # Time

    def _advance(self, time_ms: int, ros_time_ms: int) -> None:
        """Let time pass; once a minute it is booked what robots did."""
        time_ms = max(time_ms, self.time_ms)
        ros_time_ms = ros_time_ms or self.ros_time_ms + time_ms - self.time_ms
        if ros_time_ms // _BOOKED_EVERY_MS != self.ros_time_ms // _BOOKED_EVERY_MS:
            self._book_all()
            for quarter, upto_ms in _quarters(self.time_ms, time_ms, ros_time_ms):
                self.time_ms, self.ros_time_ms = upto_ms, quarter * QUARTER_MS
                self._book_all()
        self.time_ms, self.ros_time_ms = time_ms, ros_time_ms

    def _book_all(self) -> None:
        for name, robot in self.robots.items():
            self._book(name, robot)

    def _book(self, name: str, robot: RobotNow) -> None:
        """Book what a robot did up to now."""
        spent_ms, robot.since_ms = self.time_ms - robot.since_ms, self.time_ms
        if spent_ms:
            self._add_for_robot(name, 'present_ms', spent_ms)
            doing = _doing(robot, self.is_paused)
            if doing:
                self._add_for_robot(name, doing, spent_ms)

    def miss(self, state: FleetState, ros_time_ms: int) -> None:
        """Go on from a state of the fleet; what led to it was not seen. As of its own time."""
        missed_ms = max(0, state.time_ms - self.time_ms) if self.time_ms else 0
        self._book_all()
        begin_ms = state.time_ms - missed_ms
        for quarter, upto_ms in _quarters(begin_ms, state.time_ms, ros_time_ms):
            self.ros_time_ms = quarter * QUARTER_MS
            self._add('', '', 'missing_ms', upto_ms - begin_ms)
            begin_ms = upto_ms
        self.time_ms, self.ros_time_ms = state.time_ms, ros_time_ms
        self.began_ms = self.began_ms or ros_time_ms
        self.is_paused = state.pauses.is_fleet
        self.orders = {name: _order_of(order) for name, order in state.live.items()}
        self.robots = dict(_robots_of(state, self.places))

    # Sums

    def _add(self, group: str, name: str, figure: str, value: int = 1) -> None:
        key = self.ros_time_ms // QUARTER_MS, group, name
        row = self.sums.get(key)
        if row is None:
            row = self.sums[key] = [0] * len(SUMS)
        row[_COLUMN[figure]] += value

    def _add_for_robot(self, name: str, figure: str, value: int = 1) -> None:
        self._add('', '', figure, value)
        self._add('robot', name, figure, value)

    def _add_for_order(self, order: Union[OrderRecord, events.OrderPlaced], figure: str,
                       value: int = 1, robot: str = '') -> None:
        """Add for an order; what it is (an OrderPlaced or OrderRecord) says for which rows."""
        self._add('', '', figure, value)
        self._add('kind', OrderKind(order.kind).name.lower(), figure, value)
        self._add('station', station_of(order, self.places), figure, value)
        if robot:
            self._add('robot', robot, figure, value)

    # Orders

    def _change(self, change: Change, record: Optional[OrderRecord]) -> None:
        """Take in what has become of an order; `record`: the whole order if that was its end."""
        order = self.orders.get(change.order_id)
        if order is None:
            order = self.orders[change.order_id] = OpenOrder(change.state, self.time_ms)
        phase = _PHASES.get(order.state)
        if phase is not None:
            setattr(order, phase, getattr(order, phase) + self.time_ms - order.since_ms)
        has_ended = change.state in _ENDS
        self._hand_over(order, change, has_ended)
        order.state, order.since_ms, order.robot = change.state, self.time_ms, change.robot
        if has_ended:
            del self.orders[change.order_id]
            if record is not None and not record.parent:
                self._end(order, record)

    def _hand_over(self, order: OpenOrder, change: Change, has_ended: bool) -> None:
        """Note which robot has an order from now on."""
        holder = '' if has_ended else change.robot
        if order.robot != holder and order.robot in self.robots:
            self._set(order.robot, order=0)
        if holder in self.robots:
            self._set(holder, order=change.state)

    def _end(self, order: OpenOrder, record: OrderRecord) -> None:
        """Sum up an order that has ended and is no part of another."""
        self._add_for_order(record, _ENDS[order.state], 1, order.robot)
        if order.state != OrderState.DONE:
            return
        # Until it may begin, an order does not wait for a robot.
        placed_ms = self.ros_time_ms - (self.time_ms - record.placed_ms)
        order.waiting_ms = max(0, order.waiting_ms - max(
            0, int(1000 * record.not_before_s) - placed_ms))
        for figure in ('waiting_ms', 'driving_ms', 'handling_ms'):
            self._add_for_order(record, figure, getattr(order, figure), order.robot)
        late_ms = self.ros_time_ms - int(1000 * record.deadline_s)
        if record.deadline_s and late_ms > 0:
            self._add_for_order(record, 'late', 1, order.robot)
            self._add_for_order(record, 'late_ms', late_ms, order.robot)

    # Robots

    def _set(self, name: str, **changes: int) -> None:
        """Book what a robot did up to now, and change what it does from now on."""
        robot = self.robots.get(name)
        if robot is not None:
            self._book(name, robot)
            for what, value in changes.items():
                setattr(robot, what, value)

    def _take_event(self, event: object) -> None:
        match event:
            case events.CommandSent(robot=name, kind=kind, place=place):
                works = kind == CommandKind.CHARGE
                self._set(name, is_there=works, charges=works or (
                    kind == CommandKind.PARK and place in self.places.chargers))
            case events.CommandAcked(robot=name, outcome=outcome):
                if name in self.robots and outcome != Outcome.DONE:
                    self._add_for_robot(name, 'failed_steps')
                self._set(name, is_there=outcome == Outcome.DONE)
            case events.OrderPlaced():
                self._add_for_order(event, 'accepted')
            case events.SlotsLaid():  # the site may have changed
                self.places = self.places._replace(storage=frozenset(event.places))
            case events.BootRegistered(robot=name):
                self.robots.setdefault(name, RobotNow(self.time_ms))
            case events.Cleared(robot=name):
                self._set(name)
                self.robots.pop(name, None)
            case events.RobotLost(robot=name) if name in self.robots:
                self._add_for_robot(name, 'silences')
                self._set(name, is_silent=True)
            case events.RobotFound(robot=name):
                self._set(name, is_silent=False)
            case events.ManualSet(robot=name):
                self._set(name, is_manual=event.is_manual)
            case events.PauseSet(robot='', area=''):
                self._book_all()
                self.is_paused = event.is_paused
            case events.PauseSet(robot=name):
                self._set(name, is_paused=event.is_paused)
            case events.RobotsDrove():
                for name, *driven in event.robots:
                    for figure, value in zip(('driven_m', *STOPS), driven):
                        if value:
                            self._add_for_robot(name, figure, value)


def _doing(robot: RobotNow, is_paused: bool) -> str:
    """Return the figure that counts what a robot does, '' for one that is idle."""
    if robot.is_silent:
        return 'silent_ms'
    if robot.is_manual:
        return 'manual_ms'
    if robot.is_paused or is_paused:
        return 'paused_ms'
    if robot.order == OrderState.IN_DOUBT:
        return 'doubt_ms'
    if robot.charges and robot.is_there and robot.order in (0, OrderState.WORKING):
        return 'charging_ms'
    return 'working_ms' if robot.order else ''


def station_of(order: Union[OrderRecord, events.OrderPlaced], places: Places) -> str:
    """Return the place that an order counts for: no storage, where it ends before it begins."""
    last = legs_of(order)[-1]
    drop = getattr(order, 'target', '') or last.drop
    pick = last.pick or (order.origin if isinstance(order, OrderRecord) and order.follows_load
                         else '')
    return next((name for name in (drop, pick) if name not in places.storage), '')


def _quarters(begin_ms: int, end_ms: int, ros_time_ms: int) -> Iterator[Tuple[int, int]]:
    """Return (quarter, log time up to which it lasts) of log time that ends at a ROS time."""
    ahead_ms = ros_time_ms - end_ms
    while begin_ms < end_ms:
        quarter = (begin_ms + ahead_ms) // QUARTER_MS
        begin_ms = min(end_ms, (quarter + 1) * QUARTER_MS - ahead_ms)
        yield quarter, begin_ms


def _order_of(record: OrderRecord) -> OpenOrder:
    """Return what is known of an order whose past was not seen."""
    waits = record.state == saga.State.WAITING
    return OpenOrder(int(saga.PUBLIC[saga.State(record.state)]),
                     record.placed_ms if waits else record.changed_ms, record.robot)


def _robots_of(state: FleetState, places: Places) -> Iterator[Tuple[str, RobotNow]]:
    """Return the robots that are in the fleet, as a state knows them."""
    keeper, pauses = state.keeper, state.pauses
    for name, record in state.robots.items():
        number = keeper.numbers[name]
        if keeper.enrolled[number] and keeper.boots[number] != NOBODY:
            order, command = state.live.get(record.order_id), record.open
            works = command is not None and command.kind == CommandKind.CHARGE
            yield name, RobotNow(
                state.time_ms, 0 if order is None else int(saga.PUBLIC[saga.State(order.state)]),
                record.lost, name in pauses.manual, name in pauses.robots,
                works or record.parking in places.chargers, works or command is None)
