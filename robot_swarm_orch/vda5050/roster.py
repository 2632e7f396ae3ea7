# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the vehicles file: the identity and options of each VDA 5050 vehicle.

    all: {interface: uagv, manufacturer: KIT, version: '2.1'}
    vehicles:
      - {robot: agv1, serial_number: '0001'}
      - {robot: agv2, serial_number: '0002', actions: [pick=liftLoad]}

What stands under `all` holds for each vehicle that does not say otherwise. The keys are the
fields of `Address` and `VehicleOptions`.
"""

from dataclasses import dataclass, fields
from typing import Dict, List, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.spelling import did_you_mean, is_ros_name
from robot_swarm_orch.util.yaml_files import read_yaml
from robot_swarm_orch.vda5050.dialects import Address
from robot_swarm_orch.vda5050.navigation.map_settings import MAPS_FORM, read_maps
from robot_swarm_orch.vda5050.options import VehicleOptions

_WHO = tuple(item.name for item in fields(Address))
_OPTIONS = {item.name: type(item.default) for item in fields(VehicleOptions)}
_TEXTS = ('robot', *_WHO, 'map_id')
_VEHICLE: Dict[object, object] = {**dict.fromkeys(_TEXTS, str), 'maps': [MAPS_FORM], ...: None}
_FORM: Dict[object, object] = {'all': _VEHICLE, 'vehicles': [_VEHICLE], ...: None}


@dataclass(frozen=True)
class Entry:
    """One vehicle of the file."""

    robot: str
    address: Address
    options: VehicleOptions


def read_roster(path: str) -> Tuple[Entry, ...]:
    """Return the vehicles that a file names; ConfigError says what is wrong, and where."""
    content = read_yaml(path, 'vehicles file', _FORM)
    where = f'the vehicles file {path}'
    check(isinstance(content, dict) and set(content) <= {'all', 'vehicles'}
          and isinstance(content.get('vehicles'), list) and bool(content['vehicles'])
          and isinstance(content.get('all', {}), dict),
          f'{where} must have a list `vehicles`, and may have `all`; see docs/how_to/vda5050.md')
    found: List[Entry] = []
    for number, told in enumerate(content['vehicles'], 1):
        name = told.get('robot') if isinstance(told, dict) else None
        try:
            check(isinstance(told, dict), 'it must be a mapping')
            found.append(_entry({**content.get('all', {}), **told}))
        except ConfigError as error:
            raise ConfigError(f'{where}, vehicle {name or number}: {error}') from error
    for what, keys in (('robot id', [entry.robot for entry in found]),
                       ('vehicle', [entry.address.topic('state') for entry in found])):
        twice = sorted({key for key in keys if keys.count(key) > 1})
        check(not twice, f'{where} lists a {what} twice: {", ".join(twice)}')
    return tuple(found)


def _entry(told: Document) -> Entry:
    """Return one vehicle; ConfigError names what is missing or wrong."""
    known = {'robot', *_WHO, *_OPTIONS}
    for name in told:
        check(name in known, f'unknown key {name!r}{did_you_mean(str(name), known)}')
    who = {'interface': 'uagv', **{name: told[name] for name in _WHO if name in told}}
    missing = [name for name in ('robot', *_WHO) if name not in {**told, **who}]
    check(not missing, f'{" and ".join(missing)} missing')
    robot = told['robot']
    check(is_ros_name(robot), f'{robot!r} is not a valid robot id: use a letter, then letters, '
          'digits and single underscores')
    return Entry(robot, Address(**who), VehicleOptions(**{
        name: _value(name, told[name]) for name in _OPTIONS if name in told}))


def _value(name: str, value: Json) -> Json:
    """Return the value of an option in the type that it has."""
    if name == 'maps':
        return read_maps(value)
    kind = _OPTIONS[name]
    if kind is float and type(value) is int:
        return float(value)
    if kind is tuple and isinstance(value, list) and all(type(item) is str for item in value):
        return tuple(value)
    check(type(value) is kind and kind is not tuple,
          f'{name} is {value!r}: it must be {_WORDS[kind]}')
    return value


_WORDS = {float: 'a number', int: 'an integer', str: 'a string', tuple: 'a list of strings',
          bool: 'true or false'}
