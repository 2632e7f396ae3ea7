# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a site file says, part by part, and the words for what is malformed in it."""

from collections import Counter
from contextlib import contextmanager
from fnmatch import fnmatchcase
from math import inf, nan
import re
from typing import Collection, Dict, Iterable, Iterator, List, Mapping, Optional, Tuple

import numpy as np
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.site.model import Place, PlaceKind
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name, did_you_mean, name_before
from robot_swarm_orch.util.text_files import as_number
from robot_swarm_orch.util.wording import first_few

NAME_MAX = 128
"""Characters that a name may have: orders carry it, and sentences name several."""

FAR_M = 1e6
"""Coordinates lie within this distance of the origin, in site files as in messages [m]."""

NODES_MAX = 500_000
"""Nodes that a site may have; each takes about 7 kB of memory to load."""

HEIGHT_MAX_M = 50.0
"""The highest place that a site may have [m]."""

SIDES = ('left', 'right')
"""On which side of a robot a place may be."""

_NAMED_AT_MOST = 8
_is_told = re.compile(r'[^\x00-\x1f\x7f]{1,%d}' % NAME_MAX).fullmatch


def part(drawing, key, kind):
    """Return a part of the drawing, which is a mapping or a list; an empty one if missing."""
    value = drawing.get(key)
    if value is None:
        return kind()
    if not isinstance(value, kind):
        raise SiteError(f'{key} is {str(value)[:60]!r}: it must be a '
                        + ('mapping, name: value' if kind is dict else 'list, [..., ...]'))
    return value


def flag_of(drawing: Mapping, key: str) -> bool:
    """Return a key of the drawing that is true or false; False if it is missing."""
    value = drawing.get(key)
    if value is not None and not isinstance(value, bool):
        raise SiteError(f'{key} is {str(value)[:60]!r}: it must be true or false, without '
                        'quotes')
    return bool(value)


def names_of(what: str, drawn: Iterable) -> Tuple[str, ...]:
    """Return the names of what is drawn; SiteError for one that stands twice."""
    names = tuple(map(as_name, drawn))
    if len(set(names)) < len(names):
        twice = next(name for name, count in Counter(names).items() if count > 1)
        raise SiteError(f'the {what} {twice!r} is defined twice')
    return names


def told_names_of(what: str, drawn: Iterable) -> Tuple[str, ...]:
    """Return the names of what people and programs speak of; SiteError for one that is none."""
    names = names_of(what, drawn)
    wrong = [name for name in names if not _is_told(name)]
    if wrong:
        raise SiteError(f'the {what} {wrong[0][:NAME_MAX]!r} has an invalid name: use 1 to '
                        f'{NAME_MAX} characters and no control characters')
    return names


def entries(what: str, drawn: Mapping) -> Iterator[Tuple[str, Json]]:
    """Return the items of a mapping, under their checked names."""
    return zip(told_names_of(what, drawn), drawn.values())


@contextmanager
def errors_in(where: str) -> Iterator[None]:
    """Turn a ConfigError into a SiteError that begins with some words."""
    try:
        yield
    except ConfigError as error:
        raise SiteError(f'{where}{error}', getattr(error, 'nodes', ())) from error


def check_keys(what: str, entry: Iterable, keys: Collection[str]) -> None:
    """Raise SiteError if an entry has other keys than these."""
    for key in entry:
        if key not in keys:
            raise SiteError(f'{what}: unknown key {key}' + (
                did_you_mean(str(key), keys) or f'; valid keys: {", ".join(keys)}'))


def check_known(names: Iterable[str], known: Collection[str], before: str,
                after: str = '') -> None:
    """Raise SiteError for unknown names; the message has them after `before`."""
    unknown = [name for name in names if name not in known]
    if unknown:
        raise SiteError(f'{before} {some(unknown)}{after}' + did_you_mean(unknown[0], known))


def matching(where: str, patterns: Iterable[str], names: Collection[str],
             what: str = 'place') -> List[str]:
    """Return the names that fit or equal patterns with `*` and `?`; SiteError if one fits none."""
    found = {pattern: [str(one) for one in names if one == pattern or fnmatchcase(one, pattern)]
             for pattern in patterns}
    check_known((pattern for pattern in found if not found[pattern]), names,
                f'{where}: no {what} matches')
    return [name for matches in found.values() for name in matches]


