# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the keys `headings`, `orientations` and `no_turn` of a site file."""

from dataclasses import dataclass, field
from math import nan, radians
from typing import Collection, Dict, Iterator, List, Mapping, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_keys, number_in, number_or_nan, part, some
from robot_swarm_orch.site.model import Area, Curve, Place
from robot_swarm_orch.site.vehicles.driving_rules import (
    angle_between, BACKWARDS_MPS, Heading, Lane, OFFSETS_RAD)
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name, did_you_mean

DRIVING_FORM = {'headings': [{'places': str, 'only': str}],
                'orientations': [{'along': str, 'drive': str, 'back': str, 'only': str}],
                'no_turn': [{'nodes': str, 'areas': str, 'only': str}],
                'empty_only': [{'along': str, 'only': str}]}
"""The keys, and where names stand in them; see util/yaml_files.py."""

_EXAMPLES = {'headings': '{places: [S1, S2], yaw_deg: 90, tolerance_deg: 5}',
             'orientations': '{along: [a, b], drive: forwards, back: backwards}',
             'no_turn': '{nodes: [a, b]} or {areas: [aisle]}',
             'empty_only': '{along: [a, b]}'}
_KEYS = {'headings': ('places', 'yaw_deg', 'tolerance_deg', 'only'),
         'orientations': ('along', 'drive', 'back', 'only'),
         'no_turn': ('nodes', 'areas', 'only'),
         'empty_only': ('along', 'only')}
_TOLERANCE_DEG = 5.0
_CLOSED = 'closed'
_SLOWEST_MPS = 0.05


class Layout(NamedTuple):
    """What the entries refer to. lanes: the directed ones, without lift rides."""

    names: Tuple[str, ...]
    lanes: Collection[Lane]
    places: Mapping[str, Place]
    areas: Tuple[Area, ...]
    curves: Tuple[Curve, ...]


@dataclass
class Declared:
    """What the file says for one robot type. offsets: None for a lane that it closes."""

    backwards_mps: float = BACKWARDS_MPS
    sideways_mps: float = 0.0
    headings: Dict[int, Heading] = field(default_factory=dict)
    offsets: Dict[Lane, Optional[float]] = field(default_factory=dict)
    no_turn: Set[int] = field(default_factory=set)
    empty_only: Set[Lane] = field(default_factory=set)


class _Entry:
    """One item of a list, which knows where it stands in the file."""

    def __init__(self, key: str, number: int, item: Json):
        self._where = f'{key}, entry {number}'
        if not isinstance(item, dict):
            raise self.error(f'it is {str(item)[:60]!r}: it must be like {_EXAMPLES[key]}')
        check_keys(self._where, item, _KEYS[key])
        self.item, self._example = item, _EXAMPLES[key]

    def error(self, text: str, nodes: Collection[str] = ()) -> SiteError:
        """Return an error that names the entry."""
        return SiteError(f'{self._where}: {text}', nodes)

    def require(self, *keys: str) -> None:
        """Raise SiteError unless the entry has one of some keys."""
        if all(self.item.get(key) in (None, []) for key in keys):
            raise self.error(f'it needs {" or ".join(keys)}, as in {self._example}')

    def names(self, key: str, known: Collection[str], what: str,
              layout: Optional[Layout] = None) -> List[str]:
        """Return the names under a key, which may be a single one; layout: to explain errors."""
        value = self.item.get(key)
        names = [as_name(name) for name in (
            value if isinstance(value, (list, tuple)) else () if value is None else (value,))]
        unknown = [name for name in names if name not in known]
        if unknown:
            raise self.error(f'unknown {what}: {some(unknown)}' + (
                layout and _mix_up(unknown[0], layout) or did_you_mean(unknown[0], known)))
        return names

    def angle_rad(self, key: str, default: float, low: float, high: float) -> float:
        """Return an angle that is given in degrees."""
        return radians(number_in(self._where, self.item, key, default, low, high, ' [degrees]'))

    def offset_rad(self, key: str) -> Optional[float]:
        """Return how a lane is driven, None if it is closed."""
        value = as_name(self.item[key]).lower()
        if value not in (*OFFSETS_RAD, _CLOSED):
            raise self.error(f'{key} is {value!r}: use forwards, backwards, left or right '
                             f'(sideways, with that side leading), or {_CLOSED}')
        return OFFSETS_RAD.get(value)


def _mix_up(name: str, layout: Layout) -> str:
    """Return an explanation if a place is named for its node, or a node for its place."""
    for place in layout.places.values():
        if name in (place.name, layout.names[place.node]):
            return f'; {place.name} is a place, and {layout.names[place.node]} is its node'
    return ''


