# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the open orders that wait for a person, by the reasons that `swarm why` gives.

An order that waits for another order, or for a robot that has one, shares the cause of that order.
"""

from typing import Collection, Dict, Iterator, List, Mapping, Optional

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.needs.grouping import Entry, Grouping
from robot_swarm_orch.coordinator.state import bars, saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.needs import BY_OPERATOR, cause_key, place_in, PUT_BACK
from robot_swarm_orch.domain.order_reasons import Bar, NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.domain.reasons import as_reason, Code, PERSON, Reason
from robot_swarm_orch.types import OrderKind

PATIENCE_MS = 10_000
"""An order counts as blocked when nothing has happened to it for this long."""

_OCCUPIED = OrderReason.PLACE_HOLDS_LOAD, OrderReason.PLACE_OCCUPIED
_FAILED = OrderReason.DROP_FAILED_FOR, OrderReason.DROP_FAILED, OrderReason.DRIVE_FAILED
_CHARGERS_TAKEN = OrderReason.NO_CHARGER, OrderReason.CHARGER_IN_USE
_BATTERY = Bar.CHARGING, Bar.LOW_BATTERY
_CIRCLE = 'circular_wait'


class BlockedOrders:
    """One pass over the open orders. The state may change between its steps."""

    def __init__(self, view: Availability, dispatch: Dispatch, stuck_robots: Collection[str],
                 to_confirm: Mapping[str, str]):
        """
        Prepare the pass.

        stuck_robots: those with an incident or in a stall. to_confirm: see `StallMonitor`.
        """
        self._to_confirm = to_confirm
        self._view, self._state, self._dispatch = view, view.state, dispatch
        self._rules, self._stuck_robots = dispatch.fleet.rules, stuck_robots
        self._entries: Dict[str, Optional[Entry]] = {}
        self._awaited: Dict[str, Entry] = {}  # `key` is the awaited order
        self._able: List[str] = []
        self._in_group: Dict[str, str] = {}  # place group -> a running order that uses it
        self._lanes: Dict[Optional[Lane], Optional[Entry]] = {}
        self._is_complete = self._is_charging = False
        self.grouping = Grouping()

    def steps(self) -> Iterator[int]:
        """Fill `grouping`; yield the number of orders and robots that each step has looked at."""
        state, backlog = self._state, self._dispatch.fleet.queue.backlog
        for order in filter(None, map(state.live.get, state.busy())):
            self._look_at_running(order)
            yield 1
        ready, awaited = [], {entry.key for entry in self._awaited.values()}
        for order in filter(None, map(state.live.get, tuple(state.waiting))):
            if order.order_id not in backlog or self._dispatch.is_held(order):
                self._look_at(order, self._dispatch.status_of(order).reason)
            elif order.order_id in awaited and (why := self._why_no_place(order)):
                self._look_at(order, why)
            else:
                ready.append(order.order_id)
            yield 1
        # Only now is it known which running orders wait for blocked ones.
        self._is_charging = self._chargers_make_progress()
        yield from self._look_at_ready(ready)
        self._is_complete = True
        for order_id in {**self._entries, **self._awaited}:
            if (entry := self._entry_of(order_id)) and order_id in state.live:
                self.grouping.add(entry)
            yield 1

    def _why_no_place(self, order: OrderRecord) -> str:
        """Return why an order could not begin; dispatch finds that only once a robot is idle."""
        reason = as_reason(self._dispatch.status_of(order, now=True).reason)
        return reason if reason.code is OrderReason.NO_PLACE else ''

    def _look_at_ready(self, ready: List[str]) -> Iterator[int]:
        """Find the orders that no robot will take; each may block the order of another robot."""
        state, backlog = self._state, self._dispatch.fleet.queue.backlog
        candidates, is_first = state.keeper.enrolled_names() if ready else [], True
        while True:
            self._able, self._lanes = [], {}
            for name in candidates:
                if not self._is_out(name):
                    self._able.append(name)
                yield 1
            if not is_first and self._able == candidates:
                return
            candidates, is_first, left = self._able, False, []
            for order in filter(None, map(state.live.get, ready)):
                if order.order_id in backlog and self._has_waited(order):
                    lane: Optional[Lane] = backlog.lane(order.order_id)
                    if lane and not (self._able or lane.is_selective):
                        lane = None  # the answer is the same for all of these
                    if lane not in self._lanes:
                        yield from self._look_at_lane(lane, backlog.lane(order.order_id))
                    if entry := self._lanes[lane]:
                        self._entries[order.order_id] = entry._replace(order_id=order.order_id)
                    else:
                        left.append(order.order_id)
                yield 1
            if not left or not any(self._lanes.values()):
                return
            ready = left

    def _has_waited(self, order: OrderRecord) -> bool:
        return self._view.now_ms - (order.held_ms or order.changed_ms) >= PATIENCE_MS

    def _look_at_running(self, order: OrderRecord) -> None:
        name, robot, state = order.order_id, order.robot, self._state
        if not robot:
            parts = state.parts_of(order) if order.state == saga.State.SPLIT else ()
            if parts:
                self._awaited[name] = Entry(name, parts[0].order_id, '')
            return
        self._in_group.update(dict.fromkeys(order.place_groups, name))
        bar = Bar.ALARM if state.alarms.holds(robot) else self._view.why_not_begin(robot)
        if bar in BY_OPERATOR and robot not in self._stuck_robots:
            if self._has_waited(order):
                self._entries[name] = Entry(name, bar.name, bar(who=robot, count=1), robot=robot)
        elif order.wait_ms or robot in self._stuck_robots or _needs_person(bar):
            self._entries[name] = _waiting_for(robot)._replace(order_id=name)
        elif failure := self._repeated_failure(order):  # it never rests for long
            is_drop = order.state not in saga.SETTING_DOWN
            key = OrderReason.DROP_FAILED.name if is_drop else PUT_BACK
            self._entries[name] = Entry(name, f'{key} {name}', failure, robot=robot,
                                        is_movable=is_drop, is_direct=is_drop)
        elif order.held_ms or self._view.parts.containment.set_aside(order):
            self._look_at(order, self._dispatch.status_of(order).reason)
        elif detained := self._dispatch.round.claims.detained.get(robot):
            self._look_at(order, detained)
        elif order.leg_kind == OrderKind.CHARGE and not order.place('drop'):
            if self._has_waited(order):
                self._look_at_chargers(order)
        elif robot in self._to_confirm:
            self._awaited[name] = Entry(name, self._to_confirm[robot], '')

    def _repeated_failure(self, order: OrderRecord) -> Optional[Reason]:
        """Return how a robot fails that tries one place after another for its load."""
        # The reason in the log may be all that a new leader knows.
        text = self._dispatch.why_keeps_failing(order) or order.refuge and order.reason
        return as_reason(text).part(*_FAILED) if text else None

    def _look_at(self, order: OrderRecord, text: str) -> None:
        """Note what the reason of an order says: that it needs a person, or awaits an order."""
        name, reason = order.order_id, as_reason(text)
        cause = reason.needing_person()
        other = self._remover(order, cause) if cause else self._awaited_by(order, reason)
        if not (cause or other) and reason.part(OrderReason.PLACE_NAMED):
            cause = reason.args.get('why', reason)  # it is the only order that names the place
        if not (cause or other) and reason.part(*_CHARGERS_TAKEN) and self._has_waited(order):
            self._look_at_chargers(order)
        elif other:
            self._awaited[name] = Entry(name, other, reason if self._has_waited(order) else '')
        elif cause and cause.code is not OrderReason.SCHEDULE_PAUSED and self._has_waited(order):
            place = place_in(cause)
            named = {place, cause.args.get('group', '')} - {''}
            is_drop = order.leg_kind == OrderKind.MOVE and not named.isdisjoint(
                (order.place('drop'), order.place_group('drop')))
            self._entries[name] = Entry(
                name, cause_key(cause), cause, order.held_ms, place,
                cause.args['robot'] if cause.code in NEEDS_RECOVERY else '', is_drop,
                in_front=self._in_front_of(place) if cause.code is OrderReason.BURIED else '')

    def _look_at_chargers(self, order: OrderRecord) -> None:
        """Note an order whose chargers are all held by robots that stay until a person acts."""
        site, keeper, drop = self._view.site, self._state.keeper, order.place('drop')
        chargers = [drop] if drop in site.chargers else site.chargers
        owners = (keeper.owner.get(site.places[name].node) for name in chargers)
        entries = [self._entry_of_held(keeper.names[one]) for one in owners if one is not None]
        if entries and entries[0] and all(entries):
            self._entries[order.order_id] = entries[0]._replace(order_id=order.order_id)

    def _entry_of_held(self, robot: str) -> Optional[Entry]:
        """Return the entry of an order that waits for a robot, if that waits for a person."""
        bar = Bar.ALARM if self._state.alarms.holds(robot) else self._view.why_not_begin(robot)
        if bar in BY_OPERATOR and robot not in self._stuck_robots:
            return Entry('', bar.name, bar(who=robot, count=1), robot=robot)
        return _waiting_for(robot) if robot in self._stuck_robots or _needs_person(bar) else None

    def _awaited_by(self, order: OrderRecord, reason: Reason) -> str:
        """Return the order that a reason names, or that uses the place or load that it names."""
        slots = self._state.slots
        for part in reason.parts():
            if 'order' in part.args:
                return str(part.args['order'])
            if part.code is OrderReason.GROUP_RESERVED:
                return self._in_group.get(part.args['group'], '')
            if part.code is OrderReason.PLACE_NAMED:
                name = part.args['place']
                return _other(order, slots.picks_at(name), slots.planned_at(name, 'pick'),
                              slots.aims_at(name), slots.planned_at(name, 'drop'),
                              self._state.ledger.named_by.get(name, ()))
        return ''

    def _in_front_of(self, place: str) -> str:
        """Return the place of the load that can leave the deep lane of a place next."""
        lane, stock = self._view.site.deep_lane_of(place), self._state.ledger.stock
        places = () if lane is None else lane.places[::-1] if lane.is_fifo else lane.places
        return next((one for one in places if one in stock), '')

    def _remover(self, order: OrderRecord, cause: Reason) -> str:
        """Return another order that will take away the load that is in an order's way."""
        if cause.code not in _OCCUPIED:
            return ''
        slots, place = self._state.slots, cause.args['place']
        # One that has not begun may be waiting for this order's robot.
        return _other(order, slots.picks_at(place),
                      () if order.robot else slots.planned_at(place, 'pick'))

    def _is_out(self, robot: str) -> bool:
        """Return whether a robot will take no further order until a person acts."""
        bar = self._rules.why_not_idle(robot) or self._rules.why_no_order(robot)
        return (_needs_person(bar) or robot in self._state.pauses.drained
                or robot in self._stuck_robots or self._blocked_order_of(robot) is not None)

    def _blocked_order_of(self, robot: str) -> Optional[Entry]:
        return self._entry_of(self._state.robots[robot].order_id)

    def _chargers_make_progress(self) -> bool:
        """Return whether some robot charges or is on its way there, so that others will, too."""
        state = self._state
        ordered = (order.robot for order in map(state.live.__getitem__, state.busy())
                   if order.leg_kind == OrderKind.CHARGE and order.robot)
        return any(name not in self._stuck_robots for name in (
            *ordered, *(name for name, at in self._dispatch.fleet.charging.waits() if at)))

    def _look_at_lane(self, key: Optional[Lane], lane: Lane) -> Iterator[int]:
        """Find why no robot will take the orders of a lane, if none will."""
        self._lanes[key] = None
        for name in self._able:
            if lane.robot in ('', name):
                bar = self._rules.why_not(name, lane)
                if self._is_charging if bar in _BATTERY else not _needs_person(bar):
                    return
                yield 1
        found: List[Optional[Code]] = []
        for name in [lane.robot] if lane.robot else self._state.keeper.enrolled_names():
            bar = self._rules.why_not(name, lane)
            if bar is Bar.BUSY and name in self._state.pauses.drained:
                bar = Bar.DRAINED
            elif not _needs_person(bar) and (awaited := self._blocked_order_of(name) or (
                    _waiting_for(name) if name in self._stuck_robots else None)):
                self._lanes[key] = awaited._replace(is_movable=False, is_direct=False)
                return
            found.append(bar)
            yield 1
        if all(bar in _BATTERY or _needs_person(bar) for bar in found):
            why = bars.who_could(found, lane)
            self._lanes[key] = Entry('', cause_key(why), why, robot=lane.robot)

    def _entry_of(self, order_id: str) -> Optional[Entry]:
        """Return the entry of an order, by the chain of orders that it waits for."""
        chain: Dict[str, Entry] = {}
        last = order_id
        while last in self._awaited and last not in self._entries and last not in chain:
            chain[last] = self._awaited[last]
            last = chain[last].key
        found = self._entries.get(last)
        if last in chain and chain[last].reason:
            found = Entry(last, _CIRCLE, chain[last].reason)
        if found or self._is_complete:  # so that no chain is followed twice
            for name in chain:
                self._entries[name] = found and found._replace(
                    order_id=name, is_movable=False, is_direct=found.key == _CIRCLE)
        return self._entries.get(order_id)


def _other(order: OrderRecord, *candidates: Collection[str]) -> str:
    """Return another order from the first of some sets that has one, or ''."""
    for names in candidates:
        if other := min((name for name in names if name != order.order_id), default=''):
            return other
    return ''


def _waiting_for(robot: str) -> Entry:
    """Return the entry of an order that joins the row of a robot."""
    return Entry('', f'robot {robot}', '', robot=robot)


def _needs_person(bar: Optional[Code]) -> bool:
    return bar is not None and bar.who is PERSON