def number_in(where: str, entry: Mapping, key: str, default: float, least: float, most: float,
              unit: str = '') -> float:
    """Return a number of an entry; SiteError if it is none, or out of range."""
    value = entry.get(key, default)
    number = number_or_nan(value)
    if not least <= number <= most:
        raise SiteError(f'{where}: {key} is {value!r}: it must be a number from {least:g} to '
                        f'{most:g}{unit}' + ', with a decimal point' * (',' in str(value)))
    return float(number)


def listed(told) -> Tuple[str, ...]:
    """Return the names in a list, or the single name that stands in its place."""
    return tuple(map(as_name, told if isinstance(told, list) else [told]))


def number_or_nan(value) -> float:
    """Return a value as a number; NaN, which fails every comparison, if it is none."""
    try:
        return as_number(value)
    except (TypeError, ValueError):
        return nan


def check_node_count(count: int) -> None:
    """Raise SiteError for a site with too many nodes."""
    if count > NODES_MAX:
        raise SiteError(f'the site has {count:,} nodes or more, and the limit is {NODES_MAX:,}: '
                        'make it smaller, or split it into several sites')


def nodes_of(nodes):
    """Return the node names and their points (N, 2) [m]."""
    if len(nodes) < 2:
        raise SiteError('a site needs at least two nodes')
    check_node_count(len(nodes))
    xy = np.asarray([point_of(name, point) for name, point in nodes.items()])
    far = [str(name) for name, point in zip(nodes, xy) if not (abs(point) < FAR_M).all()]
    if far:
        raise SiteError(f'nodes more than {FAR_M / 1000:.0f} km from the origin, or with '
                        f'non-finite coordinates: {some(far)}. Robots cannot report such '
                        'positions: move the origin of the map frame into the site')
    return tuple(map(str, names_of('node', nodes))), xy


def point_of(name, point) -> Tuple[float, float]:
    """Return where a node is drawn [m]; SiteError."""
    try:
        x, y = point
        return as_number(x), as_number(y)
    except (TypeError, ValueError) as error:
        raise SiteError(f'node {name} is at {point!r}: it must be `name: [x, y]` in meters, with '
                        'decimal points') from error


def arcs_of(edges, names):
    """Return the sorted directed edges as pairs of node ids."""
    return sorted(speeds_of(edges, names))


def speeds_of(edges, names) -> Dict[Tuple[int, int], float]:
    """Return directed edges as pairs of node ids -> how fast one drives there [m/s], or inf."""
    number = {name: index for index, name in enumerate(names)}
    arcs = {}
    for edge in edges:
        if not isinstance(edge, (list, tuple)):
            raise SiteError(f'edge {edge!r} must be a list such as [a, b] or [a, b, oneway]')
        edge = edge[:-1] if has_free_width(edge) else edge
        words = [as_name(word) for word in edge[:3]]
        way = words[2].lower() if len(words) > 2 else 'both'
        unknown = [name for name in words[:2] if name not in number]
        if not 2 <= len(edge) <= 4 or unknown or words[0] == words[1]:
            raise SiteError(f'edge {words} must join two known nodes'
                            + (f'; unknown: {some(unknown)}'
                               f'{did_you_mean(unknown[0], names)}' if unknown else ''))
        if way not in ('both', 'oneway'):
            raise SiteError(f'edge {words} is neither `both` nor `oneway`')
        a, b = number[words[0]], number[words[1]]
        speed_mps = _speed_of(words, edge[3]) if len(edge) > 3 else inf
        arcs.update(dict.fromkeys(((a, b),) if way == 'oneway' else ((a, b), (b, a)), speed_mps))
    return arcs


def has_free_width(edge: Json) -> bool:
    """Return whether a row of `edges` ends with `{free_m: [left, right]}`."""
    return len(edge) > 2 and isinstance(edge[-1], dict) and set(edge[-1]) == {'free_m'}


def free_widths_of(edges: Iterable[Json], names: Iterable[str]
                   ) -> Dict[Tuple[int, int], Tuple[float, float]]:
    """Return the free width to the left and right of checked edges, in both directions [m]."""
    number = {name: index for index, name in enumerate(names)}
    widths = {}
    for edge in filter(has_free_width, edges):
        given = edge[-1]['free_m']
        sides = list(map(number_or_nan, given)) if isinstance(given, (list, tuple)) else []
        if len(sides) != 2 or not all(0.0 <= side < FAR_M for side in sides):
            raise SiteError(f'the lane {edge[0]} - {edge[1]}: free_m is {given!r}: it must be '
                            '[left, right] in meters, with decimal points')
        a, b = (number[as_name(name)] for name in edge[:2])
        widths[a, b], widths[b, a] = (sides[0], sides[1]), (sides[1], sides[0])
    return widths


