# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Operator commands as requests of `Operate.srv`, and the nodes and edges that messages name.

Where `robot_id` may name several robots (`Together`), there are blanks between them.
"""

import re

from robot_swarm_orch.domain.command_descriptor import Kind
from robot_swarm_orch.domain.operator_commands import (
    Alarm, descriptor_of, DESCRIPTORS, make_command, Together)
from robot_swarm_orch.nodes.messages.wire_checks import (
    a_name, an_id, at_most, LIST_MAX, NODES_MAX, refuse, robot_name, seconds_of, short_text,
    time_msg, told, within)
from robot_swarm_orch.srv import Operate

SEALED = ' seal:'
"""Stands between who acts and the seal of a signed call, which has no field of its own."""

SITE_FILE_MAX = 16 << 20
"""Characters that a site file may have which a fleet is to go over to."""


class OperationWire:
    """
    The part of `wire.Wire` that reads and writes operators' acts.

    `_node_limit` is how many nodes there are; nodes beyond are refused.
    """

    _node_limit = 0

    def _nodes(self, msg, field, nodes, most=NODES_MAX):
        if not nodes:
            return ()
        if max(at_most(msg, field, nodes, most, 'nodes')) >= self._node_limit:
            refuse(msg, field, f'node index {max(nodes)} is out of range for a roadmap of '
                   f'{self._node_limit} nodes')
        return tuple(nodes)

    def _edges(self, msg, field, flat, most=NODES_MAX):
        nodes = self._nodes(msg, field, flat, most)
        if len(nodes) % 2:
            refuse(msg, field, f'{len(nodes)} nodes; expected pairs')
        return tuple(zip(nodes[::2], nodes[1::2]))

    def _node_or_none(self, msg, field, node):
        if not -1 <= node < self._node_limit:
            refuse(msg, field,
                   f'node index {node} is out of range for a roadmap of {self._node_limit} nodes')
        return node

    def read_operation(self, msg: Operate.Request):
        """Return the operator command of a request."""
        descriptor = next((one for one in DESCRIPTORS.values() if one.verb == msg.verb), None)
        if descriptor is None:
            return refuse(msg, 'verb', f'unknown value {msg.verb}')
        operator = short_text(msg, 'operator_id', msg.operator_id.partition(SEALED)[0])
        named = [one for one in descriptor.targets if getattr(msg, one.request_field)]
        if len(named) > 1:
            refuse(msg, named[1].request_field,
                   f'name either the {named[0].name} or the {named[1].name}, not both')
        return make_command(descriptor.name, operator, **{
            one.name: self._argument(msg, descriptor, one) for one in descriptor.arguments
            if getattr(msg, one.request_field) != '' or not descriptor.is_optional(one)})

    def _argument(self, msg, descriptor, argument):
        field, kind = argument.request_field, argument.kind
        value = getattr(msg, field)
        if kind is Kind.NUMBER:
            return _number(msg, argument, descriptor.type_of(argument))
        read = {Kind.NODE: self._node_or_none, Kind.NODES: self._nodes, Kind.LANES: self._edges}
        return (read.get(kind) or _READ[kind])(msg, field, value)

    @staticmethod
    def write_operation(value) -> Operate.Request:
        """Return the request of an operator command."""
        acts = value.acts if isinstance(value, Together) else (value,)
        descriptor = descriptor_of(acts[0])
        fields = {'verb': descriptor.verb, 'operator_id': value.operator_id}
        for one in descriptor.arguments:
            given = getattr(acts[0], one.name)
            if given is None:
                continue
            if one.kind is Kind.ROBOTS:
                given = ' '.join(getattr(act, one.name) for act in acts)
            elif one.kind is Kind.DEADLINE:
                fields['change_deadline'] = given >= 0.0
            fields[one.request_field] = _WRITE[one.kind](given) if one.kind in _WRITE else given
        return Operate.Request(**fields)


def read_alarm(msg) -> Alarm:
    """Return the alarm of any program's message: however it is written, it is one."""
    return Alarm(told(' '.join(msg.data.split())) or 'somewhere', '', 'a program')


def _robots(msg, field, text):
    robots = at_most(msg, field, dict.fromkeys(text.split(' ')), LIST_MAX, 'robots')
    return [robot_name(msg, robot) for robot in robots]


def _number(msg, argument, convert):
    """Return a number that travels as text."""
    field = argument.request_field
    text = short_text(msg, field, getattr(msg, field))
    if not _NUMBERS[convert](text):
        refuse(msg, field, f'{text[:40]!r} must be a number: the {argument.help}')
    return within(msg, field, convert(text), argument.low, argument.high)


def _site_file(msg, field, text):
    if len(text) > SITE_FILE_MAX:
        refuse(msg, field, f'{len(text)} characters; a site file may have at most {SITE_FILE_MAX}')
    return text


_NUMBERS = {int: re.compile(r'-?[0-9]+').fullmatch,
            float: re.compile(r'-?[0-9]+(\.[0-9]*)?(e[-+]?[0-9]+)?').fullmatch}
_READ = {
    **dict.fromkeys((Kind.AREA, Kind.PLACE, Kind.LOAD_PLACE, Kind.GROUP), a_name),
    Kind.ORDER: an_id, Kind.COORDINATOR: an_id, Kind.TEXT: short_text, Kind.SITE_FILE: _site_file,
    Kind.ROBOTS: _robots, Kind.ROBOT: lambda msg, _, name: robot_name(msg, name),
    Kind.FLAG: lambda msg, _, value: value,
    Kind.PRIORITY: lambda msg, field, value: within(msg, field, value, -1, 255),
    Kind.DEADLINE: lambda msg, _, time: seconds_of(time) if msg.change_deadline else -1.0}
_WRITE = {Kind.NUMBER: str, Kind.LANES: lambda lanes: [node for lane in lanes for node in lane],
          Kind.DEADLINE: lambda time_s: time_msg(max(0.0, time_s))}
