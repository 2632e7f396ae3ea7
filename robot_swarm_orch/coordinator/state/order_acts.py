# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What people and the leader do about orders, as the fleet state applies it.

Each function takes the FleetState, the event and the Effects, and returns '' when done, else why
not; what is refused changes nothing. What an order does next is the saga's business: here stands
who may say what, and when.
"""

from dataclasses import replace

from robot_swarm_orch.coordinator.state import (
    derived_orders, earlier_rules, events, lane_stock, lost_period, order_dependencies, saga,
    stock_commands)
from robot_swarm_orch.coordinator.state.events import EARLIER_RULES, RULES
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.load_following import move_pick
from robot_swarm_orch.coordinator.state.load_places import note_claim, note_word
from robot_swarm_orch.coordinator.state.order_forms import record_of
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.domain.loads import LoadState
from robot_swarm_orch.domain.order_reasons import OrderReason, UNKNOWN_PLACE
from robot_swarm_orch.domain.recurrence import series_of
from robot_swarm_orch.types import OrderKind

_CHOOSES_IN = {'pick': (State.TO_PICK,), 'drop': (State.TO_DROP, State.AT_DROP),
               'visit': (State.GOING, State.TO_WORK)}
_DERIVED_BY = {EARLIER_RULES: earlier_rules, RULES: derived_orders}


def unknown_words(state, order_id) -> str:
    """Return the answer to who wants to change an order that is not known."""
    if order_id in state.ties.groups or order_id in state.ties.ended:
        return OrderReason.ORDER_IS_GROUP(order=order_id)
    return OrderReason.ORDER_UNKNOWN(order=order_id)


def place(state, event, effects) -> str:
    """Apply an OrderPlaced."""
    if state.order(event.order_id) is None:
        order = record_of(event, state.time_ms)
        state.accept(order, effects)
        note_claim(state, order, effects)
        lost_period.cancel_repetition(state, order.order_id, effects)  # reported since its intake
    else:
        effects.orders.append(event.order_id)
    return ''


def assign(state, event, effects) -> str:
    """Apply a TaskAssigned."""
    order = state.live.get(event.order_id)
    why_not = ''
    if order is None or order.state != State.WAITING:
        why_not = 'the order is not waiting'
    elif not state.is_idle(event.robot):
        why_not = 'the robot is not idle'
    elif event.robot in state.pauses.drained:
        why_not = 'the robot is drained'
    elif order.only_robot not in ('', event.robot):
        why_not = 'the order is for another robot'
    else:
        why_not = state.why_not_ready(order, event.drop)
    effects.marks.append(('refused' if why_not else 'assigned', event.order_id))
    if why_not:
        return why_not
    record = state.robots[event.robot]
    record.open, record.order_id = None, order.order_id
    order.robot, order.chosen, order.target = event.robot, event.why, event.drop
    order.held_ms = 0
    state.begin_leg(order, effects)
    return ''


def settle(state, event, effects) -> str:
    """Apply a Settled."""
    record = state.robots.get(event.robot)
    order = state.live.get(record.order_id) if record else None
    if order is None or order.state not in saga.IN_DOUBT:
        return f'no step of {event.robot} is in doubt'
    if event.happened and state.ledger.is_open and (
            why_not := stock_commands.why_not_settle(state, order)):
        return why_not
    state.move(order, Event.HAPPENED if event.happened else Event.DID_NOT_HAPPEN, effects)
    return ''


def forget(state, event, effects) -> str:
    """Apply an OrdersForgotten."""
    state.ended.forget(event.before_ms, event.keep)
    if state.lost_period:
        state.lost_period.forget(event.before_ms)
    return ''


def cancel(state, event, effects) -> str:
    """Apply an OrderCancelled."""
    order = state.order(event.order_id)
    if order is None:
        return unknown_words(state, event.order_id)
    if order.state == State.CANCELLED:
        return ''
    if order.state in saga.ENDED:
        return state.ended_words(order)
    if order.state in saga.TOO_LATE:
        return f'order {order.order_id} cannot be cancelled: {saga.TOO_LATE[order.state]}'
    state.cancel(order, OrderReason.CANCELLED_BY(operator=event.operator_id) if event.operator_id
                 else OrderReason.CANCELLED(), effects)
    return ''


def why_no_priority(priority: int) -> str:
    """Return why an amendment's priority is invalid, '' if it is not."""
    return f'priority {priority} must be between 0 and 255' if priority > 255 else ''


