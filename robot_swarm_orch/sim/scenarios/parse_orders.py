# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the orders of a scenario, which have the fields of the HTTP API."""

from dataclasses import replace
from typing import Collection, List, Set, Tuple

from robot_swarm_orch.coordinator.intake import why_refused
from robot_swarm_orch.domain.action_parameters import (
    Parameters, parameters_of, why_no_value, Work)
from robot_swarm_orch.domain.confirmations import confirm_of
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.orders import ADDED_FIELDS
from robot_swarm_orch.sim.scenarios.model import TimedOrder
from robot_swarm_orch.sim.scenarios.parse_sites import Sites
from robot_swarm_orch.types import Leg, Order, OrderKind
from robot_swarm_orch.util.sections import ITEMS_MAX, Section

LEG_KEYS = ('kind', 'pick', 'drop', 'place', 'alternates', 'places', 'load_id', 'action',
            'repeatable', 'parameters', 'pick_parameters', 'drop_parameters', 'confirm')
FIELD_KEYS = ('order_id', *LEG_KEYS, 'legs', 'robot', 'load_mass_kg', 'tools', 'priority',
              'deadline', 'created_at', 'group', 'after', 'not_before', 'appointment', 'repeat',
              'trace_id', *ADDED_FIELDS)
ORDER_KEYS = ('at_s', 'every_s', *FIELD_KEYS)
_KINDS = {kind.name.lower(): kind for kind in OrderKind}


def parse_orders(top: Section, sites: Sites, robots: Collection[str], duration_s: float,
                 inspect_places_max: int) -> Tuple[TimedOrder, ...]:
    """Return the orders in the sequence of their submission."""
    parsed: List[Tuple[TimedOrder, Section]] = []
    for number, section in enumerate(top.items('orders', ORDER_KEYS), 1):
        order = parse_order(section, section.text('order_id', f'order-{number}'))
        at_s = section.moment('at_s', duration_s)
        reason = why_refused(order, sites.at(at_s), robots, inspect_places_max)
        if reason:
            raise section.error(words_of(reason))
        parsed += [(timed, section) for timed in _series(section, order, at_s, duration_s)]
    parsed.sort(key=lambda pair: pair[0].at_s)
    earlier: Set[str] = set()
    for timed, section in parsed:
        if timed.order.order_id in earlier or timed.order.order_id in robots:
            raise section.error(f'order_id {timed.order.order_id!r} is already the name of an '
                                'order or robot')
        for name in timed.order.after:
            section.known(name, earlier, 'earlier order')
        earlier.add(timed.order.order_id)
    return tuple(timed for timed, _ in parsed)


def _series(section: Section, order: Order, at_s: float, duration_s: float) -> List[TimedOrder]:
    """Return an order, or with `every_s` its copies; the last has a whole interval to end."""
    if 'every_s' not in section:
        return [TimedOrder(at_s, order)]
    every_s = section.number('every_s', 0.0, duration_s / ITEMS_MAX, duration_s)
    names = [f'{order.order_id}-{number + 1}'
             for number in range(max(1, int((duration_s - at_s) / every_s)))]
    return [TimedOrder(at_s + number * every_s, replace(order, order_id=name, trace_id=name))
            for number, name in enumerate(names)]


def parse_order(section: Section, order_id: str) -> Order:
    """Return an order whose fields have the right types; the fleet may still reject it."""
    own = _leg(section, _KINDS)
    leg_kinds = [kind for kind in _KINDS if kind != 'sequence']
    order = Order(
        order_id, section.text('trace_id', order_id) or order_id,
        own.kind, own.pick, own.drop, own.load_id,
        priority=section.integer('priority', 100, 0, 255),
        deadline_s=section.number('deadline', 0.0), alternates=own.alternates, places=own.places,
        legs=tuple(_leg(leg, leg_kinds) for leg in section.items('legs', LEG_KEYS)),
        robot=section.text('robot', ''), load_mass_kg=section.number('load_mass_kg', 0, 0, 1e5),
        tools=section.texts('tools'), created_s=section.number('created_at', 0.0),
        group=section.text('group', ''), after=section.texts('after'),
        not_before_s=section.number('not_before', 0.0),
        appointment_s=section.number('appointment', 0.0), repeat=section.text('repeat', ''),
        work=own.work, client=section.text('client', ''))
    added = {name: section.values[name] for name in ADDED_FIELDS if name in section}
    return Section(added, section.where, None).applied_to(order) if added else order


def _leg(section: Section, kinds: Collection[str]) -> Leg:
    kind = _KINDS[section.known(section.text('kind').lower(), kinds, 'kind')]
    if 'place' in section and (kind != OrderKind.ACT or 'drop' in section):
        raise section.error('place is allowed only for an act order without drop: use drop')
    own, of_pick, of_drop = (_parameters(section.section(key, None))
                             for key in ('parameters', 'pick_parameters', 'drop_parameters'))
    work = Work(section.text('action', ''), section.flag('repeatable'), own, of_pick, of_drop)
    if 'confirm' in section:
        try:
            work = replace(work, confirm=confirm_of(section.section('confirm', None).values))
        except ValueError as error:
            raise section.error(str(error)) from error
    return Leg(kind, section.text('pick', ''), section.text('drop', section.text('place', '')),
               section.texts('alternates'), section.texts('places'), section.text('load_id', ''),
               work)


def _parameters(section: Section) -> Parameters:
    for name, value in section.values.items():
        reason = why_no_value(value)
        if reason:
            raise section.error(f'{name} {reason}')
    return parameters_of(section.values)