def declared_in(drawing: Mapping[str, Json], layout: Layout) -> Dict[str, Declared]:
    """Return what a site file says for each robot type, '' for robots without; SiteError."""
    types = {as_name(name): _with_speeds(as_name(name), item)
             for name, item in part(drawing, 'robots', dict).items()}
    everybody = {**types, '': Declared()}
    number = {name: node for node, name in enumerate(layout.names)}
    by_place: Dict[Tuple[str, bool], Dict[Place, Heading]] = {}  # by type, and whether it is named
    for key in DRIVING_FORM:
        for index, item in enumerate(part(drawing, key, list), 1):
            entry = _Entry(key, index, item)
            for kind in entry.names('only', types, 'robot types') or everybody:
                if key == 'headings':
                    found = _headings(entry, layout)
                    by_place.setdefault((kind, bool(item.get('only'))), {}).update(found)
                    everybody[kind].headings.update({one.node: found[one] for one in found})
                elif key == 'orientations':
                    everybody[kind].offsets.update(_offsets(entry, layout, number))
                elif key == 'empty_only':
                    lanes = list(_lanes(entry, _chain(entry, layout, number), layout, number))
                    everybody[kind].empty_only.update(lanes, (lane[::-1] for lane in lanes))
                else:
                    everybody[kind].no_turn.update(_no_turn(entry, layout, number))
    for headings in by_place.values():
        _check_one_per_node(headings, layout)
    return everybody


def _check_one_per_node(headings: Mapping[Place, Heading], layout: Layout) -> None:
    first: Dict[int, Place] = {}
    for place, heading in headings.items():
        other, node = first.setdefault(place.node, place), layout.names[place.node]
        if angle_between(heading.yaw_rad, headings[other].yaw_rad) > 1e-6:
            raise SiteError(f'places {other.name} and {place.name} share the node {node}, but '
                            'have different headings: give them the same heading and a side each, '
                            'or a node each', {node})


def _with_speeds(name: str, item: Mapping[str, Json]) -> Declared:
    """Return a robot type with its speeds, and no rules yet."""
    def speed_mps(key: str, default: float) -> float:
        value = number_or_nan(item.get(key, default))
        if not (value == 0.0 or _SLOWEST_MPS <= value < 100.0):
            raise SiteError(f'robot type {name}: {key} is {item[key]!r}: it must be 0 (it cannot '
                            f'drive that way) or at least {_SLOWEST_MPS} [m/s], with a decimal '
                            'point')
        return value
    return Declared(speed_mps('backwards_mps', BACKWARDS_MPS), speed_mps('sideways_mps', 0.0))


def _headings(entry: _Entry, layout: Layout) -> Dict[Place, Heading]:
    entry.require('places')
    entry.require('yaw_deg')
    heading = Heading(entry.angle_rad('yaw_deg', nan, -360.0, 360.0),
                      entry.angle_rad('tolerance_deg', _TOLERANCE_DEG, 1.0, 180.0))
    return {layout.places[name]: heading
            for name in entry.names('places', layout.places, 'places outside free zones', layout)}


def _chain(entry: _Entry, layout: Layout, number: Mapping[str, int]) -> List[str]:
    chain = entry.names('along', number, 'nodes', layout)
    if len(chain) < 2:
        raise entry.error('`along` needs at least two nodes, in the order in which robots drive')
    return chain


def _offsets(entry: _Entry, layout: Layout,
             number: Mapping[str, int]) -> Dict[Lane, Optional[float]]:
    entry.require('drive', 'back')
    chain = _chain(entry, layout, number)
    result: Dict[Lane, Optional[float]] = {}
    for key, names in (('drive', chain), ('back', chain[::-1])):
        if entry.item.get(key) is not None:
            result.update(dict.fromkeys(_lanes(entry, names, layout, number),
                                        entry.offset_rad(key)))
    return result


def _lanes(entry: _Entry, names: List[str], layout: Layout,
           number: Mapping[str, int]) -> Iterator[Lane]:
    """Yield the lanes along a chain of nodes, with all segments of curved ones."""
    for start, end in zip(names, names[1:]):
        paths = [(start, end), *(nodes for curve in layout.curves
                                 for nodes in (curve.nodes, curve.nodes[::-1])
                                 if (nodes[0], nodes[-1]) == (start, end))]
        lanes = [(number[a], number[b]) for path in paths for a, b in zip(path, path[1:])
                 if (number[a], number[b]) in layout.lanes]
        if not lanes:
            raise entry.error(f'no lane leads from {start} to {end}: list every node on the way'
                              + ', and omit `back` for one-way lanes' * ('back' in entry.item),
                              (start, end))
        yield from lanes


def _no_turn(entry: _Entry, layout: Layout, number: Mapping[str, int]) -> Set[int]:
    entry.require('nodes', 'areas')
    areas = {area.name: area.nodes for area in layout.areas}
    return {number[name] for name in entry.names('nodes', number, 'nodes', layout)}.union(
        *(areas[name] for name in entry.names('areas', areas, 'areas')))