def _speed_of(words, drawn) -> float:
    """Return how fast one drives on an edge [m/s]."""
    speed_mps = number_or_nan(drawn)
    if not 0.05 <= speed_mps < 100.0:
        raise SiteError(f'edge {words[:2]}: its speed limit is {drawn!r}: it must be at least '
                        '0.05 [m/s], with a decimal point')
    return speed_mps


def places_of(places, names):
    """Return the places by name."""
    number = {name: index for index, name in enumerate(names)}
    result, used = {}, {}
    for name, place in entries('place', places):
        if not isinstance(place, (list, tuple)) or not (
                len(place) == 2 or len(place) == 3 and isinstance(place[2], dict)):
            raise SiteError(f'place {name} is {place!r}: it must be [kind, node], '
                            'such as [station, n4], or in a free zone [kind, zone, x, y], or in a '
                            'rack [kind, node, {height_m: 1.5, side: left}]')
        kind, node = kind_of(name, place[0]), as_name(place[1])
        check_known([node], number, f'place {name} is at the unknown node')
        new = result[str(name)] = Place(str(name), kind, number[node], name_before(name),
                                        *_height_and_side(name, kind, *place[2:]))
        here, key = used.setdefault(node, {}), new.shelf.key
        other = here.get(key) or next(iter(here.values()), new)
        if key in here or other.kind != kind:
            raise SiteError(f'places {other.name} and {name} share the node {node}: only storage '
                            'places or only stations can, each with its own height_m or side',
                            {node})
        here[key] = new
    return result


def _height_and_side(name: str, kind: PlaceKind, entry: Optional[Mapping] = None
                     ) -> Tuple[Optional[float], Optional[str]]:
    if not entry:
        return None, None
    where, side = f'place {name}', entry.get('side')
    check_keys(where, entry, ('height_m', 'side'))
    if kind not in (PlaceKind.STORAGE, PlaceKind.STATION):
        raise SiteError(f'{where} is a {kind.name.lower()} place: only storage places and '
                        'stations have a height or a side')
    if side is not None and side not in SIDES:
        raise SiteError(f'{where}: side is {side!r}: it must be left or right')
    return (number_in(where, entry, 'height_m', nan, 0.0, HEIGHT_MAX_M, ' [m]')
            if 'height_m' in entry else None), side


def kind_of(name, kind) -> PlaceKind:
    """Return the kind that a place is drawn with."""
    if str(kind).upper() not in PlaceKind.__members__:
        kinds = [kind.name.lower() for kind in PlaceKind]
        raise SiteError(f'place {name} has the unknown kind {kind!r}: use one of '
                        + ', '.join(kinds))
    return PlaceKind[str(kind).upper()]


def racks_of(racks) -> np.ndarray:
    """Return the racks, (M, 4): x min, y min, x max, y max [m]."""
    return rows_of(racks, 4, 'racks must be a list of [x min, y min, x max, y max] in meters')


def rows_of(drawn, width: int, words: str) -> np.ndarray:
    """
    Return a list of lists of `width` numbers each, (N, width); SiteError with `words`.

    One row may stand by itself. Of a decimal comma two numbers are made, so rows of another length
    are never cut to fit.
    """
    try:
        rows = np.asarray(drawn, dtype=float)
    except (TypeError, ValueError, OverflowError) as error:
        raise SiteError(f'{words}, with decimal points: {error}') from error
    if rows.size and (rows.ndim > 2 or rows.shape[-1] != width
                      and (rows.ndim == 2 or rows.size % width)):
        raise SiteError(f'{words}, with decimal points: found {rows.shape[-1]} numbers')
    return rows.reshape(-1, width)


def number_of(drawing, key, default, least=0) -> float:
    """Return a number of the drawing that is not below `least`, itself not negative."""
    value = drawing.get(key, default)
    number = number_or_nan(value)
    if not least <= number < 1e6:
        comma = ', with a decimal point' if ',' in str(value) else ''
        raise SiteError(f'{key} is {value!r}: it must be a number that is not '
                        + (f'below {least}' if least else 'negative') + comma)
    return number


def some(items) -> str:
    """Return the first few items as text, and how many more there are."""
    return first_few(items, _NAMED_AT_MOST)