def amend(state, event, effects) -> str:
    """Apply an OrderAmended."""
    order = state.live.get(event.order_id)
    if order is None:
        ended = state.ended.get(event.order_id)
        return unknown_words(state, event.order_id) if ended is None else state.ended_words(ended)
    if why_not := why_no_priority(event.priority):
        return why_not
    for one in (order, *state.parts_of(order)):
        if event.priority >= 0:
            one.spec = replace(one.spec, priority=event.priority)
        if event.deadline_s >= 0.0:
            one.spec, one.is_late = replace(one.spec, deadline_s=event.deadline_s), False
        state.touch(one, effects)
        effects.marks.append(('amended', one.order_id))
    return ''


def miss_deadlines(state, event, effects) -> str:
    """Apply a DeadlinesMissed."""
    for order_id in event.order_ids:
        order = state.live.get(order_id)
        if order is not None and not order.is_late:
            order.is_late = True
            state.touch(order, effects)
            effects.marks.append(('late', order_id))
    return ''


def redirect(state, event, effects) -> str:
    """Apply an OrderRedirected."""
    order = state.live.get(event.order_id)
    if order is None or Event.REDIRECTED not in saga.TRANSITIONS[order.state]:
        return 'the order is not en route with a load or to a work place'
    why_not = state.slots.why_taken(event.place, order.order_id)
    if why_not:
        return why_not
    state.leave_drop_place(order)
    if order.state in saga.SETTING_DOWN:
        order.refuge = event.place
    else:
        order.target = event.place
    state.move(order, Event.REDIRECTED, effects, event.reason)
    return ''


def hold(state, event, effects) -> str:
    """Apply an OrderHeld."""
    order = state.live.get(event.order_id)
    if order is None or order.state not in (State.WAITING, State.TO_DROP, State.AT_DROP):
        return 'the order is not waiting for a place'
    if event.reason:
        order.held_ms = order.held_ms or max(1, state.time_ms)
    else:
        order.held_ms = 0
    order.reason = event.reason or order.wait_reason
    state.touch(order, effects)
    return ''


def choose_place(state, event, effects) -> str:
    """Apply a PlaceChosen."""
    order, is_pick = state.live.get(event.order_id), event.step == 'pick'
    if (order is None or order.leg != event.leg or not order.place_group(event.step)
            or order.state not in _CHOOSES_IN[event.step]):
        return 'the order has no such place to choose now'
    slots = state.slots
    # Up to 0.4.0 a station had no queue, and logs of that time replay so.
    may_queue = (state.binds_sequences and event.place not in slots.places
                 and order.leg_kind != OrderKind.PARK)
    why_not = '' if may_queue else slots.why_reserved(event.place, order.order_id)
    why_not = why_not or event.step != 'visit' and (
        slots.why_no_load if is_pick else slots.why_taken)(event.place, order.order_id)
    if why_not:
        return why_not
    reason = event.reason and OrderReason.OTHER_PLACE(
        step=event.step, place=event.place, why=event.reason)
    if event.step == 'drop':
        state.leave_drop_place(order)
        order.target = event.place
        state.move(order, Event.REDIRECTED, effects, reason)
        return ''
    if is_pick:
        order.origin, order.found_load = event.place, slots.loads.get(event.place, '')
    else:
        order.target = event.place
        state.robots[order.robot].parking = state.parking_for(order)
    order.reason = reason
    state.index_order(order)
    state.touch(order, effects)
    return ''


def confirm(state, event, effects) -> str:
    """Apply a WaitConfirmed; repeating the last one succeeds and changes nothing."""
    order = state.order(event.order_id)
    if order is None:
        return unknown_words(state, event.order_id)
    if 0 < event.wait == order.confirmed:
        return ''
    why_not = _why_no_wait(state, order, event.wait)
    if not why_not:
        order.confirmed = event.wait
        _end_wait(state, order, effects, OrderReason.CONFIRMED_BY(operator=event.operator_id)
                  if event.operator_id else OrderReason.CONFIRMED())
    return why_not


def time_out(state, event, effects) -> str:
    """Apply a WaitTimedOut."""
    order = state.live.get(event.order_id)
    if order is None or _why_no_wait(state, order, event.wait):
        return 'the wait has ended'
    reason = OrderReason.NOT_CONFIRMED(place=order.place(order.wait_step),
                                       timeout_s=order.confirm.timeout_s)
    if order.confirm.on_timeout == 'continue':
        _end_wait(state, order, effects, OrderReason.CONTINUED(why=reason))
        return ''
    order.why = reason
    state.move(order, Event.GAVE_UP if order.state == State.AT_DROP else Event.TIMED_OUT, effects,
               reason)
    return ''


