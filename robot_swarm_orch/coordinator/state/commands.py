# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The commands of robots in the fleet state: which one is due, which was sent, what was answered.

A robot has at most one open command. A GO that its order no longer wants, since the order was
cancelled, taken away or sent elsewhere, is replaced: by what is wanted instead, which supersedes
it on the robot, or by a CANCEL, for which the robot stops. Anything else is waited for.

While an alarm holds a robot (`alarms.py`) its order calls for nothing. It is told to PARK at a
refuge instead, whatever it was driving for, and work that may be broken off is.
"""

from typing import Optional, Tuple

from robot_swarm_orch.coordinator.state import load_moves, saga
from robot_swarm_orch.coordinator.state.records import OpenCommand
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.domain.ack_reasons import AckCode
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import CommandKind

STEPS_AT_MOST = 250
"""Commands of one leg, until a person has to look; TaskCommand.step is eight bits wide."""

DRIVES = frozenset((CommandKind.GO, CommandKind.PARK))
"""Commands that a robot forgets when its program starts anew, and that a newer one supersedes."""

_AFTER_THE_PICK = saga.CARRYING | {State.DROPPING, State.SETTING_DOWN}


def wanted(state, name) -> Optional[Tuple[CommandKind, str]]:
    """Return (kind, place) of the command that a robot's order calls for, None if it does not."""
    order = state.live.get(state.robots[name].order_id)
    step = None if order is None else saga.STEPS.get(order.state)
    if step is None or order.wait_ms:
        return None
    kind, which = step
    place = order.place(which)
    if kind is None:
        work = order.present.work
        kind = (CommandKind.REPEATABLE_ACT if work.repeatable or work.waits_for_trigger
                else saga.WORK[order.leg_kind])
    if not place or kind == CommandKind.DROP and state.slots.why_taken(place, order.order_id):
        return None
    return kind, place


def is_loaded(state, name) -> bool:
    """Return whether a robot carries the load of its order, and is not setting it down."""
    order = state.live.get(state.robots[name].order_id)
    return order is not None and order.state in saga.CARRYING


def is_diverted(state, name) -> bool:
    """Return whether a loaded robot parks to charge, so that its order calls for nothing."""
    return (bool(state.robots[name].parking) and not state.alarms.holds(name)
            and is_loaded(state, name))


def is_outdated(state, name) -> bool:
    """Return whether a robot's open command is one that its order no longer wants."""
    record = state.robots[name]
    command = record.open
    if command is None or command.kind in (CommandKind.PARK, CommandKind.CANCEL):
        return False
    if command.order_id != record.order_id:
        return True
    if command.kind == CommandKind.REPEATABLE_ACT:  # a waitForTrigger may be confirmed elsewhere
        return state.live[record.order_id].state != State.WORKING
    return (command.kind == CommandKind.GO
            and wanted(state, name) != (command.kind, command.place))


def due(state, name) -> Optional[Tuple[CommandKind, str]]:
    """Return (kind, place) of the command to send to a robot now, None if there is none."""
    command = state.robots[name].open
    if (state.alarms.holds(name) or command is not None and not is_outdated(state, name)
            or is_diverted(state, name)):
        return None
    what = wanted(state, name)
    if command is not None and (what is None or command.kind not in DRIVES):
        return CommandKind.CANCEL, command.place
    return what


