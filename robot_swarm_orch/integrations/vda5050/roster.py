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
from typing import Dict, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MAPS_FORM, read_maps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.sections import parameter_names, Section
from robot_swarm_orch.util.spelling import is_ros_name
from robot_swarm_orch.util.yaml_files import read_yaml

_WHO = tuple(item.name for item in fields(Address))
_KEYS = ('robot', *_WHO, *parameter_names(VehicleOptions()))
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
    found = tuple(_entry(told, content.get('all', {}), where, number)
                  for number, told in enumerate(content['vehicles'], 1))
    for what, keys in (('robot id', [entry.robot for entry in found]),
                       ('vehicle', [entry.address.topic('state') for entry in found])):
        twice = sorted({key for key in keys if keys.count(key) > 1})
        check(not twice, f'{where} lists a {what} twice: {", ".join(twice)}')
    return found


def _entry(told: Json, common: Document, where: str, number: int) -> Entry:
    """Return one vehicle; common: what stands under `all`."""
    own = Section(told, f'{where}, vehicle {number}', None).values
    vehicle = Section({'interface': 'uagv', **common, **own},
                      f'{where}, vehicle {own.get("robot") or number}', _KEYS)
    robot, *who = map(vehicle.text, ('robot', *_WHO))
    with vehicle.locating():
        check(is_ros_name(robot), f'{robot!r} is not a valid robot id: use a letter, then '
              'letters, digits and single underscores')
        address, maps = Address(*who), read_maps(vehicle.values.get('maps', []))
    return Entry(robot, address, vehicle.applied_to(VehicleOptions(), maps=maps))
