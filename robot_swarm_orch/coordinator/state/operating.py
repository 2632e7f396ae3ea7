# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""People's acts as events of the log, and why some can't be done on this site."""

from robot_swarm_orch.coordinator.intake import why_no_load_place
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.order_acts import unknown_words
from robot_swarm_orch.site.named_areas import part_named, part_names
from robot_swarm_orch.site.node_names import node_label
from robot_swarm_orch.types import (
    Alarm, AlarmEnd, Amendment, AuditNote, Blockage, Cancellation, Clearance, Confirmation, Drain,
    Enrolment, Pause, Settlement, SlotWord, Stranding, Takeover)
from robot_swarm_orch.util.spelling import did_you_mean


def event_of(act, site):
    """
    Return (event, '') of an act (`domain/operator_commands.py`), or (None, why it can't be done).

    Acts on the group of coordinators are not the fleet's (`coordinator/replication/group.py`).
    """
    why_not = _WHY_NOT.get(type(act), _nothing)(act, site)
    make = _EVENTS.get(type(act))
    if make is None:
        why_not = f'{type(act).__name__} is not supported by this coordinator'
    return (None, why_not) if why_not else (make(act), '')


def events_of(acts, robots, site):
    """Return (events, '') of acts on some of these robots, or ((), why none of them is done)."""
    unknown = next((act.robot for act in acts if act.robot not in robots), '')
    if unknown:
        return (), f'{unknown} is unknown, so nothing was done' + did_you_mean(unknown, robots)
    made = [event_of(act, site) for act in acts]
    why_not = next((why_not for _, why_not in made if why_not), '')
    return ((), why_not) if why_not else (tuple(event for event, _ in made), '')


def why_unknown(event, state, is_coming):
    """
    Return why an event is about an order that a FleetState does not know, '' if it is not.

    is_coming(order_id): whether an order was handed in and is not committed yet.
    """
    if not isinstance(event, (events.OrderCancelled, events.OrderAmended, events.WaitConfirmed)):
        return ''
    known = state.order(event.order_id) is not None or is_coming(event.order_id)
    return '' if known else unknown_words(state, event.order_id)


def _nothing(act, site):
    return ''


def _why_no_street(act, site):
    wrong = [edge for edge in act.edges if not site.is_edge(*edge)]
    if not wrong:
        return ''
    return f'no lane leads from {node_label(site, wrong[0][0])} to {node_label(site, wrong[0][1])}'


def _why_no_area(act, site):
    if not act.area or part_named(act.area, site) is not None:
        return ''
    return f'unknown area {act.area!r}' + did_you_mean(act.area, part_names(site))


def _why_no_place(act, site):
    return why_no_load_place(act.place, site)


def _block(act):
    return (events.WayBlocked if act.is_blocked else events.WayUnblocked)(
        tuple(sorted(set(act.nodes))), tuple(sorted(set(act.edges))), act.operator_id)


def _why_not_there(act, site):
    if act.node not in site.barred_to(act.robot):
        return ''
    return (f'{act.robot} is not allowed at {site.node_names[act.node]}, which is only for '
            f'{" and ".join(sorted(site.only[act.node]))}: put it elsewhere')


_WHY_NOT = {Enrolment: _why_not_there, Blockage: _why_no_street, Pause: _why_no_area,
            Stranding: _why_no_place, SlotWord: _why_no_place}

_EVENTS = {
    Enrolment: lambda act: events.Enrolled(act.robot, act.node, act.operator_id, stays=True),
    Clearance: lambda act: events.Cleared(
        act.robot, tuple(sorted(set(act.occupied))), act.operator_id),
    Settlement: lambda act: events.Settled(act.robot, act.happened, act.operator_id),
    Blockage: _block,
    Cancellation: lambda act: events.OrderCancelled(act.order_id, act.operator_id),
    Confirmation: lambda act: events.WaitConfirmed(act.order_id, act.wait, act.operator_id),
    Amendment: lambda act: events.OrderAmended(
        act.order_id, act.priority, act.deadline_s, act.operator_id),
    Pause: lambda act: events.PauseSet(act.robot, act.area, act.is_paused, act.operator_id),
    Drain: lambda act: events.DrainSet(act.robot, act.is_drained, act.operator_id),
    Takeover: lambda act: events.ManualSet(act.robot, act.is_manual, act.operator_id),
    Stranding: lambda act: events.LoadStranded(act.robot, act.place, act.operator_id),
    SlotWord: lambda act: events.SlotSet(
        act.place, act.is_occupied, act.load_id, act.operator_id),
    Alarm: lambda act: events.AlarmRaised(
        act.source or act.operator_id, act.text, act.why, act.operator_id),
    AlarmEnd: lambda act: events.AlarmEnded(act.why, act.operator_id),
    AuditNote: lambda act: events.Noted(act.what, act.result, act.operator_id),
}
