# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The site so far, and what stays of it.

Everything stays, and with it every edit by hand. Only generated nodes, known by their names, and
their lanes give way to walls, keep-out areas and new places.
"""

from copy import deepcopy
from math import dist, isfinite
import re
from typing import (
    Collection, Dict, FrozenSet, Iterator, List, Mapping, Optional, Sequence, Set, Tuple)

import numpy as np
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.findings import Point
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.maps.roadmap.space import least_distances_m, lengths, robot_of, Space
from robot_swarm_orch.site.curves import is_curved
from robot_swarm_orch.site.format import (
    check_keys, check_known, kind_of, listed, matching, number_in, number_or_nan, part, places_of,
    point_of)
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.site.narrow import NARROW_FORM
from robot_swarm_orch.util.documents import Json

NODE_PREFIX = 'wp'
_is_generated = re.compile(NODE_PREFIX + r'\d+').fullmatch
_TOLERANCE_M = 0.002
_GAP_TOLERANCE_M = 5e-4


class Draft:
    """
    A site that need not be valid.

    nodes, edges, places, headings: as in a site file. narrow_places: as in its key `narrow`.
    rest: its other keys. referenced: the names that those mention.
    """

    def __init__(self, site: Mapping[str, Json], places: Sequence[PlacePose]):
        """Add places to a copy of a site, or move them; raises SiteError for what is malformed."""
        site = deepcopy(site)
        self.nodes: Dict[str, Point] = {str(name): point_of(name, point)
                                        for name, point in part(site, 'nodes', dict).items()}
        self.edges: List[List[Json]] = []
        for row in part(site, 'edges', list):
            need(isinstance(row, (list, tuple)) and len(row) >= 2,
                 f'edge {row!r} must be a list such as [a, b]')
            self.edges.append([str(row[0]), str(row[1]), *row[2:]])
        check_known(sorted(self.with_lanes()), self.nodes, 'lanes end at the unknown nodes')
        names = list(self.nodes)
        known = places_of(part(site, 'places', dict), names)
        self.shelves = {name: place.shelf for name, place in known.items()}
        self.places: Dict[str, List[str]] = {
            name: [place.kind.name.lower(), names[place.node]] for name, place in known.items()}
        self.headings: List[Json] = part(site, 'headings', list)
        need(all(isinstance(entry, dict) for entry in self.headings),
             'each entry of headings must be like {places: [dock_1], yaw_deg: 90}')
        narrow = part(site, 'narrow', dict)
        check_keys('narrow', narrow, NARROW_FORM)
        self.narrow_places = {str(name): entry
                              for name, entry in part(narrow, 'places', dict).items()}
        self._widths_m = _narrow_widths_m(part(narrow, 'lanes', list))
        self.rest = {key: value for key, value in site.items()
                     if key not in ('nodes', 'edges', 'places', 'headings', 'narrow')}
        self.referenced = set(_words(self.rest))
        self._racks: Dict[Point, List[str]] = {}  # the places at each point
        for name, (_, node) in self.places.items():
            self._racks.setdefault(self.nodes[node], []).append(name)
        for place in places:
            self._put(place)
        for name, point in self.nodes.items():
            need(all(map(isfinite, point)), f'{name} is at {point}: give its position in meters')
        for name, point in {one.name: (one.x_m, one.y_m) for one in places}.items():
            node = self.places[name][1]
            need(dist(point, self.nodes[node]) <= _TOLERANCE_M, f'{name} shares the node {node} '
                 'with a place that the table puts elsewhere: give them the same x and y')

    def with_lanes(self) -> Set[str]:
        """Return the nodes that have a lane."""
        return {name for row in self.edges for name in row[:2]}

    def generated(self) -> Set[str]:
        """Return the generated nodes that nothing but lanes refers to."""
        return (set(filter(_is_generated, self.nodes)) - self.referenced
                - {node for _, node in self.places.values()})

    def fixed_nodes(self) -> Dict[str, Point]:
        """Return the nodes that have a lane, and do not give way to a new place."""
        return {node: self.nodes[node] for node in sorted(self.with_lanes() - self.generated())}

    def places_by_node(self) -> Dict[str, Tuple[str, ...]]:
        """Return the names of the places at each node that has some."""
        found: Dict[str, Tuple[str, ...]] = {}
        for name, (_, node) in self.places.items():
            found[node] = (*found.get(node, ()), name)
        return found

    def yaws_deg(self) -> Dict[str, Optional[float]]:
        """Return the heading at the node of each place."""
        yaws = {name: number_in('headings', entry, 'yaw_deg', 0.0, -360.0, 360.0)
                for entry in self.headings for pattern in listed(entry.get('places', []))
                for name in ([pattern] if pattern in self.places
                             else matching('headings', [pattern], self.places))}
        return {**{node: None for _, node in self.places.values()},
                **{self.places[name][1]: yaw_deg for name, yaw_deg in yaws.items()}}

    def may_split(self, row: Sequence[Json]) -> bool:
        """Return whether a junction may be put on a lane."""
        return not is_curved(row) and not self.referenced.issuperset(row[:2])

    def is_drawn(self, row: Sequence[Json]) -> bool:
        """Return whether a lane stays as it is, whatever the map shows."""
        return is_curved(row) or not any(
            _is_generated(node) and node not in self.referenced for node in row[:2])

    def narrow_width_m(self, row: Sequence[Json]) -> Optional[float]:
        """Return the width of a lane, if the site lists it as narrow."""
        return self._widths_m.get(frozenset(row[:2]))

    def remove_nodes(self, names: Collection[str]) -> None:
        """Remove nodes with their lanes and places."""
        self.nodes = {name: at for name, at in self.nodes.items() if name not in names}
        self.edges = [row for row in self.edges if row[0] not in names and row[1] not in names]
        for place in [place for place, (_, node) in self.places.items() if node in names]:
            self.remove_place(place)

    def remove_place(self, place: str) -> None:
        """Remove a place with its heading; its node stays."""
        del self.places[place]
        self._remove_heading(place)

    def clear_walls(self, space: Space) -> None:
        """Remove the generated lanes that are too close to a wall or keep-out area."""
        generated = self.generated()

        def is_clear(row: Sequence[Json]) -> bool:
            own = space.wide if self.narrow_width_m(row) is None else space
            ends = (own.from_map(self.nodes[name]) for name in row[:2])
            return own.least_room_m(*ends) >= own.side_m - _TOLERANCE_M
        self.edges = [row for row in self.edges
                      if generated.isdisjoint(row[:2]) or is_curved(row) or is_clear(row)]
        self.remove_nodes(generated - self.with_lanes())

    def clear_places(self, gap_m: float) -> None:
        """Remove the generated nodes and lanes that are too close to a place."""
        generated = self.generated()
        at = np.array([self.nodes[node] for node in self.places_by_node()])
        to_nodes_m = self._distances_m(gap_m)[0]
        self.remove_nodes({name for name in generated
                           if (lengths(at - self.nodes[name]) < to_nodes_m).any()})
        self.edges = [row for row, near in zip(self.edges, self._places_beside_lanes(gap_m))
                      if not near]
        self.remove_nodes(generated - self.with_lanes())

    def places_near_generated(self, gap_m: float) -> Set[str]:
        """Return the nodes of the places that generated lanes would give way to."""
        return {node for near in self._places_beside_lanes(gap_m) for node in near}

    def _places_beside_lanes(self, gap_m: float) -> Iterator[Set[str]]:
        """Yield for each lane the nodes of the places that it must give way to."""
        generated, names = self.generated(), np.array(list(self.places_by_node()))
        at = np.reshape([self.nodes[name] for name in names], (-1, 2))
        to_lanes_m = self._distances_m(gap_m)[1]
        for row in self.edges:
            if generated.isdisjoint(row[:2]) or is_curved(row):
                yield set()
            else:
                away_m = point_segment_m(at, *(np.array(self.nodes[end]) for end in row[:2]))
                yield set(names[away_m < to_lanes_m].tolist()) - set(row[:2])

    def _distances_m(self, gap_m: float) -> np.ndarray:
        """Return how far from each node of places generated nodes must be, and lanes: (2, N)."""
        # Among narrow lanes, a place may have got its own only at the least distances.
        served = self.with_lanes() if self._widths_m else set()
        least_m = least_distances_m(robot_of(self.rest)) if served else (gap_m, gap_m)
        return np.reshape([least_m if node in served else (gap_m, gap_m)
                           for node in self.places_by_node()], (-1, 2)).T - _GAP_TOLERANCE_M

    def _put(self, place: PlacePose) -> None:
        node, at = place.name, (float(place.x_m), float(place.y_m))
        if place.name in self.places:
            node = self.places[place.name][1]
            if lengths(np.subtract(self.nodes[node], at)) > _TOLERANCE_M:
                self.edges = [row for row in self.edges if node not in row[:2]]
                self.narrow_places = {name: entry for name, entry in self.narrow_places.items()
                                      if node not in self.places.get(name, ())[1:]}
            else:
                at = self.nodes[node]
        elif rack := self._rack_for(place, at):
            node = rack
        else:
            while node in self.nodes:
                node += '_'
        self._racks.setdefault(at, []).append(place.name)
        known, (height_m, side) = self.shelves.get(place.name, Shelf()), place.shelf
        self.shelves[place.name] = Shelf(known.height_m if height_m is None else height_m,
                                         side or known.side)
        self.nodes[node] = at
        known_deg = self.yaws_deg()[node] if place.name in self.places else None
        self.places[place.name] = [kind_of(place.name, place.kind).name.lower(), node]
        if place.yaw_deg not in (None, known_deg):
            self._remove_heading(place.name)
            self.headings.append({'places': [place.name], 'yaw_deg': place.yaw_deg})

    def _rack_for(self, place: PlacePose, at: Point) -> Optional[str]:
        """Return the node of the places at a point, if a new one can share it."""
        others = [name for name in self._racks.get(at, ())
                  if self.nodes[self.places[name][1]] == at]
        fits = others and all(self.places[name][0] == place.kind
                              and self.shelves[name].key != place.shelf.key for name in others)
        return self.places[others[0]][1] if fits else None

    def _remove_heading(self, place: str) -> None:
        for entry in list(self.headings):
            names = listed(entry.get('places', []))
            if names == (place,):
                self.headings.remove(entry)
            elif place in names:
                entry['places'] = [name for name in names if name != place]


def is_two_way(row: Sequence[Json]) -> bool:
    """Return whether an entry of `edges` may be driven in both directions."""
    return len(row) < 3 or str(row[2]).lower() != 'oneway'


def _narrow_widths_m(rows: Sequence[Json]) -> Dict[FrozenSet[str], float]:
    for row in rows:
        need(isinstance(row, (list, tuple)) and len(row) == 3 and isfinite(number_or_nan(row[2])),
             f'narrow: the lane {str(row)[:60]} must be like [a, b, 0.9]')
    return {frozenset((str(a), str(b))): number_or_nan(width_m) for a, b, width_m in rows}


def _words(value: Json) -> Iterator[str]:
    if isinstance(value, (dict, list, tuple)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _words(item)
    else:
        yield str(value)
