# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts between a dataclass and a ROS message, from the fields of the two.

`robot` is sent as `robot_id`, and `speed_mps` as `speed`. A field is validated by its entry in
`_BY_NAME`, else by its type, so a new enum, string, counter, flag or time needs no code. Floats
and lists have no safe default: a layout must give them a `Rule`, or it fails on import. The
functions are generated, as the methods of a dataclass are, so they are as fast as written ones.
"""

from collections import namedtuple
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import partial
from math import inf
import re
from struct import error as StructError
from typing import (
    Any, Callable, Dict, List, Mapping, NamedTuple, Optional, Tuple, Type, TypeVar, Union)

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes.messages.packed.codec import fields_of, packer
from robot_swarm_orch.nodes.messages.wire_checks import (
    an_id, at_most, count, COUNT_MAX, member, NODES_MAX, or_nan, pairs_up, refuse, robot_name,
    seconds_of, short_text, TEXT_MAX, time_msg, time_parts, told, VALID_ROBOTS, within)

_Value = TypeVar('_Value')
_UNIT = re.compile(r'_(s|m|kg|rad|mps|radps)$')


class Rule(NamedTuple):
    """
    How one field is validated and converted; None leaves it as it is.

    read(wire, msg, name, received) returns the value or raises WireError; write(value) returns
    what is sent. name: of the message's field, if it does not follow from the value's.
    accepts: a condition on `x` under which `read` need not be called. pack: replaces `write` where
    bytes are written. known: values by what is received, for which `read` is not called either.
    """

    read: Optional[Callable[[Any, Any, str, Any], Any]] = None
    write: Optional[Callable[[Any], Any]] = None
    name: str = ''
    accepts: str = ''
    pack: Optional[Callable[[Any], Any]] = None
    known: Optional[Mapping[Any, Any]] = None


class Spread(NamedTuple):
    """A value in several fields: read(wire, msg) returns it, write(value) the fields by name."""

    read: Callable[[Any, Any], Any]
    write: Optional[Callable[[Any], Dict[str, Any]]] = None


class Part(NamedTuple):
    """A dataclass inside the value, whose fields are fields of the message."""

    value_type: Any
    rules: Dict[str, Rule]


class Columns(NamedTuple):
    """A list of tuples or of `row`, sent as one list for each position; the rules by field."""

    rules: Dict[str, Rule]
    row: Any = None


_AnyRule = Union[Rule, Spread, Part, Columns]


def checked(check: Callable[..., Any], *limits: Any,
            write: Optional[Callable[[Any], Any]] = None) -> Rule:
    """Return the rule of a `check(msg, name, value, *limits)` as in `wire_checks.py`."""
    return Rule(lambda wire, msg, name, value: check(msg, name, value, *limits), write)


def between(low: float, high: float, may_be_nan: bool = False) -> Rule:
    """Return the rule of a float."""
    return checked(or_nan if may_be_nan else within, low, high, write=float)._replace(
        accepts=f'{low!r} <= x <= {high!r}' + ' or x != x' * may_be_nan)


def one_of(kind: Type[Enum]) -> Rule:
    """Return the rule of an enumeration."""
    return Rule(lambda wire, msg, name, value: member(msg, name, kind, value), int,
                known={one.value: one for one in kind})


def each(rule: Rule, most: float = inf, noun: str = 'entries') -> Rule:
    """Return the rule of a list of up to `most` items, which is read as a tuple."""
    def read(wire: Any, msg: Any, name: str, items: Any) -> tuple:
        at_most(msg, name, items, most, noun)
        return tuple([rule.read(wire, msg, name, item) for item in items] if rule.read else items)
    return Rule(read, lambda items: list(map(rule.write, items) if rule.write else items),
                accepts='x == ()', pack=None if rule.write and not rule.pack else tuple)


def nested(value_type: Any, message_type: Any, /, **rules: _AnyRule) -> Rule:
    """Return the rule of a message in a list; a rejection names the field of the list."""
    write, read = layout(value_type, message_type, **rules)

    def read_item(wire: Any, msg: Any, name: str, item: Any) -> Any:
        try:
            return read(wire, item)
        except WireError as error:
            refuse(msg, name, str(error))
    return Rule(read_item, partial(write, None))


AS_IS = Rule()
GIVEN = Rule(name='given')  # not in the message: a further argument of `read`
ID, TEXT = checked(an_id), checked(short_text)._replace(accepts=f'len(x) <= {TEXT_MAX}')
CUT_TEXT = TEXT._replace(write=told)
COUNT = checked(count)._replace(accepts=f'x < {COUNT_MAX}')
TIME = Rule(lambda wire, msg, name, time: seconds_of(time), time_msg,
            pack=lambda time_s: _Time(*time_parts(time_s)))
ROBOT = Rule(lambda wire, msg, name, robot: robot_name(msg, robot), accepts='x in valid_robots')
ROBOT_OR_NONE = ROBOT._replace(accepts='not x')
NODE = Rule(lambda wire, msg, name, node: within(msg, name, node, 0, wire._node_limit - 1),
            accepts='0 <= x < wire._node_limit')
NODE_OR_NONE = Rule(lambda wire, msg, name, node: wire._node_or_none(msg, name, node),
                    accepts='-1 <= x < wire._node_limit')
NODES = Rule(lambda wire, msg, name, nodes: wire._nodes(msg, name, nodes), accepts=(
    f'type(x) is tuple and (not x or len(x) <= {NODES_MAX} and max(x) < wire._node_limit)'))

_Time = namedtuple('_Time', 'sec nanosec')
_BY_NAME = {'robot_id': ROBOT, 'leader_id': ID, 'command_id': ID, 'reason': CUT_TEXT,
            'order_id': ID._replace(accepts='not x'), 'boot_id': AS_IS, 'site_hash': AS_IS}
_BY_TYPE = {'string': TEXT, 'uint64': COUNT, 'builtin_interfaces/Time': TIME,
            **dict.fromkeys(('boolean', 'uint8', 'uint16', 'uint32'), AS_IS)}
_OF_WIRE = {'header': 'wire._header', 'site_id': 'wire.site_id', 'group_id': 'wire.group_id'}


def layout(value_type: Type[_Value], message_type: Any, /, **rules: _AnyRule
           ) -> Tuple[Callable[[Any, _Value], Any], Callable[..., _Value]]:
    """
    Return `write(wire, value)` and `read(wire, msg)`, which can be methods of `wire.Wire`.

    rules: by the name of the value's field. `header`, `site_id` and `group_id` are written from
    the wire, and a message of another site is rejected.
    """
    source = _Source(value_type, message_type, rules)
    return source.writer(), source.reader()


def packed_layout(value_type: Type[_Value], message_type: Any, /, **rules: _AnyRule) -> Tuple[
        Callable[..., Any], Callable[..., _Value], Callable[..., Any], Callable[..., _Value]]:
    """
    Return the same, and for a frequent message `to_send(wire, value)` and `read(wire, data)`.

    Those go without a message object (`packed/codec.py`), unless a value is unusual. No `Spread`
    may write.
    """
    source = _Source(value_type, message_type, rules)
    write, read, pack = source.writer(), source.reader(), source.writer(packer(message_type))

    def to_send(wire: Any, value: _Value) -> Any:
        try:
            return pack(wire, value)
        except (StructError, OverflowError):
            return write(wire, value)
    return write, read, to_send, lambda wire, data, *given: read(
        wire, fields_of(data, message_type), *given)


class _Source:
    """The expressions that convert one pair of types."""

    def __init__(self, value_type: Any, message_type: Any, rules: Mapping[str, _AnyRule]):
        self._message, self._types = message_type, message_type.get_fields_and_field_types()
        self._scope: Dict[str, Any] = {'pairs_up': pairs_up, 'valid_robots': VALID_ROBOTS,
                                       'inf': inf}
        self._sent: Dict[str, Tuple[str, Rule]] = {}  # by field of the message: what, and how
        self._spread: List[str] = []
        self._given = ''
        self._received = self._value(value_type, 'value', rules)

    def reader(self) -> Callable[..., Any]:
        """Return `read`."""
        site = 'msg.site_id == wire.site_id or wire._site(msg); ' * ('site_id' in self._types)
        exec(f'def read(wire, msg{self._given}): {site}return {self._received}', self._scope)
        return self._scope['read']

    def writer(self, pack: Optional[Callable[..., bytes]] = None) -> Callable[[Any, Any], Any]:
        """Return `write`: of a message, or of bytes by `pack`."""
        sent = {}
        for name, (path, rule) in self._sent.items():
            write = rule.write
            if pack is not None:
                write = None if write in (int, float) else rule.pack or write
            sent[name] = path if write is None else f'{self._name(write)}({path})'
        sent.update((name, path) for name, path in _OF_WIRE.items() if name in self._types)
        arguments = list(map('='.join, sent.items())) if pack is None else [
            sent.get(name) or self._name(getattr(self._message(), name)) for name in self._types]
        return eval(f'lambda wire, value: {self._name(pack or self._message)}('
                    f'{", ".join(arguments + self._spread)})', self._scope)

    def _value(self, value_type: Any, path: str, rules: Mapping[str, _AnyRule]) -> str:
        """Note how the fields of a value are sent; return the expression that reads it."""
        kinds = ({one.name: one.type for one in fields(value_type)} if is_dataclass(value_type)
                 else value_type.__annotations__)
        if unknown := rules.keys() - kinds.keys():
            raise TypeError(f'{value_type.__name__} has no field {", ".join(unknown)}')
        parts = [self._field(f'{path}.{name}', rules.get(name), kind, value_type.__name__)
                 for name, kind in kinds.items()]
        return f'{self._name(value_type)}({", ".join(parts)})'

    def _field(self, path: str, rule: Optional[_AnyRule], kind: Any, owner: str) -> str:
        field = path.rpartition('.')[2]
        if isinstance(rule, Part):
            return self._value(rule.value_type, path, rule.rules)
        if isinstance(rule, Columns):
            return self._columns(path, rule)
        if isinstance(rule, Spread):
            self._spread += [f'**{self._name(rule.write)}({path})'] * bool(rule.write)
            return f'{self._name(rule.read)}(wire, msg)'
        if rule is GIVEN:
            self._given += f', {field}'
            return field
        name = rule and rule.name or next((name for name in (
            field, _UNIT.sub('', field), f'{field}_id') if name in self._types), field)
        if rule is None and isinstance(kind, type) and issubclass(kind, Enum):
            rule = one_of(kind)
        rule = rule or _BY_NAME.get(name) or _BY_TYPE.get(self._types.get(name))
        if rule is None or name not in self._types:
            raise TypeError(f'{owner}.{field} needs a field in {self._message.__name__}, and a '
                            'rule if it is a float or a list')
        return self._plain(path, name, rule)

    def _plain(self, path: str, name: str, rule: Rule) -> str:
        self._sent[name] = path, rule
        if rule.read is None:
            return f'msg.{name}'
        read = f'{self._name(rule.read)}(wire, msg, {name!r}, msg.{name})'
        if rule.known:
            known = self._name(rule.known)
            return f'({known}[x] if (x := msg.{name}) in {known} else {read})'
        accepts = re.sub(r'\bx\b', f'(x := msg.{name})', rule.accepts, count=1)
        return f'(x if {accepts} else {read})' if accepts else read

    def _columns(self, path: str, rule: Columns) -> str:
        first, *others = names = list(rule.rules)
        cells = ([f'.{one.name}' for one in fields(rule.row)] if rule.row
                 else [f'[{at}]' for at in range(len(names))])
        columns = ', '.join(
            self._plain(f'{path} and [row{cell} for row in {path}]', name, rule.rules[name])
            for name, cell in zip(names, cells))
        checks = ''.join(f'pairs_up(msg, {first!r}, msg.{first}, msg.{name}) or '
                         for name in others)
        rows = f'map({self._name(rule.row)}, {columns})' if rule.row else f'zip({columns})'
        return f'({checks}tuple({rows}))'

    def _name(self, value: object) -> str:
        name = f'_{len(self._scope)}'
        self._scope[name] = value
        return name
