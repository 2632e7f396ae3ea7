# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Validates operator commands against the site and makes their log events, by descriptor."""

from dataclasses import fields

from robot_swarm_orch.coordinator.intake import why_no_load_place
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.order_acts import next_of_schedule, unknown_words
from robot_swarm_orch.domain.command_descriptor import Kind
from robot_swarm_orch.domain.operator_commands import descriptor_of
from robot_swarm_orch.site.named_areas import part_named, part_names
from robot_swarm_orch.site.node_names import node_label
from robot_swarm_orch.util.spelling import did_you_mean


def event_of(act, site):
    """
    Return (event, '') of an act (`domain/operator_commands.py`), or (None, why it can't be done).

    Acts on the group of coordinators are not the fleet's (`coordinator/replication/group.py`).
    """
    descriptor = descriptor_of(act)
    if descriptor is None or not descriptor.event:
        return None, f'{type(act).__name__} is not supported by this coordinator'
    values = {**vars(act), **descriptor.event_values(act)}
    for one in descriptor.arguments:
        value = values[one.name]
        if one.kind in _CHECKS and (value or not descriptor.is_optional(one)) and (
                why_not := _CHECKS[one.kind](value, site)):
            return None, why_not
        if one.kind in (Kind.NODES, Kind.LANES):
            values[one.name] = tuple(sorted(set(value)))
    if why_not := descriptor.check(act, site):
        return None, why_not
    event = getattr(events, descriptor.event)
    return event(**{one.name: values[one.name] for one in fields(event) if one.name in values}), ''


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
    if not hasattr(event, 'order_id'):
        return ''
    known = state.order(event.order_id) is not None or is_coming(event.order_id) or (
        isinstance(event, events.SchedulePaused) and next_of_schedule(state, event.order_id))
    return '' if known else unknown_words(state, event.order_id)


def _why_no_lane(lanes, site):
    return next((f'no lane leads from {node_label(site, start)} to {node_label(site, end)}'
                 for start, end in lanes if not site.is_edge(start, end)), '')


def _why_no_area(name, site):
    if part_named(name, site) is not None:
        return ''
    return f'unknown area {name!r}' + did_you_mean(name, part_names(site))


def _why_no_place(name, site):
    if name in site.places:
        return ''
    return f'unknown place {name!r}' + did_you_mean(name, site.places)


_CHECKS = {Kind.LANES: _why_no_lane, Kind.AREA: _why_no_area, Kind.PLACE: _why_no_place,
           Kind.LOAD_PLACE: why_no_load_place}
