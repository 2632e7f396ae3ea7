# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Log entries in words and as JSON, for people and tools.

An event that has no sentence of its own here is told by the audit text of its operator command, or
else by its name and fields.
"""

from dataclasses import fields, is_dataclass
from datetime import datetime, timezone
import json
from typing import Dict, NamedTuple

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.keeper import ABSENT
from robot_swarm_orch.domain.load_reports import Finding
from robot_swarm_orch.domain.operator_commands import descriptor_of_event
from robot_swarm_orch.domain.orders import LogLine, OrderKind, OrderState
from robot_swarm_orch.domain.restore_points import is_restore_point
from robot_swarm_orch.domain.work_history import describe
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.raft import CONFIG, NORMAL
from robot_swarm_orch.raft.members import unpack_members
from robot_swarm_orch.site.node_names import lane_name, node_label, node_labels, with_node_names
from robot_swarm_orch.types import CommandKind, Outcome
from robot_swarm_orch.util.codec import unpack
from robot_swarm_orch.util.wording import counted

TEXT_MAX = 256
_JSON_MAX = 1 << 20  # clients reject a longer line


def events_of(entry) -> tuple:
    """Return the events of a raft.Entry, or one that stands for what is not readable as such."""
    if entry.kind == NORMAL:
        try:
            return unpack(entry.data).events
        except WireError as error:
            return (_Other('Unreadable', f'this release cannot read the entry: {error}'),)
    if entry.kind == CONFIG:
        members = unpack_members(entry.data)
        learners = f', learners {_named(members.learners)}' if members.learners else ''
        return (_Other('GroupChanged', f'voters {_named(members.voters)}{learners}'),)
    return (_Other('TermBegan', f'term {entry.term} begins'),)


def event_at(known: tuple, position: int):
    """Return one of `events_of`."""
    return known[min(position, len(known) - 1)]


class _Other(NamedTuple):
    """What is told of an entry that holds no events."""

    kind: str
    text: str


def line_of(entry, ros_time_ms: int, position: int, event, why_not: str, changes,
            details=None, site=None) -> LogLine:
    """
    Return the line of an event of an entry; `changes` is what it did to orders.

    details: by order id, the full status after the entry (`order_details.py`). site: names the
    nodes in the text; the JSON has their numbers.
    """
    values = _plain(event) if is_dataclass(event) else {}
    if why_not:
        values['why_not'] = why_not
    if changes:
        values['orders'] = [
            {'order_id': change.order_id, 'state': OrderState(change.state).name,
             'robot': change.robot, 'reason': change.reason} for change in changes]
    text = json.dumps({**values, 'statuses': {
        change.order_id: details.get(change.order_id) for change in changes}}) if details else ''
    order_id, robot = getattr(event, 'order_id', ''), getattr(event, 'robot', '')
    for change in changes:
        order_id, robot = order_id or change.order_id, robot or change.robot
    return LogLine(
        entry.index, position, 0.001 * ros_time_ms, entry.term, kind_of(event),
        _shortened(_sentence(event, why_not, changes, site)), order_id, robot, who_of(event),
        text if 0 < len(text) <= _JSON_MAX else json.dumps(values))


def gap_line(first: int, last: int) -> LogLine:
    """Return the line that says that entries are missing."""
    text = (f'entries from {first} on were lost: the fleet was restored from a backup'
            if is_restore_point(last) else f'entries {first} to {last} are missing here: this '
            'replica received a snapshot instead, or could not store them')
    return LogLine(first, 0, 0.0, 0, 'Gap', text,
                   json=json.dumps({'first': first, 'last': last}))


def pending_line(first: int, last: int) -> LogLine:
    """Return the line that reports entries which this replica may be able to give later."""
    return LogLine(first, 0, 0.0, 0, 'Gap', f'entries {first} to {last} cannot be read now: '
                   'writing the event log has failed. `swarm doctor` shows why',
                   json=json.dumps({'first': first, 'last': last, 'pending': True}))


def kind_of(event) -> str:
    """Return the name of an event."""
    return event.kind if isinstance(event, _Other) else type(event).__name__


def who_of(event) -> str:
    """Return which person or client acted, '' if nobody did."""
    return getattr(event, 'operator_id', '') or getattr(event, 'client', '')


def _plain(event) -> Dict[str, object]:
    """Return an event's fields as JSON can carry them."""
    values = event.flat() if isinstance(event, events.OrderPlaced) else {
        item.name: getattr(event, item.name) for item in fields(event)}
    return {name: _jsonable(value) for name, value in values.items()}


