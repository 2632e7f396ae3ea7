# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the load types of a site file: which robots carry them and which places accept them.

A place may also say how large a load it takes at the most; a load may lie on it either way round.

A load belongs to a kind by its name, since that is what barcodes, orders and stock lists have.
They are the leader's policy, and no part of the site's hash.
"""

from typing import Dict, Iterable, Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import entries, listed, matching, number_of, rows_of
from robot_swarm_orch.site.model import LoadKind
from robot_swarm_orch.util.documents import Json

_KEYS = ('names', 'mass_kg', 'size_m', 'tools', 'places')
_FORM = ("{names: 'PAL-*', mass_kg: 800, size_m: [1.2, 0.8, 1.5], tools: [fork], "
         "places: ['storage_0*', station_01]}")
_SIZE = 'a size must be [length, width, height] in m'

Size = Tuple[float, ...]


def load_kinds_of(kinds: Mapping[Json, Json], largest: Mapping[Json, Json],
                  places: Iterable[str]) -> Tuple[LoadKind, ...]:
    """
    Return the kinds of load in the order of the file.

    largest: names of places, with `*` and `?`, and the size of the largest load that they take.
    """
    known = tuple(places)
    rooms: Dict[str, Size] = {}
    for names, size_m in entries('largest load', largest):
        found = matching('largest_loads', [names], known)
        rooms.update(dict.fromkeys(found, _size(f'largest_loads: {names}', size_m)))
    return tuple(_kind(name, told, known, rooms) for name, told in entries('load type', kinds))


def _size(what: str, told: Json) -> Size:
    """Return length, width and height [m]; raises SiteError."""
    rows = rows_of([told], 3, f'{what}: {_SIZE}').tolist()
    if len(rows) != 1 or min(rows[0]) <= 0.0:
        raise SiteError(f'{what} is {told!r}: {_SIZE}, each above 0')
    return tuple(rows[0])


def _lies_in(size_m: Size, room_m: Size) -> bool:
    """Return whether a load is no larger than another one, either way round."""
    return size_m[2] <= room_m[2] and all(
        side <= room for side, room in zip(sorted(size_m[:2]), sorted(room_m[:2])))


def _kind(name: str, told: Json, known: Tuple[str, ...], rooms: Mapping[str, Size]) -> LoadKind:
    if not isinstance(told, dict) or 'names' not in told or not set(told) <= set(_KEYS):
        raise SiteError(f'load type {name} is {told!r}: it must be like {_FORM}; only names is '
                        'required')
    texts = {key: listed(value) for key, value in told.items() if key not in ('mass_kg', 'size_m')}
    size_m = _size(f'load type {name}: size_m', told['size_m']) if 'size_m' in told else ()
    allowed = None
    if 'places' in texts:
        allowed = frozenset(matching(f'load type {name}', texts['places'], known))
    return LoadKind(name, texts['names'], number_of(told, 'mass_kg', 0.0),
                    texts.get('tools', ()), allowed, size_m, frozenset(
                        place for place, room_m in rooms.items()
                        if size_m and not _lies_in(size_m, room_m)))