def _why_no_wait(state, order, wait):
    """Return why an order is not in the wait with this number, '' if it is."""
    if order.state in saga.ENDED:
        return state.ended_words(order)
    if not order.wait_ms:
        return f'order {order.order_id} is not waiting for a confirmation'
    return '' if wait == order.waits else (
        f'confirmation {wait} is not the one that order {order.order_id} needs: it '
        + order.wait_reason)


def _end_wait(state, order, effects, reason):
    """Let an order go on: with its command, or with the next leg if the wait was all of this."""
    if order.leg_kind == OrderKind.GO or order.state == State.WORKING:
        state.move(order, Event.WAIT_OVER, effects, reason)
    else:
        state.stop_waiting(order)
        order.reason = reason
        state.touch(order, effects)


def give_up(state, event, effects) -> str:
    """Apply an OrderGivenUp."""
    order = state.live.get(event.order_id)
    if order is None or Event.GAVE_UP not in saga.TRANSITIONS[order.state]:
        return 'the order can no longer be aborted'
    order.why = event.reason
    state.move(order, Event.GAVE_UP, effects, event.reason)
    return ''


def hand_over(state, event, effects) -> str:
    """Apply a LoadHandedOver."""
    order = state.live.get(event.order_id)
    if order is None or Event.HAND_OVER not in saga.TRANSITIONS[order.state]:
        return 'no load of this order is in transit'
    why_not = state.slots.why_taken(event.place, order.order_id)
    if why_not:
        return why_not
    order.why, order.refuge = event.reason, event.place
    state.move(order, Event.HAND_OVER, effects, event.reason)
    return ''


def preempt(state, event, effects) -> str:
    """Apply a TaskPreempted; finished legs bind an order to its robot."""
    order, other = state.live.get(event.order_id), state.live.get(event.by)
    if (order is None or order.robot != event.robot or order.leg
            or Event.PREEMPTED not in saga.TRANSITIONS[order.state]):
        return 'the order can no longer be taken from this robot'
    if other is None or other.state != State.WAITING or other.priority <= order.priority:
        return 'no order of higher priority is waiting'
    state.move(order, Event.PREEMPTED, effects,
               OrderReason.PREEMPTED(robot=event.robot, order=event.by))
    return ''


def strand(state, event, effects) -> str:
    """Apply a LoadStranded: the order has failed, and a rescue order fetches its load."""
    record = state.robots.get(event.robot)
    order = state.live.get(record.order_id) if record is not None else None
    if order is None:
        return f'{event.robot} has no order'
    if Event.STRANDED not in saga.TRANSITIONS[order.state]:
        return (f'order {order.order_id} of {event.robot} is {State(order.state).name}: no load '
                'of it is on the robot or in doubt. If its device hangs, clear the robot first')
    if state.ledger.is_open and (
            why_not := stock_commands.strand(state, order, event.place, effects)):
        return why_not
    load, reason, rescue = order.load, OrderReason.LOAD_LEFT(place=event.place), None
    if event.place == UNKNOWN_PLACE:
        reason = OrderReason.LOAD_MISSING()
    if order.wrong_load:
        reason = OrderReason.FOUND_OTHER_LOAD(robot=order.robot, place=order.place('pick'),
                                              load=load)
    followers = []
    if is_to_go_on(order):
        rescue = _DERIVED_BY[event.rules].rescue_of(
            order, event.place, state.free_id(order.order_id), state.time_ms)
        if rescue is not None or event.rules == RULES:
            reason = (OrderReason.LOAD_ARRIVED(place=event.place) if rescue is None
                      else OrderReason.LOAD_RESCUED(place=event.place, rescue=rescue.order_id))
            followers = order_dependencies.dependents(state, order)
    for follower in followers:
        order_dependencies.redirect(state, follower, order.order_id,
                                    '' if rescue is None else rescue.order_id)
    state.move(order, Event.STRANDED, effects, reason)
    if not state.ledger.is_open:
        state.slots.put(event.place, load)
    note_word(effects, load, LoadState.STRANDED, event, order.order_id)
    if rescue is not None:
        if state.ledger.is_open:
            derived_orders.keep_label(order, rescue)
        state.accept(rescue, effects)
    for follower in followers if event.rules == RULES else ():
        for one in (follower, *state.parts_of(follower)):
            state.touch(one, effects)
    return ''


def is_to_go_on(order) -> bool:
    """Return whether an order has its own load, and is neither cancelled nor given up."""
    return not (order.is_cancelled or order.wrong_load) and order.follow != Event.GAVE_UP