def _jsonable(value):
    if isinstance(value, (tuple, list)):
        return [_jsonable(item) for item in value]
    if isinstance(value, bytes):
        return value.hex()
    return _plain(value) if is_dataclass(value) else value


def names_nodes(event) -> bool:
    """Return whether an event's line depends on the site."""
    return type(event) in _ABOUT_NODES


def rejection_text(event, why_not: str, site) -> str:
    """Return why the fleet state rejected an event, with nodes by name."""
    return with_node_names(site, why_not) if names_nodes(event) else why_not


def _sentence(event, why_not, changes, site):
    """Return an event and what came of it in words."""
    if isinstance(event, _Other):
        return event.text
    words = (_ABOUT_NODES[type(event)](event, site) if type(event) in _ABOUT_NODES
             else _WORDS.get(type(event), _any_words)(event))
    if why_not:
        what = (f'the request to {_REQUESTS[type(event)](event)}' if type(event) in _REQUESTS
                else f'"{words}"')
        return f'{what} had no effect: {rejection_text(event, why_not, site)}'
    told = [f'state of order {change.order_id}: {OrderState(change.state).name}'
            for change in changes if not isinstance(event, events.OrderPlaced)]
    return '; '.join([words, *told])


def _shortened(text):
    return text if len(text) <= TEXT_MAX else text[:TEXT_MAX - 3] + '...'


def _any_words(event):
    values = _plain(event)
    if command := descriptor_of_event(kind_of(event), values):
        return command.audit_text(values)
    told = (f'{item.name} {getattr(event, item.name)}' for item in fields(event)
            if getattr(event, item.name) not in ('', (), None))
    return f'{type(event).__name__}: {", ".join(told)}'


def _name(enumeration, number):
    """Return the name of a number, or the number."""
    try:
        return enumeration(number).name
    except ValueError:
        return str(number)


def _named(names) -> str:
    return ', '.join(map(str, names))


def _ways(event, site) -> str:
    told = [node_label(site, node) for node in event.nodes]
    told += [f'lane {lane_name(site, *edge)}' for edge in event.edges]
    return _named(told)


def _because(reason) -> str:
    return f' ({reason})' if reason else ''


def _in(area) -> str:
    return f' in {area}' if area else ''


def _placed(event) -> str:
    way = ' -> '.join(filter(None, (event.pick, event.drop)))
    return f'order {event.order_id} is accepted: {_name(OrderKind, event.kind)} {way}'.rstrip()


def _cleared(event, site) -> str:
    still = f'; it still blocks {node_labels(site, event.occupied)}' if event.occupied else ''
    return f'{event.robot} is cleared{still}'


def _amended(event) -> str:
    told = [f'priority {event.priority}'] * (event.priority >= 0)
    if event.deadline_s >= 0.0:
        told.append('new deadline' if event.deadline_s else 'no deadline')
    return f'order {event.order_id} is amended: {_named(told) or "nothing"}'


def _slot_set(event) -> str:
    load = f' {event.load_id}' if event.load_id else ''
    return f'{event.place} holds ' + (f'a load{load}' if event.is_occupied else 'no load')


def _whom(event) -> str:
    return event.robot or (f'area {event.area}' if event.area else 'the fleet')


def _pause_set(event) -> str:
    return f'{_whom(event)} is {"paused" if event.is_paused else "resumed"}'


def _restored(event) -> str:
    since, until = (
        f'{datetime.fromtimestamp(time_s, timezone.utc):%Y-%m-%d %H:%M:%S} UTC' if time_s else name
        for time_s, name in ((event.lost_from_s, 'the backup'), (event.lost_until_s, 'now')))
    return f'the fleet was restored from a backup: what happened from {since} to {until} is lost'


def _acked(event) -> str:
    outcome = _OUTCOMES.get(event.outcome) or f'reports {_name(Outcome, event.outcome)}'
    reason = event.reason
    if report := reason.load_report:
        reason = _FINDINGS[report.finding] + (f' ({report.load_id})' if report.load_id else '')
    return f'{event.robot} {outcome}{_because(reason)}'


