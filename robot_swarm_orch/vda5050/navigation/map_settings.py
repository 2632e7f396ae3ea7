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
from math import isfinite, radians
from typing import Dict, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.spelling import composed, did_you_mean
from robot_swarm_orch.vda5050.json_fields import FAR_M
from robot_swarm_orch.vda5050.navigation.map_transform import MapTransform

MAPS_FORM: Dict[object, object] = {
    'level': str, 'map_id': str, 'points': [{'site': str, ...: None}], ...: None}
"""Where an entry has names, which stay text even if they look like numbers."""


class Measured(NamedTuple):
    """One spot: a place, node or point of the site, and the vehicle's coordinates there."""

    site: Union[str, complex]
    vehicle: complex


@dataclass(frozen=True)
class MapSettings:
    """
    One map of a vehicle as the file gives it; level: '' for the whole site.

    With neither `transform` nor `points` it has the frame of the site's map of that level.
    error_m: the stated error of a transform that is given directly.
    """

    map_id: str = ''
    level: str = ''
    transform: Optional[MapTransform] = None
    error_m: float = 0.0
    points: Optional[Tuple[Measured, ...]] = None


def read_maps(entries: Json) -> Tuple[MapSettings, ...]:
    """Return the value of `maps`; ConfigError."""
    check(isinstance(entries, list), 'maps must be a list, with one entry for each map')
    found = []
    for number, entry in enumerate(entries, 1):
        try:
            found.append(_map(entry))
        except ConfigError as error:
            raise ConfigError(f'map {number}: {error}') from error
    return tuple(found)


def _map(entry: Json) -> MapSettings:
    keys = _mapping('it', entry, ('map_id', 'level', 'transform', 'error_m', 'points'))
    check(not {'transform', 'points'} <= set(keys), 'give either transform or points, not both')
    for name in ('map_id', 'level'):
        check(isinstance(keys.get(name, ''), str), f'{name} must be a name')
    error_m = _number('error_m', keys.get('error_m', 0.0))
    check(error_m >= 0.0, 'error_m must not be negative')
    return MapSettings(keys.get('map_id', ''), composed(keys.get('level', '')),
                       _transform(keys['transform']) if 'transform' in keys else None, error_m,
                       _points(keys['points']) if 'points' in keys else None)


def _transform(value: Json) -> MapTransform:
    names = ('x', 'y', 'degrees')
    keys = _mapping('transform', value, names)
    x_m, y_m, degrees = (_number(f'transform: {name}', keys.get(name, 0.0)) for name in names)
    return MapTransform(x_m, y_m, radians(degrees))


def _points(value: Json) -> Tuple[Measured, ...]:
    check(isinstance(value, list), 'points must be a list of {site: NODE, vehicle: [x, y]}')
    found = []
    for number, pair in enumerate(value, 1):
        keys = _mapping(f'point {number}', pair, ('site', 'vehicle'))
        site = keys.get('site')
        found.append(Measured(
            site if isinstance(site, str) else _point(f'point {number}: site', site),
            _point(f'point {number}: vehicle', keys.get('vehicle'))))
    return tuple(found)


def _point(what: str, value: Json) -> complex:
    check(isinstance(value, list) and len(value) == 2,
          f'{what} is {"missing" if value is None else repr(value)}: it must be [x, y] in meters, '
          'with decimal points')
    return complex(_number(what, value[0]), _number(what, value[1]))


def _mapping(what: str, value: Json, known: Tuple[str, ...]) -> Document:
    check(isinstance(value, dict), f'{what} must be a mapping with the keys {", ".join(known)}')
    for name in value:
        check(name in known, f'{what} has the unknown key {name!r}'
              + (did_you_mean(str(name), known) or f': use {", ".join(known)}'))
    return dict(value)


def _number(what: str, value: Json) -> float:
    if isinstance(value, str):  # where a name may stand, coordinates are read as text too
        with suppress(ValueError):
            value = float(value)
    check(type(value) in (int, float) and abs(value) <= 1e3 * FAR_M and isfinite(value),
          f'{what} is {value!r}: it must be a number')
    return float(value)
