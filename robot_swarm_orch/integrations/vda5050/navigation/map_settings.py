# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the `maps` of a vehicles file: one entry for the site, or one for each level.

    maps:
      - {level: ground, map_id: hall, transform: {x: 12.0, y: -3.5, degrees: 90}, error_m: 0.02}
      - level: upper
        map_id: mezzanine
        points: [{site: dock_1, vehicle: [0.4, 7.1]}, {site: [70, 2], vehicle: [8.2, 1.0]}, ...]
"""

from contextlib import suppress
from dataclasses import dataclass
from math import radians
from typing import Dict, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.vda5050.json_fields import FAR_M
from robot_swarm_orch.integrations.vda5050.navigation.map_transform import MapTransform
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.sections import Section

MAPS_FORM: Dict[object, object] = {
    'level': str, 'map_id': str, 'points': [{'site': str, ...: None}], ...: None}
"""Where an entry has names, which stay text even if they look like numbers."""

_AXES = ('x', 'y', 'degrees')


class Measured(NamedTuple):
    """One spot: a place, node or point of the site, and the vehicle's coordinates there."""

    site: Union[str, complex]
    vehicle: complex


@dataclass(frozen=True)
class MapSettings:
    """
    One map of a vehicle as the file gives it; level: '' for the whole site.

    With neither `transform` nor `points` it has the frame of the site's map of that level.
    error_m: the stated error of a transform that is given directly. planned: a site change may add
    its level later.
    """

    map_id: str = ''
    level: str = ''
    transform: Optional[MapTransform] = None
    error_m: float = 0.0
    points: Optional[Tuple[Measured, ...]] = None
    planned: bool = False


def read_maps(entries: Json) -> Tuple[MapSettings, ...]:
    """Return the value of `maps`; ConfigError."""
    check(isinstance(entries, list), 'maps must be a list, with one entry for each map')
    return tuple(map(_map, Section({'maps': entries}, '', None).items(
        'maps', ('map_id', 'level', 'transform', 'error_m', 'points', 'planned'))))


def _map(entry: Section) -> MapSettings:
    map_id, level = entry.text('map_id', ''), entry.text('level', '')
    transform = Section(entry.values.get('transform', {}), f'{entry.where}, transform', _AXES)
    pairs = entry.items('points', Measured._fields)
    with entry.locating():
        check(not {'transform', 'points'} <= set(entry.values),
              'give either transform or points, not both')
        error_m = _number('error_m', entry.values.get('error_m', 0.0))
        check(error_m >= 0.0, 'error_m must not be negative')
        x_m, y_m, degrees = (_number(f'transform: {name}', transform.values.get(name, 0.0))
                             for name in _AXES)
    return MapSettings(
        map_id, level, MapTransform(x_m, y_m, radians(degrees)) if 'transform' in entry else None,
        error_m, tuple(map(_measured, pairs)) if 'points' in entry else None,
        entry.flag('planned'))


def _measured(pair: Section) -> Measured:
    site = pair.values.get('site')
    with pair.locating():
        return Measured(site if isinstance(site, str) else _point('site', site),
                        _point('vehicle', pair.values.get('vehicle')))


def _point(what: str, value: Json) -> complex:
    check(isinstance(value, list) and len(value) == 2,
          f'{what} is {"missing" if value is None else repr(value)}: it must be [x, y] in meters, '
          'with decimal points')
    return complex(_number(what, value[0]), _number(what, value[1]))


def _number(what: str, value: Json) -> float:
    if isinstance(value, str):  # where a name may stand, coordinates are read as text too
        with suppress(ValueError):
            value = float(value)
    check(type(value) in (int, float) and abs(value) <= 1e3 * FAR_M,
          f'{what} is {value!r}: it must be a number')
    return float(value)
