# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the events `submit`, `send` and `ask`: orders, commands and queries as a client sends them.

Only their form is checked. Whether the names exist and the request makes sense is up to the fleet.
"""

from dataclasses import dataclass
import json
from typing import Any, Mapping, Tuple, Union

from robot_swarm_orch.domain.command_descriptor import Argument, Descriptor, Kind
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS
from robot_swarm_orch.domain.orders import Order, OrderState
from robot_swarm_orch.sim.scenarios.parse_orders import FIELD_KEYS, parse_order
from robot_swarm_orch.sim.scenarios.queries import QUERIES
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.loading import content_of
from robot_swarm_orch.util.merge_patch import apply_patch
from robot_swarm_orch.util.sections import parameter_names, Section

REQUESTS = ('submit', 'send', 'ask')
STATES = {state.name.lower(): state for state in OrderState}
_ORDER_KEYS = (*FIELD_KEYS, 'client')  # over HTTP, the gateway sets that


@dataclass(frozen=True)
class Submit:
    """One order, or several of which all or none are to be accepted."""

    orders: Tuple[Order, ...]


@dataclass(frozen=True)
class Send:
    """An operator command; its nodes and lanes are still names, because the site may change."""

    name: str
    values: Mapping[str, Any]


@dataclass(frozen=True)
class Ask:
    """A question for one of `queries.QUERIES`."""

    name: str
    question: Any


Request = Union[Submit, Send, Ask]


def parse_request(event: Section, action: str, first_site: Site) -> Tuple[str, Request]:
    """Return a short description of a request, and the request."""
    if action == 'submit':
        sections = (event.items(action, _ORDER_KEYS) if isinstance(event.values[action], list)
                    else [event.section(action, _ORDER_KEYS)])
        orders = tuple(parse_order(one, one.text('order_id')) for one in sections)
        return ', '.join(order.order_id for order in orders), Submit(orders)
    names = DESCRIPTORS if action == 'send' else QUERIES
    section = event.section(action, names)
    name = section.one_of(names)
    if action == 'ask':
        return name, Ask(name, _question(section, name))
    descriptor = DESCRIPTORS[name]
    given = section.section(name, [one.name for one in descriptor.arguments])
    return name, Send(name, {
        one.name: _argument(given, descriptor, one, first_site) for one in descriptor.arguments
        if one.name in given or not descriptor.is_optional(one)})


def plain_argument(section: Section, key: str, descriptor: Descriptor,
                   argument: Argument) -> object:
    """Return an argument of a command as a number, flag or text, without looking up a name."""
    if argument.kind is Kind.PRIORITY:
        return section.integer(key, None, 0, 255)
    if argument.kind is Kind.DEADLINE:
        return section.number(key, 0.0)
    if argument.kind is Kind.NUMBER:
        read: Any = section.integer if descriptor.type_of(argument) is int else section.number
        return read(key, None, argument.low, argument.high)
    return section.flag(key) if argument.kind is Kind.FLAG else section.text(key)


def _argument(section: Section, descriptor: Descriptor, argument: Argument,
              first_site: Site) -> object:
    key, value = argument.name, section.values.get(argument.name)
    if argument.kind in (Kind.NODES, Kind.LANES) or (
            argument.kind is Kind.ROBOTS and isinstance(value, list)):
        return list(section.texts(key))
    if argument.kind is Kind.SITE_FILE and isinstance(value, dict):
        return json.dumps(apply_patch(content_of(first_site), value))
    return plain_argument(section, key, descriptor, argument)


def _question(section: Section, name: str) -> Any:
    default = QUERIES[name].default
    given = section.section(name, parameter_names(default))
    lists: dict = {}
    for key, value in given.values.items():
        usual = getattr(default, key)
        if key == 'states':
            lists[key] = tuple(STATES[given.known(word, STATES, 'state')]
                               for word in given.texts(key))
        elif usual and isinstance(usual, tuple) and isinstance(usual[0], int):
            if not isinstance(value, list) or list(map(type, value)) != [int] * len(usual):
                raise given.error(f'{key} must be a list of {len(usual)} whole numbers')
            lists[key] = tuple(value)
    return given.applied_to(default, **lists)
