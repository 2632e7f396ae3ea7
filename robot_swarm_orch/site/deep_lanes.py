# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses and checks the deep lanes of a site file.

    deep_lanes: {lane_1: {places: [front, middle, back], access: lifo}}

Loads in a deep lane stand on the roadmap, so the rest of the site must not depend on its nodes.
"""

from typing import Dict, Mapping, Set, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.checks import check_connected
from robot_swarm_orch.site.format import check_keys, check_known, entries, errors_in, listed, some
from robot_swarm_orch.site.model import DeepLane, PlaceKind, Site
from robot_swarm_orch.site.storage_racks import predecessors
from robot_swarm_orch.util.documents import Json


def deep_lanes_of(drawn: Mapping[Json, Json], site: Site) -> Dict[str, DeepLane]:
    """Return the deep lanes by name; SiteError for one that robots could not work."""
    lanes: Dict[str, DeepLane] = {}
    owners: Dict[int, str] = {}
    for name, entry in entries('deep lane', drawn):
        if not isinstance(entry, dict) or not isinstance(entry.get('places'), list):
            raise SiteError(f'deep lane {name} is {str(entry)[:60]!r}: it must be like '
                            '{places: [front, middle, back], access: lifo}')
        check_keys(f'deep lane {name}', entry, ('places', 'access'))
        places = tuple(map(str, listed(entry['places'])))
        with errors_in(f'deep lane {name}: '):
            check_known(places, site.places, 'unknown places:')
            for place in places:
                _check_place(place, site, owners)
                owners[site.places[place].node] = name
            lanes[str(name)] = _lane(str(name), places, str(entry.get('access', 'lifo')), site)
    for lane in lanes.values():
        for end in owners.keys() & {lane.entry, lane.exit}:
            raise SiteError(f'deep lane {lane.name} is reached through the deep lane '
                            f'{owners[end]}: join them into one', {site.node_names[end]})
    if lanes:
        _check_room(site, owners)
        _check_rest(site, owners)
    return lanes


def _check_place(name: str, site: Site, owners: Mapping[int, str]) -> None:
    node = site.places[name].node
    for is_wrong, cause in (
            (site.places[name].kind != PlaceKind.STORAGE, 'is not a storage place'),
            (len(site.places_at(node)) > 1, 'shares its node, and loads in a lane cannot stack'),
            (site.places[name].side, 'has a side, but loads in a lane stand on their nodes'),
            (node in owners, f'is already listed in the deep lane {owners.get(node)}'),
            (site.free_zone_at(node), 'is in a free zone'),
            (node in site.escape, 'is on an escape route'),
            (node in site.named_refuges, 'is a refuge')):
        if is_wrong:
            raise SiteError(f'{name} {cause}: change the place, or remove it from the lane',
                            {site.node_names[node]})


def _lane(name: str, places: Tuple[str, ...], access: str, site: Site) -> DeepLane:
    if name in site.places:
        raise SiteError('it has the name of a place: rename one of them')
    if any(area.name == name for area in site.areas):
        raise SiteError('it has the name of an area: rename one of them')
    if access.lower() not in ('lifo', 'fifo'):
        raise SiteError(f'access is {access[:60]!r}: it must be lifo or fifo')
    if len(places) < 2:
        raise SiteError('it needs at least two places')
    nodes, names = site.nodes_of(places), site.node_names
    _check_two_way(nodes, site)
    ends: Tuple[int, ...] = ()
    for index, node in enumerate(nodes):
        others = {*site.successors[node], *predecessors(site)[node]}.difference(
            nodes[max(0, index - 1):index + 2])
        count, rule = (
            (1, 'the first place needs exactly one entry; list the places from the entry inwards')
            if index == 0 else (0, 'a lane cannot branch') if node != nodes[-1] else
            (1, 'a fifo lane needs exactly one exit there; a dead end is `access: lifo`')
            if access.lower() == 'fifo' else
            (0, 'a lifo lane must be a dead end: list all of its places, or use `access: fifo` '
                'if that is its exit'))
        if len(others) != count:
            joined = some(sorted(names[other] for other in others)) if others else 'no other node'
            raise SiteError(f'{places[index]} is joined to {joined}, but {rule}', {names[node]})
        ends += tuple(others)
    if ends[0] in nodes:
        raise SiteError('its places form a ring: give it an entry')
    _check_two_way((ends[0], *nodes, *ends[1:]), site)
    return DeepLane(name, places, nodes, *ends)


def _check_two_way(nodes: Tuple[int, ...], site: Site) -> None:
    for a, b in zip(nodes, nodes[1:]):
        if not (site.is_edge(a, b) and site.is_edge(b, a)):
            ends = site.node_names[a], site.node_names[b]
            raise SiteError(f'no straight two-way edge joins {ends[0]} and {ends[1]}: list the '
                            'places in their order, and let robots leave the way they came', ends)


def _check_room(site: Site, owners: Mapping[int, str]) -> None:
    """Raise SiteError if robots could touch a load, which takes the room of a loaded robot."""
    names = site.node_names
    for a in site.points:
        for b in site.successors[a]:
            for node in site.lock_set(a, b):
                if node in owners and node not in (a, b):
                    raise SiteError(
                        f'deep lane {owners[node]}: robots on {names[a]} - {names[b]} come too '
                        f'close to the load at {site.places_at(node)[0].name}: move them apart',
                        {names[a], names[b], names[node]})


def _check_rest(site: Site, owners: Mapping[int, str]) -> None:
    """Raise SiteError if full lanes would cut off a part of the site for some robot type."""
    for kind, barred in site.barred_by_kind.items():
        rules = site.driving_of_kind(kind)
        rest: Set[int] = set(site.points).difference(owners, barred)
        arcs = [(a, b) for a in rest for b in site.successors[a]
                if b in rest and rules.is_open(a, b)]
        used = {a for a in rest if any(rules.is_open(a, b) for b in site.successors[a])}
        check_connected(site.node_names, arcs, used, 'when the deep lanes hold loads, robots'
                        + f' of the type {kind}' * bool(kind))