def send(state, event, effects) -> str:
    """Apply a CommandSent; return why not, '' if done."""
    record = state.robots.get(event.robot)
    if record is None:
        return 'the robot is unknown'
    step, target_seq, order_id = 0, 0, event.order_id
    if state.alarms.holds(event.robot):
        why_not = _why_not_in_alarm(state, event, record)
        if why_not:
            return why_not
        if event.kind == CommandKind.CANCEL:
            target_seq = record.open.seq
        else:
            record.parking = event.place
        state.tell_order(record, Event.LEFT, effects, OrderReason.IN_ALARM())
    elif event.kind == CommandKind.PARK:
        if order_id or record.open is not None or not _may_park(state, event):
            return 'the robot may not park there now'
        record.parking = event.place
    elif (event.kind, event.place) != due(state, event.robot):
        return 'this command is not due for the robot'
    elif event.kind == CommandKind.CANCEL:
        target_seq, order_id = record.open.seq, ''
    elif order_id != record.order_id:
        return 'another robot has the order'
    else:
        order = state.live[order_id]
        step = min(order.step, STEPS_AT_MOST)
        order.step = step + 1
        if event.kind in saga.SENDING:
            state.move(order, saga.SENDING[event.kind], effects)
    state.pauses.newcomers.discard(event.robot)
    record.command_seq += 1
    record.open = OpenCommand(event.command_id, record.command_seq, event.kind, event.node,
                              event.place, order_id, step, target_seq)
    effects.commands.append(event.robot)
    return ''


def _may_park(state, event):
    if is_diverted(state, event.robot):
        return event.place == state.robots[event.robot].parking
    return state.is_idle(event.robot) and not is_kept(state, event)


def is_kept(state, event):
    """Return whether the place of a PARK is kept for another robot."""
    return any(record.parking == event.place for name, record in state.robots.items()
               if name != event.robot)


def _why_not_in_alarm(state, event, record) -> str:
    """Return why a robot can't be told this while there is an alarm, '' if it can."""
    if event.order_id or event.kind not in (CommandKind.PARK, CommandKind.CANCEL):
        return 'orders are suspended during an alarm'
    command = record.open
    if event.kind == CommandKind.CANCEL:
        return '' if command is not None and may_break_off(command) else 'no command to stop'
    if not state.can_leave(event.robot):
        return 'the robot cannot leave now'
    return 'another robot is going there' if is_kept(state, event) else ''


def may_break_off(command) -> bool:
    """Return whether an open command is work at a device that can be done anew."""
    return command.kind not in saga.DOUBTFUL | DRIVES | {CommandKind.CANCEL}


def answer(state, event, effects) -> str:
    """Apply a CommandAcked; return why not, '' if done."""
    record = state.robots.get(event.robot)
    if record is None or record.open is None or record.open.seq != event.seq:
        return 'no such open command'
    outdated = is_outdated(state, event.robot)
    command, record.open = record.open, None
    means = saga.answer_event(command.kind, event.outcome, event.reason.code)
    failed = means != Event.STEP_DONE
    # A stop is no fault of the order or the robot. Coordinators before 0.5.0 count it as one.
    was_held = event.reason.code is AckCode.HELD and state.binds_sequences
    effects.closed.append((event.robot, failed and not was_held))
    order = None if outdated else state.live.get(command.order_id)
    if order is not None:
        means = means if was_held else _count_failure(order, means)
        found = command.kind in (CommandKind.ACT, CommandKind.REPEATABLE_ACT)
        reason = event.reason.for_order() if failed or found else ''
        if state.ledger.is_open:
            if report := event.reason.load_report:
                reason = load_moves.apply_report(state, order, means, report, effects) or reason
            if failed:
                is_drop = order.state == State.DROPPING and means == Event.STEP_FAILED
                order.drop_failure = reason if is_drop else None
        state.move(order, means, effects, reason)
    elif not record.order_id:
        if failed:
            record.parking = ''
        record.idle_ms = state.time_ms
    elif failed and command.kind == CommandKind.PARK and is_diverted(state, event.robot):
        record.parking = ''
    return ''


def _count_failure(order, means):
    """Count a failure; after the pick, give up repeating at some point."""
    if means not in (Event.STEP_FAILED, Event.NOT_STARTED):
        return means
    if order.state in _AFTER_THE_PICK:
        order.misses += 1
    else:
        order.attempts += 1
    if order.step >= STEPS_AT_MOST and Event.DOUBTED in saga.TRANSITIONS[order.state]:
        return Event.DOUBTED
    return means