def lost_by_earlier_rules(state, event) -> str:
    """Return what a LoadStranded would lose if earlier rules applied it, '' if nothing."""
    record = state.robots.get(event.robot)
    order = state.live.get(record.order_id) if record is not None else None
    if (order is None or Event.STRANDED not in saga.TRANSITIONS[order.state]
            or not is_to_go_on(order)):
        return ''
    if order.order_id in state.ties.followers:
        return f'the orders that depend on order {order.order_id}'
    earlier, present = (rules.rescue_of(order, event.place, '', 0)
                        for rules in (earlier_rules, derived_orders))
    if (earlier and legs_of(earlier)) != (present and legs_of(present)):
        return f'a leg or the parameters of order {order.order_id}'
    return f'the appointment of order {order.order_id}' if present and order.appointment_s else ''


def set_slot(state, event, effects) -> str:
    """Apply a SlotSet."""
    if event.place not in state.slots.places:
        return f'{event.place} is not a storage place of this site'
    if state.ledger.is_open:
        return stock_commands.set_slot(state, event, effects) or ''
    if event.is_occupied:
        state.slots.put(event.place, event.load_id)
        note_word(effects, event.load_id, LoadState.STANDS, event)
    else:
        note_word(effects, state.slots.loads.get(event.place, ''), LoadState.GONE, event)
        state.slots.take(event.place)
    return ''


def lay_slots(state, event, effects) -> str:
    """Apply a SlotsLaid."""
    state.slots.lay(event.places)
    return ''


def split(state, event, effects) -> str:
    """Apply an OrderSplit: the parts are orders of their own."""
    order = state.live.get(event.order_id)
    if order is None or order.state != State.WAITING or order.kind != OrderKind.INSPECT:
        return 'no such inspection is waiting'
    if order.parent or order.leg or len(event.parts) < 2 or not all(event.parts) or sorted(
            place for part in event.parts for place in part) != sorted(order.places):
        return 'the parts do not add up to the order'
    order.parts = len(event.parts)
    state.move(order, Event.SPLIT_UP, effects)
    for number, places in enumerate(event.parts, 1):
        state.accept(_DERIVED_BY[event.rules].part_of(order, number, places, state.time_ms),
                     effects)
    return ''


def repeat(state, event, effects) -> str:
    """Apply an OrderRepeated."""
    order = state.live.get(event.order_id)
    if order is None or not order.repeat:
        return 'no such repeating order'
    order.spec = replace(order.spec, repeat='')
    state.touch(order, effects)
    if order.is_paused:  # the pause passes on to the repetition that was just placed
        pause_schedule(state, events.SchedulePaused(order.order_id), effects)
        state.cancel(order, OrderReason.SKIPPED(), effects)
    return ''


def withdraw_repetition(state, event, effects) -> str:
    """Apply a RepetitionWithdrawn."""
    order = state.live.get(event.order_id)
    if order is None or not order.repeat:
        return 'no such repeating order'
    if order.is_paused:
        pause_schedule(state, events.SchedulePaused(order.order_id), effects)
    state.cancel(order, OrderReason.CLOCK_SET_BACK(), effects)
    return ''


def next_of_schedule(state, order_id) -> list:
    """Return the waiting orders that carry on the series of an id: one, or none."""
    series = series_of(order_id)
    return [state.live[one] for one in state.waiting
            if one.startswith(series) and series_of(one) == series and state.live[one].repeat]


def pause_schedule(state, event, effects) -> str:
    """Apply a SchedulePaused."""
    orders = next_of_schedule(state, event.order_id)
    for order in orders:
        order.is_paused = event.is_paused
        order.reason = OrderReason.SCHEDULE_PAUSED() if event.is_paused else ''
        state.touch(order, effects)
    return '' if orders else f'{event.order_id} does not repeat, or its schedule has ended'


APPLY = {
    events.OrderPlaced: place,
    events.TaskAssigned: assign,
    events.Settled: settle,
    events.OrdersForgotten: forget,
    events.OrderCancelled: cancel,
    events.OrderAmended: amend,
    events.OrderRedirected: redirect,
    events.PlaceChosen: choose_place,
    events.PickMoved: move_pick,
    events.WaitConfirmed: confirm,
    events.WaitTimedOut: time_out,
    events.OrderHeld: hold,
    events.OrderGivenUp: give_up,
    events.LoadHandedOver: hand_over,
    events.TaskPreempted: preempt,
    events.LoadStranded: strand,
    events.OrderSplit: split,
    events.OrderRepeated: repeat,
    events.RepetitionWithdrawn: withdraw_repetition,
    events.SchedulePaused: pause_schedule,
    events.DeadlinesMissed: miss_deadlines,
    events.SlotsLaid: lay_slots,
    events.SlotSet: set_slot,
    events.LanesDivided: lane_stock.divide,
    events.PickPlaceFreed: lane_stock.free_pick_place,
    events.DifferenceResolved: stock_commands.resolve,
}
"""The function that applies each of these events."""
