# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The orders in the fleet state: accepted, given to robots, moved on by the saga, ended.

The saga's table says what state follows; here stands what else follows from it: which robot has
the order, what waits, what stands where. A state in which nothing rests (saga.State.LEG_DONE,
SET_DOWN) is left at once, and a cancellation that was remembered takes effect here.
"""

from itertools import count
import re
from typing import Optional

from robot_swarm_orch.coordinator.state import load_moves, order_dependencies, saga
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.load_following import followed_loads, locate
from robot_swarm_orch.coordinator.state.load_places import note_step
from robot_swarm_orch.coordinator.state.load_rules import why_not_pick
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.coordinator.state.sequence_binding import bind_if_begun
from robot_swarm_orch.coordinator.state.stored_reasons import as_released, stored_form, typed
from robot_swarm_orch.domain.order_reasons import Clause, OrderReason
from robot_swarm_orch.types import OrderKind, OrderStatus

ATTEMPTS = 5
"""Robots that may fail on an order before its pick, until the order itself has failed."""

MISSES = 3
"""Failures in a row after which a place counts as out of reach."""

_WAITS_IN = frozenset((State.AT_PICK, State.AT_DROP, State.AT_WORK, State.WORKING))


class OrderBook:
    """The part of `fleet_state.FleetState` that holds the orders."""

    @property
    def ledger(self) -> Ledger:
        """Return the load ledger."""
        return self.slots.ledger

    def order(self, order_id: str) -> Optional[OrderRecord]:
        """Return an order, live or ended, or None."""
        return self.live.get(order_id) or self.ended.get(order_id)

    def status_of(self, order: OrderRecord, term: int) -> OrderStatus:
        """Return what the world is told about an order: trouble first, else why that robot."""
        spec = order.spec
        leg, legs = ((order.parts_ended, order.parts) if order.parts
                     else (order.leg, leg_count(spec)))
        return OrderStatus(spec.order_id, spec.trace_id, term, order.index,
                           saga.PUBLIC[order.state], order.robot,
                           self.reason_of(order) or self.comes_after(order),
                           spec.priority, spec.deadline_s, order.content, leg, legs,
                           order.is_late)

    @staticmethod
    def reason_of(order: OrderRecord) -> str:
        """Return an order's trouble, else the places chosen for it, else why it has its robot."""
        return order.reason or order.why or order.chosen_places or order.chosen

    def parts_of(self, order: OrderRecord) -> tuple:
        """Return the live parts of an order that was split."""
        ids = (f'{order.order_id}.p{number}' for number in range(1, order.parts + 1))
        return tuple(self.live[part] for part in ids if part in self.live)

    def free_id(self, order_id: str) -> str:
        """Return the id of the next order that is to rescue a load of this one."""
        base = re.sub(r'\.r\d+$', '', order_id)
        return next(name for name in (f'{base}.r{number}' for number in count(1))
                    if self.order(name) is None)

    def index_order(self, order: OrderRecord) -> None:
        """
        Bring `waiting`, `engaged`, `slots`, `ledger` and `ties` up to date with an order.

        Applying an event and restoring a snapshot both call this and nothing else, and the result
        depends on the order alone. So a restored replica has the same indexes as any other.
        """
        order_id = order.order_id
        if order.state == State.WAITING:
            self.waiting.setdefault(order_id)
            self.engaged.discard(order_id)
        else:
            self.waiting.pop(order_id, None)
            if order.state in saga.ENDED:
                self.engaged.discard(order_id)
            else:
                self.engaged.add(order_id)
        self.slots.note(order)
        self.ledger.note(order)
        self.ties.note(order)

    def accept(self, order: OrderRecord, effects: Effects) -> None:
        """Let a new order wait for a robot."""
        self.live[order.order_id] = order
        self.failures.accepted(order)
        if followed_loads(order.spec):
            order.turn = len(self.live) + self.done + self.failed + self.cancelled
            locate(self.ledger, order)
        self.index_order(order)
        order_dependencies.begin(self, order)
        effects.marks.append(('accepted', order.order_id))
        self.touch(order, effects)

    def comes_after(self, order: OrderRecord) -> str:
        """Return in words which order must be done before one, '' if none is left."""
        return next((OrderReason.COMES_AFTER(order=other) for other in order.after
                     if other in self.live), '')

    def why_not_ready(self, order: OrderRecord, drop: str = '') -> str:
        """Return why an order's leg can't begin yet, '' if it can; `drop`: if not as ordered."""
        why_not = self.comes_after(order)
        if why_not:
            return why_not
        if order.leg_kind != OrderKind.MOVE:
            return ''
        pick, ledger = order.place('pick'), self.ledger
        if ledger.is_open and (why_not := why_not_pick(self, order)):
            return why_not
        if pick in self.slots.places:
            # An order that aims at a full slot waits for this pick, not the other way round.
            is_full = ledger.is_open and pick in ledger.stock
            for other in () if is_full else self.slots.aims_at(pick, order.order_id):
                return OrderReason.PLACE_AWAITS_LOAD(place=pick, order=other)
            why_not = self.slots.why_reserved(pick, order.order_id)
            if why_not:
                return why_not
        return self.slots.why_taken(drop or order.place('drop'), order.order_id)

    def begin_leg(self, order, effects):
        """Let an order's robot begin the present leg."""
        self.robots[order.robot].parking = self.parking_for(order)
        waits = order.leg_kind == OrderKind.GO and order.confirm is not None
        self.move(order, Event.WORK_ASSIGNED if waits else saga.assigned_event(order.leg_kind),
                  effects)

    @staticmethod
    def parking_for(order: Optional[OrderRecord]) -> str:
        """Return the place that is kept for a robot with this order to park at, '' if none is."""
        return ('' if order is None or order.leg_kind != OrderKind.PARK
                else order.place('drop'))

    def _next_leg(self, order, effects):
        """Go on after a leg: with the next one, with this robot if it can, or to the end."""
        if order.leg + 1 >= leg_count(order):
            found = order.reason if order.leg_kind == OrderKind.ACT or order.confirm else ''
            done = (OrderReason.ALREADY_ACTED if order.leg_kind == OrderKind.ACT
                    else OrderReason.ALREADY_DROPPED)
            self.move(order, Event.NO_LEG_LEFT, effects,
                      done(why=order.why) if order.is_cancelled else found)
            return
        order.leg += 1
        order.wrong_load = order.meant_load = None
        order.source = order.target = order.origin = order.found_load = ''
        order.attempts = order.misses = order.step = order.held_ms = 0
        locate(self.ledger, order)
        why_not = self.why_not_ready(order)
        if why_not and order.present.alternates:
            order.target = next((place for place in order.present.alternates
                                 if not self.why_not_ready(order, place)), '')
            why_not = '' if order.target else why_not
        if not why_not and (not self._is_up(order.robot) or self.robots[order.robot].lost):
            why_not = OrderReason.ROBOT_GONE(robot=order.robot)
        if why_not:
            self.move(order, Event.HELD_BACK, effects, why_not)
        else:
            self.begin_leg(order, effects)

    def give_up_waiting(self, reason: str) -> tuple:
        """Let all orders fail that wait for a robot; return their ids."""
        given_up = tuple(self.waiting)
        for order_id in given_up:
            self.move(self.live[order_id], Event.GAVE_UP, Effects(), reason)
        return given_up

    def tell_order(self, record, event, effects, reason=''):
        """Let an event happen to a robot's order, if it has one that lists the event."""
        order = self.live.get(record.order_id)
        if order is not None and event in saga.TRANSITIONS[order.state]:
            self.move(order, event, effects, reason)

    def touch(self, order: OrderRecord, effects: Effects) -> None:
        """Note that something of an order changed, so that it is told."""
        order.index, order.changed_ms = self.index, self.time_ms
        order.convert_reasons(self._to_store)
        effects.orders.append(order.order_id)

    def _to_store(self, reason: str) -> str:
        """Return a reason as a snapshot gives it back, in the form that all members can read."""
        return typed(reason) if self.has_reason_codes else as_released(reason)

    def has_reason(self, order: OrderRecord, reason: str) -> bool:
        """Return whether storing a reason would leave that of an order as it is."""
        return stored_form(order.reason) == stored_form(self._to_store(reason))

    def move(self, order: OrderRecord, event: Event, effects: Effects, reason: str = '') -> None:
        """Take an order to its next state, and all that follows; RefusedEvent if none."""
        before, order.state = State(order.state), saga.next_state(State(order.state), event)
        order.reason = reason
        self._note_wait(order, event)
        if self.binds_sequences:
            bind_if_begun(order)
        self.touch(order, effects)
        if self.ledger.is_open:
            _forget_setbacks(order, before)
            load_moves.follow_step(self, order, before, effects)
        else:
            self._move_load(order, before)
        note_step(order, before, effects)
        self.index_order(order)
        if order.state == State.LEG_DONE:
            self._next_leg(order, effects)
        elif order.state == State.SET_DOWN:
            self._load_is_down(order, effects)
        elif order.state == State.TO_SET_DOWN and before not in saga.SETTING_DOWN:
            self._choose_refuge(order, event)
        elif order.wrong_load and order.state == State.TO_DROP and not order.is_cancelled:
            self._put_back_wrong_load(order, effects)
        elif order.state == State.WAITING:
            self._wait(order, effects, reason)
        elif order.state in saga.ENDED:
            self._release(order)
            self._end(order, effects)
        elif order.state in saga.IN_DOUBT:
            effects.marks.append(('in_doubt', order.order_id))
        self.take_cancellation(order, effects)

    def _note_wait(self, order: OrderRecord, event: Event) -> None:
        """End an order's wait for a person, and begin one if its robot has arrived for that."""
        self.stop_waiting(order)
        if order.state not in _WAITS_IN or order.confirm is None or (
                order.state == State.AT_PICK and order.source):  # not where a load was handed over
            return
        begins = Event.WORK_SENT if order.present.work.waits_for_trigger else Event.STEP_DONE
        if event == begins and order.confirm.applies_to(order.wait_step):
            order.waits, order.wait_ms = order.waits + 1, max(1, self.time_ms)
            order.reason = order.wait_reason

    def stop_waiting(self, order: OrderRecord) -> None:
        """End an order's wait for a person; unless it was confirmed, the next one continues it."""
        if order.wait_ms and self.ledger.is_open:
            order.waited_ms = (0 if order.confirmed == order.waits
                               else order.waited_ms + self.time_ms - order.wait_ms)
        order.wait_ms = 0

    def leave_drop_place(self, order: OrderRecord) -> None:
        """Prepare an order for another drop place, and remember one at which it has failed."""
        place = order.place('drop')
        if self.ledger.is_open and order.misses >= MISSES and place not in dict(order.left_places):
            order.left_places += ((place, order.held_ms or self.time_ms),)
        order.misses = order.held_ms = 0

    def take_cancellation(self, order: OrderRecord, effects: Effects) -> bool:
        """Cancel an order whose owner wants it, if it can be now; return whether it was."""
        if not order.is_cancelled or Event.CANCELLED not in saga.TRANSITIONS[order.state]:
            return False
        self.move(order, Event.CANCELLED, effects, order.why)
        return True

    def cancel(self, order: OrderRecord, why: str, effects: Effects) -> None:
        """Cancel an order and its parts now, or each as soon as the table has a move for it."""
        order.is_cancelled, order.why = True, self._to_store(why)
        for one in self.parts_of(order) if order.state == State.SPLIT else (order,):
            one.is_cancelled, one.why = True, why
            if not self.take_cancellation(one, effects):
                self.touch(one, effects)

    def _what_follows(self, order_id, changed):
        """Return what a cancellation brings about, for people; `changed`: orders it touched."""
        order = self.order(order_id)
        name, robot = f'order {order_id}', order.robot
        if order.state in saga.ENDED:
            if not changed:
                return self.ended_words(order)
            after = sum(order_id in other.after for other in map(self.order, changed))
            place = order.place('pick') if order.leg_kind == OrderKind.MOVE else ''
            return OrderReason.NOW_CANCELLED(
                order=order_id, followers=Clause.FOLLOWERS(count=after) if after else '',
                load=place and Clause.LOAD_AT(place=place))
        if order.state == State.SPLIT:
            return f'the parts of {name} end one by one'
        if order.state == State.DROP_IN_DOUBT:
            return (f'the drop of {name} is in doubt: after it is settled, the load is put back '
                    'if it was not set down; otherwise that leg stays done')
        if order.state == State.PICK_IN_DOUBT:
            return (f'the pick of {name} is in doubt: after it is settled, the load is put back '
                    'if it was picked up')
        if order.state in (State.ACTING, State.ACT_IN_DOUBT):
            return (f'{robot} is at a step of {name} that cannot be interrupted: the remaining '
                    'steps are skipped')
        if order.state == State.PICKING:
            return f'{robot} is picking up the load of {name}: it puts it back, and the order ends'
        return f'{robot} puts the load of {name} back at {order.refuge}, and the order ends'

    @staticmethod
    def ended_words(order) -> str:
        """Return how an order has ended, as an answer to who wants to change it."""
        return OrderReason.ORDER_ENDED(order=order.order_id, state=State(order.state).name)

    def _wait(self, order, effects, reason):
        """Let an order that has lost its robot wait for another one."""
        self._release(order)
        order.robot = order.chosen = order.target = ''
        if not order.source:
            order.origin = order.found_load = ''
        if locate(self.ledger, order):
            self.index_order(order)
        effects.marks.append(('returned', order.order_id))
        if order.attempts >= ATTEMPTS and not order.is_cancelled:
            self.move(order, Event.GAVE_UP, effects, reason)

    def _release(self, order):
        """Take an order off its robot, which is idle from now on."""
        record = self.robots.get(order.robot)
        if record is not None and record.order_id == order.order_id:
            record.order_id, record.idle_ms = '', self.time_ms
            if order.state != State.DONE:
                record.parking = ''
            self.index_robots((order.robot,))

    def _end(self, order, effects):
        del self.live[order.order_id]
        self.ended.add(order)
        if order.state == State.DONE:
            self.done += 1
        elif order.state == State.CANCELLED:
            self.cancelled += 1
        else:
            self.failed += 1
            if self.ledger.is_open:  # earlier formats of the snapshot have no room for it
                self.failures.failed(order, self.reason_of(order))
        effects.marks.append(('ended', order.order_id))
        self.ties.end(order)
        if order.parent in self.live:
            self._part_ended(self.live[order.parent], order, effects)

    def _part_ended(self, order, part, effects):
        """Count the end of one of an order's parts; after the last one it ends too."""
        order.parts_ended += 1
        order.parts_done += part.state == State.DONE
        if order.parts_ended < order.parts:
            self.touch(order, effects)
        elif order.parts_done == order.parts:
            self.move(order, Event.PARTS_DONE, effects)
        elif order.is_cancelled:
            self.move(order, Event.PARTS_CANCELLED, effects, OrderReason.PARTS_CANCELLED(
                why=order.why, done=order.parts_done, parts=order.parts))
        else:
            self.move(order, Event.PARTS_FAILED, effects,
                      OrderReason.PARTS_FAILED(done=order.parts_done, parts=order.parts))

    # Loads

    def _move_load(self, order, before):
        """Note where a load is after a step from `before`, as releases without a ledger did."""
        if order.state == State.TO_DROP and before in (State.PICKING, State.PICK_IN_DOUBT):
            self.slots.take(order.place('pick'))
        elif order.state == State.LEG_DONE and before in (State.DROPPING, State.DROP_IN_DOUBT):
            self.slots.put(order.place('drop'), order.load)
        elif order.state == State.SET_DOWN:
            self.slots.put(order.refuge, order.load)

    def _put_back_wrong_load(self, order, effects):
        """Have a load set down that the order does not name; the order then waits for its own."""
        pick = order.place('pick')
        order.attempts += 1
        order.refuge = '' if self.slots.why_taken(pick, order.order_id) else pick
        order.why = OrderReason.FOUND_OTHER_LOAD(robot=order.robot, place=pick,
                                                 load=order.wrong_load)
        self.move(order, Event.HAND_OVER, effects, order.why)

    def _choose_refuge(self, order, event):
        """Choose where the load is set down: where it was, if that is free; else it is open."""
        order.misses = order.held_ms = 0
        if event == Event.HAND_OVER:
            order.follow = int(Event.HANDED_OVER)
        else:
            order.follow = int(event)
            pick = order.place('pick')
            order.refuge = '' if self.slots.why_taken(pick, order.order_id) else pick
        self.index_order(order)

    def _load_is_down(self, order, effects):
        """Go on after a load was set down."""
        place, order.refuge = order.refuge, ''
        event = Event.CANCELLED if order.is_cancelled else Event(order.follow)
        order.follow = 0
        if order.wrong_load:
            reason, order.wrong_load = order.why, None
            if event == Event.HANDED_OVER:
                order.why = ''
            self.move(order, event, effects, reason)
            return
        if event == Event.HANDED_OVER:
            order.source, order.attempts, order.step = place, 0, 0
        self.move(order, event, effects, OrderReason.LOAD_PUT_BACK(why=order.why, place=place)
                  if place else OrderReason.LOAD_SET_DOWN(why=order.why))


def _forget_setbacks(order: OrderRecord, before: State) -> None:
    """Drop the time-outs and failures of an order that its step from `before` has ended."""
    if order.state == State.LEG_DONE or (
            order.state == State.TO_DROP and before in load_moves.PICKING):
        order.waited_ms = 0
    if order.state not in (State.TO_DROP, State.AT_DROP, State.DROPPING):
        order.left_places, order.drop_failure = (), None
    if order.state in (State.LEG_DONE, State.SET_DOWN, State.WAITING) or order.state in saga.ENDED:
        order.has_freed_pick = False