_FINDINGS = {
    Finding.NO_LOAD: 'it found no load', Finding.PLACE_OCCUPIED: 'it found the place occupied',
    Finding.WRONG_LOAD: 'it found another load', Finding.LOAD_READ: 'it read the id of the load',
}

_OUTCOMES = {
    Outcome.DONE: 'completed its last command', Outcome.FAILED: 'failed its last command',
    Outcome.REJECTED: 'rejected its last command',
    Outcome.IN_DOUBT: 'cannot tell whether its last command was completed',
}

_REQUESTS = {
    events.WaitConfirmed: lambda e: f'confirm wait {e.wait} of order {e.order_id}',
    events.PauseSet: lambda e: f'{"pause" if e.is_paused else "resume"} {_whom(e)}',
    events.DrainSet: lambda e: f'{"drain" if e.is_drained else "undrain"} {e.robot}',
    events.ManualSet: lambda e: (
        f'switch {e.robot} to {"manual" if e.is_manual else "automatic"} mode'),
}

_ABOUT_NODES = {
    events.Enrolled: lambda e, site: f'{e.robot} is enrolled at {node_label(site, e.node)}',
    events.Cleared: _cleared,
    events.WayBlocked: lambda e, site: f'blocked: {_ways(e, site)}',
    events.WayUnblocked: lambda e, site: f'unblocked: {_ways(e, site)}',
}

