# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Resolves names to sets of nodes: areas, floors, aisles, and the stretch between two places.

*Floors* have the names that lifts give to their levels.

*Areas* are drawn and named in the site file. *Aisles* nobody has to draw: an aisle is a stretch of
streets from one crossing to the next with storage places on it, or in dead ends beside it. It is
called by the numbers that the names of its places share: `storage_07_2_01` to `storage_07_2_04`
are `aisle_07_2`. `aisle_07` are all whose names begin so. Where places are only counted, as
`shelf_001`, aisles are counted, too, in the order of their places.

*All between two places* is `A - B`: both, and the shortest way from one to the other, crossings
and dead ends beside it included.
"""

from functools import lru_cache
from math import dist
from os.path import commonprefix
from typing import Dict, FrozenSet, Iterable, List, Optional, Sequence, Set, Tuple

from robot_swarm_orch.site.model import Area, PlaceKind, Site
from robot_swarm_orch.site.streets import neighbours_of
from robot_swarm_orch.util.graphs import breadth_first, cheapest_first, path_to
from robot_swarm_orch.util.spelling import composed, words_and_numbers

BETWEEN = ' - '
"""What stands between the names of two places that mean all between them."""

_AISLE = 'aisle_'
_PLACES_MIN = 2  # fewer along a stretch make no aisle


def part_named(name: str, site: Site) -> Optional[Area]:
    """Return the part of the floor that a name means, None if it means none."""
    name = composed(name)
    area = next((area for area in (*site.areas, *floors_of(site)) if area.name == name), None)
    if area is not None:
        return area
    if name.startswith(_AISLE) and name in aisle_names(site):
        return aisle_names(site)[name]
    at = name.find(BETWEEN)
    while at >= 0:
        start, goal = site.node_named(name[:at]), site.node_named(name[at + len(BETWEEN):])
        if start is not None and goal is not None:
            return Area(name, _between(site, start, goal))
        at = name.find(BETWEEN, at + 1)
    return None


def part_names(site: Site) -> Tuple[str, ...]:
    """Return all names of areas, floors and aisles."""
    return tuple(dict.fromkeys((*(area.name for area in (*site.areas, *floors_of(site))),
                                *aisle_names(site))))


@lru_cache(maxsize=4)
def floors_of(site: Site) -> Tuple[Area, ...]:
    """Return the levels at which lifts stop, except for those whose name an area has."""
    drawn = {area.name for area in site.areas}
    return tuple(Area(name, frozenset(node for node, level in site.levels.items()
                                      if level == name))
                 for name in dict.fromkeys(site.levels.values()) if name not in drawn)


def named_parts(site: Site) -> Tuple[Area, ...]:
    """
    Return all areas, floors and aisles, `aisle_07` before `aisle_07_1`, which is a part of it.

    What has two names, since an aisle has but one part, is called by the shorter one.
    """
    drawn = {area.name for area in site.areas}
    aisles: Dict[FrozenSet[int], Area] = {}
    for name, aisle in aisle_names(site).items():
        if name not in drawn:
            aisles.setdefault(aisle.nodes, aisle)
    return (*site.areas, *floors_of(site), *aisles.values())


@lru_cache(maxsize=4)
def aisle_names(site: Site) -> Dict[str, Area]:
    """Return what each name of aisles means: `aisle_07` all that begin so, `aisle_07_2` one."""
    nodes: Dict[str, Set[int]] = {}
    for aisle in aisles_of(site):
        parts = aisle.name.split('_')
        for end in range(2, len(parts) + 1):
            nodes.setdefault('_'.join(parts[:end]), set()).update(aisle.nodes)
    return {name: Area(name, frozenset(found)) for name, found in nodes.items()}


def ways_in(site: Site, nodes: FrozenSet[int]) -> Tuple[Tuple[int, int], ...]:
    """Return the edges that lead from elsewhere into some nodes, sorted."""
    return tuple((a, b) for a in range(site.real_count) if a not in nodes
                 for b in site.successors[a] if b in nodes)


def closed_parts(site: Site, shut: Iterable[Tuple[int, int]]) -> Tuple[Area, ...]:
    """Return the parts of `named_parts` that have entry lanes, all of them among `shut`."""
    closed = set(shut)
    if not closed:
        return ()
    behind = {b for _, b in closed}
    return tuple(part for part in named_parts(site)
                 if part.nodes & behind and (entries := ways_in(site, part.nodes))
                 and closed.issuperset(entries))


@lru_cache(maxsize=4)
def aisles_of(site: Site) -> Tuple[Area, ...]:
    """Return the aisles of a site in the order of their places' names."""
    found = []
    for nodes in _stretches(site):
        names = sorted((words_and_numbers(place.name) for node in nodes
                        if (place := site.place_at(node)) and place.kind == PlaceKind.STORAGE),
                       key=_in_order)
        if len(names) >= _PLACES_MIN:
            found.append((names, nodes))
    found.sort(key=lambda one: _in_order(one[0][0]))
    fronts = _without_kind([list(commonprefix([name[:-1] for name in names]))
                            for names, _ in found])
    result: Dict[str, Set[int]] = {}
    counts: Dict[str, int] = {}
    for front, (_, nodes) in zip(fronts, found):
        name = _AISLE + '_'.join(front)
        if not front or fronts.count(front) > 1:
            counts[name] = number = counts.get(name, 0) + 1
            width = max(2, len(str(fronts.count(front))))
            name = f'{name.rstrip("_")}_{number:0{width}d}'
        result.setdefault(name, set()).update(nodes)
    return tuple(Area(name, frozenset(nodes)) for name, nodes in result.items())


def _in_order(parts: Sequence[str]) -> List[Tuple[int, int, str]]:
    """Return what sorts names as people do: 9 before 10."""
    return [(0, int(part), part) if part.isdigit() else (1, 0, part) for part in parts]


def _without_kind(fronts: List[List[str]]) -> List[List[str]]:
    """Return fronts of names without the words with which all begin, such as `storage`."""
    shared = commonprefix(fronts)
    words = next((at for at, part in enumerate(shared) if part.isdigit()), len(shared))
    return [front[words:] for front in fronts]


def _stretches(site: Site) -> List[FrozenSet[int]]:
    """Return the nodes between crossings, each stretch with the dead ends beside it."""
    near = _neighbours(site)
    ends = {node for node, beside in enumerate(near) if len(beside) == 1}
    left = {node for node, beside in enumerate(near)
            if beside and len(beside - ends) <= 2 and site.free_zone_at(node) is None}
    result = []
    for first in sorted(left):
        nodes = frozenset(breadth_first({first} & left, lambda node: near[node] & left))
        left -= nodes
        if any(near[node] - nodes for node in nodes):  # else it is a ring, without crossings
            result.append(nodes)
    return result


def _neighbours(site: Site) -> List[Set[int]]:
    """Return the nodes next to each node, in whichever direction one may drive."""
    near: List[Set[int]] = neighbours_of(site.real_count, (
        (a, b) for a in site.points for b in site.successors[a]))[1]
    return near


def _between(site: Site, start: int, goal: int) -> FrozenSet[int]:
    """Return two nodes, the shortest way between them and the dead ends beside it."""
    near, x_y = _neighbours(site), site.xy.tolist()
    parents: Dict[int, int] = {}
    for node, _ in cheapest_first(start, lambda node: (
            (after, dist(x_y[node], x_y[after])) for after in near[node]), parents):
        if node == goal:
            break
    way = path_to(goal, parents)
    beside = {after for node in way[1:-1] for after in near[node] if len(near[after]) == 1}
    return frozenset(beside.union(way))
