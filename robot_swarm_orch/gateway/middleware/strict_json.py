# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""JSON as RFC 8259 has it, and bounded: no NaN, no name twice, no depths, no endless numbers."""

import json
from math import isfinite
import re

from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.util.precedence import PRECEDENCE

DEPTH_MAX = 8
DIGITS_MAX = 19
VALUES_MAX = 1_000_000
# An array or object costs far more memory and time than its two bytes. Real bodies need at least
# ten bytes for each.
_FREE_CONTAINERS, _BYTES_PER_CONTAINER = 20_000, 10
_VALUES_AT_ONCE = 200
_EXACT_BELOW = 2.0 ** 53
# Escapes are removed first. A string that does not end is matched too, or each of its characters
# would be searched again.
_MARKS = re.compile(r'"[^"]*"?|([\[{])|([\]}])|(,)')


class BadJson(SwarmError):
    """The bytes are no JSON that is accepted here; the message says why."""


def parse(data: bytes):
    """Return the value of some JSON; raise BadJson."""
    try:
        text = data.decode('utf-8-sig')  # some platforms begin their files with a mark
        _check_depth(text)
        return json.loads(text, object_pairs_hook=_object, parse_constant=_no_constant,
                          parse_float=_number, parse_int=_whole)
    except UnicodeDecodeError as error:
        raise BadJson(f'the body is not UTF-8: byte {error.start}') from error
    except json.JSONDecodeError as error:
        raise BadJson(f'{error.msg}, line {error.lineno} column {error.colno}') from error


def _check_depth(text):
    depth = values = containers = 0
    containers_max = _FREE_CONTAINERS + len(text) // _BYTES_PER_CONTAINER
    for mark in _MARKS.finditer(text.replace('\\\\', '').replace('\\"', '')):
        if mark[1]:
            depth += 1
            containers += 1
            if containers > containers_max:
                raise BadJson(f'more than {containers_max} arrays and objects in a body of this '
                              'size: leave out the empty ones')
            if depth > DEPTH_MAX:
                raise BadJson(f'nested deeper than {DEPTH_MAX}')
        elif mark[2]:
            depth -= 1
        if mark[1] or mark[3]:
            values += 1
            if not values % _VALUES_AT_ONCE:
                PRECEDENCE.give_way()
            if values > VALUES_MAX:
                raise BadJson(f'more than {VALUES_MAX} values')


def _object(pairs):
    PRECEDENCE.give_way()
    result = {}
    for name, value in pairs:  # dict(pairs) would hold the interpreter lock for a large object
        if name in result:
            raise BadJson(f'duplicate key {name[:80]!r} in an object')
        result[name] = value
    return result


def _no_constant(word):
    raise BadJson(f'{word} is not a JSON number')


def _number(text):
    PRECEDENCE.give_way()
    value = float(text)
    if not isfinite(value):
        raise BadJson(f'the number {text[:40]} is out of range')
    # Languages that know one kind of number write 7 as 7.0, and JSON Schema calls that an integer.
    return int(value) if value.is_integer() and abs(value) < _EXACT_BELOW else value


def _whole(text):
    PRECEDENCE.give_way()
    digits = len(text.lstrip('-'))
    if digits > DIGITS_MAX:
        raise BadJson(f'a number has {digits} digits; the limit is {DIGITS_MAX}')
    return int(text)