_WORDS = {
    events.SiteLaid: lambda e: f'the roadmap is initialized: {e.node_count} nodes',
    events.BootRegistered: lambda e: (
        f'{e.robot} is offline, and must load the new site before it moves' if e.boot_id == ABSENT
        else f'{e.robot} has started'),
    events.RobotLost: lambda e: f'{e.robot} timed out and is marked as lost',
    events.RobotFound: lambda e: f'{e.robot} is back online',
    events.OrderPlaced: _placed,
    events.TaskAssigned: lambda e: f'order {e.order_id} is assigned to {e.robot}{_because(e.why)}',
    events.CommandSent: lambda e: (
        f'{e.robot} is sent the command {_name(CommandKind, e.kind)} at {e.place}'),
    events.CommandAcked: _acked,
    events.Settled: lambda e: (
        f'settled: the step of {e.robot} {"happened" if e.happened else "did not happen"}'),
    events.OrdersForgotten: lambda e: 'ids of old orders have expired',
    events.OrderCancelled: lambda e: f'cancellation of order {e.order_id} is requested',
    events.OrderAmended: _amended,
    events.SlotsLaid: lambda e: (
        f'occupancy is tracked for {counted(len(e.places), "place")} (capacity: one load)'),
    events.SlotSet: _slot_set,
    events.FleetRestored: _restored,
    events.LostWorkReported: lambda e: (
        f'{e.robot} {describe(e.kind, e.outcome)} of order {e.order_id} before the restore'),
    events.LostWorkChecked: lambda e: f'the work of {e.robot} before the restore is checked',
    events.LedgerOpened: lambda e: 'the load ledger is opened',
    events.ReasonCodesEnabled: lambda e: 'reasons are stored as codes from here on',
    events.SequenceBindingEnabled: lambda e: 'a sequence keeps its robot from here on',
    events.DifferenceResolved: lambda e: f'{e.difference} of the stock is resolved' + (
        f': its load is at {e.place}' if e.place else ''),
    events.OrderRedirected: lambda e: (
        f'order {e.order_id} is redirected to {e.place}{_because(e.reason)}' if e.place
        else f'order {e.order_id} gives up the place that was chosen for its drop'),
    events.PlaceChosen: lambda e: (
        f'{e.place} is chosen for the {e.step} of order {e.order_id}{_because(e.reason)}'),
    events.WaitConfirmed: lambda e: f'wait {e.wait} of order {e.order_id} is confirmed',
    events.WaitTimedOut: lambda e: f'wait {e.wait} of order {e.order_id} has timed out',
    events.ButtonPressed: lambda e: f'button {e.button} is pressed for order {e.order_id}',
    events.OrderHeld: lambda e: (
        f'order {e.order_id} ' + (f'is on hold: {e.reason}' if e.reason else 'can continue')),
    events.OrderGivenUp: lambda e: f'order {e.order_id} is aborted{_because(e.reason)}',
    events.LoadHandedOver: lambda e: (
        f'the load of order {e.order_id} is handed over at {e.place}{_because(e.reason)}'),
    events.TaskPreempted: lambda e: f'order {e.by} preempts order {e.order_id} on {e.robot}',
    events.OrderReleased: lambda e: (
        f'order {e.order_id} is taken from {e.robot}{_because(e.reason)}'),
    events.RobotDiverted: lambda e: (
        f'{e.robot} is diverted to {e.place}{_because(e.reason)}' if e.place
        else f'{e.robot} continues its order'),
    events.EnergyMeasured: lambda e: (
        f'new consumption estimates for {counted(len(e.robots), "robot")}; chargers without '
        f'current: {_named(e.failed_chargers) or "none"}'),
    events.PickMoved: lambda e: (
        f'order {e.order_id} fetches the dug load {e.load_id} from {e.place}' if e.place
        else f'order {e.order_id} waits for the dug load {e.load_id}'),
    events.LanesDivided: lambda e: 'places that are reached from the exit: ' + _named(
        [f'{count} of {lane}' for lane, count in e.exit_sides]),
    events.PickPlaceFreed: lambda e: f'the load of order {e.order_id} has left its deep lane',
    events.PauseSet: _pause_set,
    events.DrainSet: lambda e: (
        f'{e.robot} is {"drained" if e.is_drained else "no longer drained"}'),
    events.ManualSet: lambda e: (
        f'{e.robot} is {"in manual mode" if e.is_manual else "back in automatic mode"}'),
    events.LoadStranded: lambda e: f'the load of {e.robot} was left at {e.place}',
    events.DependenciesRepaired: lambda e: (
        'orders that wait for a rescue of an earlier release now follow its outcome'),
    events.RepetitionWithdrawn: lambda e: f'order {e.order_id} was dated by a wrong clock',
    events.OrderRepeated: lambda e: f'order {e.order_id} is due; its next repetition is scheduled',
    events.OrderSplit: lambda e: f'order {e.order_id} is split into {len(e.parts)} parts',
    events.DeadlinesMissed: lambda e: (
        f'deadline missed: order{"s" * (len(e.order_ids) > 1)} {_named(e.order_ids)}'),
    events.AlarmRaised: lambda e: (
        f'ALARM{_in(e.area)}: {e.text}{_because(e.why)}, raised by {e.source or "unknown"}: '
        'robots go to refuges'),
    events.AlarmEnded: lambda e: (
        f'the alarm{_in(e.area)} has ended{_because(e.why)}: work resumes'),
    events.AlarmCovered: lambda e: (
        f'alarms in areas close {counted(len(e.lanes), "lane")} and hold '
        f'{_named(e.robots) or "no robot"}'),
    events.SchedulePaused: lambda e: (
        f'the schedule of {e.order_id} is {"paused" if e.is_paused else "resumed"}'),
    events.PanelsHeard: lambda e: f'fire panels are back online: {_named(e.panels)}',
    events.Noted: lambda e: f'attempted: {e.what}; {e.result}',
    events.RobotsDrove: lambda e: (
        f'{counted(len(e.robots), "robot")} drove '
        f'{0.001 * sum(one[1] for one in e.robots):.1f} km in total since the last record, with '
        + counted(sum(sum(one[2:]) for one in e.robots), 'stop')),
    events.SiteProposed: lambda e: (
        f'site change proposed{_because(e.note)}: it removes {len(e.gone)} nodes and '
        f'{len(e.closing)} lanes' + (f', and the places {_named(e.places)}' if e.places else '')),
    events.SiteTold: lambda e: 'the site change is sent to the robots',
    events.SiteTaken: lambda e: (
        ('not affected by' if any(boot == ABSENT for _, boot in e.robots) else 'switched to')
        + f' the new site version: {_named(robot for robot, _ in e.robots)}'),
    events.SiteOpened: lambda e: 'all robots have the new site version: it is active',
    events.PlacesRenamed: lambda e: 'renamed to match the site file: ' + _named(
        f'{before} is {name}' for before, name in e.places + e.areas),
}
