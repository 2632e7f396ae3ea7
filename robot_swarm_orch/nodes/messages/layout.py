# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts between a dataclass and a ROS message, from the fields of the two.

`robot` is sent as `robot_id`, and `speed_mps` as `speed`. A field is validated by its entry in
`_BY_NAME`, else by its type, so a new enum, string, counter, flag or time needs no code. Floats
and lists have no safe default: a layout must give them a `Rule`, or it fails on import.
"""

from dataclasses import fields
from enum import Enum
import re
from typing import Any, Callable, Dict, NamedTuple, Optional, Tuple, Type, TypeVar, Union

from robot_swarm_orch.nodes.messages.wire_checks import (
    an_id, count, id_or_empty, member, or_nan, refuse, robot_name, seconds_of, short_text,
    time_msg, told, within)

_Value = TypeVar('_Value')
_UNIT = re.compile(r'_(s|m|kg|rad|mps|radps)$')


class Rule(NamedTuple):
    """
    How one field is validated and converted; None leaves it as it is.

    read(wire, msg, name, received) returns the value or raises WireError; write(value) returns
    what is sent. name: of the message's field, if it does not follow from the value's.
    """

    read: Optional[Callable[[Any, Any, str, Any], Any]] = None
    write: Optional[Callable[[Any], Any]] = None
    name: str = ''


class Spread(NamedTuple):
    """A value in several fields: read(wire, msg) returns it, write(value) the fields by name."""

    read: Callable[[Any, Any], Any]
    write: Callable[[Any], Dict[str, Any]] = lambda value: {}


def checked(check: Callable[..., Any], *limits: Any,
            write: Optional[Callable[[Any], Any]] = None) -> Rule:
    """Return the rule of a `check(msg, name, value, *limits)` as in `wire_checks.py`."""
    return Rule(lambda wire, msg, name, value: check(msg, name, value, *limits), write)


def between(low: float, high: float, may_be_nan: bool = False) -> Rule:
    """Return the rule of a float."""
    return checked(or_nan if may_be_nan else within, low, high, write=float)


def one_of(kind: Type[Enum]) -> Rule:
    """Return the rule of an enumeration."""
    return Rule(lambda wire, msg, name, value: member(msg, name, kind, value), int)


def each(rule: Rule, most: float = float('inf'), noun: str = 'entries') -> Rule:
    """Return the rule of a list of up to `most` items, which is read as a tuple."""
    def read(wire: Any, msg: Any, name: str, items: Any) -> tuple:
        if len(items) > most:
            refuse(msg, name, f'{len(items)} {noun}; at most {most} are allowed')
        return tuple([rule.read(wire, msg, name, item) for item in items] if rule.read else items)
    return Rule(read, lambda items: list(map(rule.write, items) if rule.write else items))


AS_IS = Rule()
ID, TEXT = checked(an_id), checked(short_text)
CUT_TEXT = checked(short_text, write=told)
ROBOT = Rule(lambda wire, msg, name, robot: robot_name(msg, robot))
ROBOT_OR_NONE = Rule(lambda wire, msg, name, robot: robot and robot_name(msg, robot))
NODE = Rule(lambda wire, msg, name, node: within(msg, name, node, 0, wire._node_limit - 1))
NODE_OR_NONE = Rule(lambda wire, msg, name, node: wire._node_or_none(msg, name, node))
NODES = Rule(lambda wire, msg, name, nodes: wire._nodes(msg, name, nodes))

_BY_NAME = {'robot_id': ROBOT, 'leader_id': ID, 'command_id': ID, 'order_id': checked(id_or_empty),
            'reason': CUT_TEXT, 'boot_id': AS_IS, 'site_hash': AS_IS}
_BY_TYPE = {
    'string': TEXT, 'uint64': Rule(lambda wire, msg, name, value: count(msg, name, value)),
    'builtin_interfaces/Time': Rule(lambda wire, msg, name, time: seconds_of(time), time_msg),
    **dict.fromkeys(('boolean', 'uint8', 'uint16', 'uint32'), AS_IS)}


def layout(value_type: Type[_Value], message_type: Any, /, **rules: Union[Rule, Spread]
           ) -> Tuple[Callable[[Any, _Value], Any], Callable[[Any, Any], _Value]]:
    """
    Return `write(wire, value)` and `read(wire, msg)`, which can be methods of `wire.Wire`.

    rules: by the name of the value's field. `header`, `site_id` and `group_id` are written from
    the wire, and a message of another site is rejected.
    """
    types = message_type.get_fields_and_field_types()
    of_wire = [(name, own) for name, own in (
        ('header', '_header'), ('site_id', 'site_id'), ('group_id', 'group_id')) if name in types]
    rows = []  # (field of the value, field of the message or '' if it is spread, read, write)
    for field in fields(value_type):  # type: ignore[arg-type]
        rule = rules.pop(field.name, None)
        name = '' if isinstance(rule, Spread) else rule and rule.name or next((
            name for name in (field.name, _UNIT.sub('', field.name), f'{field.name}_id')
            if name in types), field.name)
        if rule is None and isinstance(field.type, type) and issubclass(field.type, Enum):
            rule = one_of(field.type)
        rule = rule or _BY_NAME.get(name) or _BY_TYPE.get(types.get(name))
        if rule is None or name and name not in types:
            raise TypeError(f'{value_type.__name__}.{field.name} needs a field in '
                            f'{message_type.__name__}, and a rule if it is a float or a list')
        rows.append((field.name, name, rule.read, rule.write))
    if rules:
        raise TypeError(f'{value_type.__name__} has no field {", ".join(rules)}')
    return _writer(message_type, rows, of_wire), _reader(value_type, rows, 'site_id' in types)


def _writer(message_type: Any, rows: list, of_wire: list) -> Callable[[Any, Any], Any]:
    def write(wire: Any, value: Any) -> Any:
        sent = {}
        for field, name, _, convert in rows:
            part = getattr(value, field)
            if name:
                sent[name] = part if convert is None else convert(part)
            else:
                sent.update(convert(part))
        for name, own in of_wire:
            sent[name] = getattr(wire, own)
        return message_type(**sent)
    return write


def _reader(value_type: Any, rows: list, has_site: bool) -> Callable[[Any, Any], Any]:
    def read(wire: Any, msg: Any) -> Any:
        if has_site:
            wire._site(msg)
        return value_type(*[
            getattr(msg, name) if check is None else
            check(wire, msg, name, getattr(msg, name)) if name else check(wire, msg)
            for _, name, check, _ in rows])
    return read
