# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads and validates the fields of JSON messages; an invalid field rejects the message."""

import json
from math import isfinite
import re
from typing import List, Mapping, Tuple

from robot_swarm_orch.devices.mqtt import LARGEST_BYTES
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.util.documents import Document, Json

FAR_M = 1e6
"""No coordinate is larger [m]."""

_DEPTH_MAX, _VALUES_MAX, _INTEGER_MAX = 32, 100_000, 2 ** 64
_SURROGATE = re.compile('[\ud800-\udfff]')
_ANY = object()


def opened(payload: bytes, address: Address) -> Document:
    """Return the object in a message of this vehicle; WireError if it is none."""
    if len(payload) > LARGEST_BYTES:
        raise WireError(f'it is longer than {LARGEST_BYTES} bytes')
    try:
        told = json.loads(payload, parse_constant=_no_number)
    except (ValueError, RecursionError) as error:
        raise WireError(f'invalid JSON: {error}') from error
    if not isinstance(told, dict):
        raise WireError('it is not a JSON object')
    _check_bounds(told)
    for name, own in (('manufacturer', address.manufacturer),
                      ('serialNumber', address.serial_number)):
        if told.get(name, own) not in (own, ''):  # Mission Dispatch leaves both empty
            raise WireError(f'{name} is {short(told[name])}, not {own!r}')
    return told


def _check_bounds(message: Document) -> None:
    """Reject what would fail later, when it is converted, printed or sent back."""
    level: List[object] = [message]
    count = 0
    for _ in range(_DEPTH_MAX):
        count += len(level)
        if count > _VALUES_MAX:
            raise WireError(f'it has more than {_VALUES_MAX} values')
        below: List[object] = []
        for value in level:
            if isinstance(value, str):
                if not value.isascii() and _SURROGATE.search(value):
                    raise WireError(f'{short(value)} is not valid Unicode')
            elif isinstance(value, dict):
                below += value.values()
            elif isinstance(value, list):
                below += value
            elif isinstance(value, int) and abs(value) > _INTEGER_MAX:
                raise WireError('it has an integer of more than 64 bits')
        if not below:
            return
        level = below
    raise WireError(f'it is nested deeper than {_DEPTH_MAX} levels')


def member(told: Mapping[str, Json], name: str, kind: type, default: Json = _ANY) -> Json:
    """Return a member of a JSON object; WireError if it can't be, or is needed and missing."""
    value = told.get(name)
    if value is None and default is not _ANY:
        return default
    if not isinstance(value, kind) or kind is int and isinstance(value, bool):
        raise WireError(f'{name} is missing' if value is None else f'{name} has the invalid value '
                        f'{short(value)}')
    return value


def number(told: Mapping[str, Json], name: str, default: Json = _ANY) -> float:
    """Return a member that is a finite number; WireError if it is none."""
    value = told.get(name)
    if value is None and default is not _ANY:
        return default
    if isinstance(value, bool) or not isinstance(value, (int, float)) or not isfinite(value):
        raise WireError(f'{name} is missing' if value is None else f'{name} has the invalid value '
                        f'{short(value)}')
    return float(value)


def objects(told: Mapping[str, Json], name: str, default: Json = _ANY) -> Tuple[dict, ...]:
    """Return a member that is a list of JSON objects; WireError if it is none."""
    found = member(told, name, list, default)
    for one in found:
        if not isinstance(one, dict):
            raise WireError(f'{name} contains the invalid item {short(one)}')
    return tuple(found)


def _no_number(word: str) -> None:
    raise ValueError(f'{word} is not a number')


def short(value: object) -> str:
    """Return a value as it stands in a message for people."""
    text = repr(value)
    return text if len(text) <= 60 else f'{text[:57]}...'
