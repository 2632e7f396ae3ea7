# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the escape routes, refuges and fire panels of a site file.

    escape: {keep_clear: [a7, a8, north_corridor], refuges: [parking_1, parking_2]}

Robots cross an escape route and do not rest in it. When there is an alarm they go to a refuge.
Without `refuges` that is any place that is in no escape route. Fire panels are devices that guard
no doorway: `devices: {hall_panel: {kind: alarm, silent: trouble, area: hall}}`.
"""

from dataclasses import replace
from functools import lru_cache
from typing import Dict, FrozenSet, Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import check_known, listed
from robot_swarm_orch.site.model import PlaceKind, Site, with_curves
from robot_swarm_orch.site.named_areas import part_named, part_names
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name, did_you_mean

CROSSING_NODES = 4
"""A robot passes so many nodes of an escape route in one go, if its route leads out after them."""

_FORM = '{keep_clear: [node, place or area, ...], refuges: [place, ...]}; both keys are optional'
_PANEL_FORM = '{kind: alarm} or {kind: alarm, silent: trouble}, with an optional area'
_KINDS = {PlaceKind.PARKING: 'parking place', PlaceKind.CHARGER: 'charger'}


def panels_of(devices: Mapping[Json, Json]) -> Tuple[Dict[str, bool], Dict[Json, Json]]:
    """
    Return the fire panels among the devices of a site file, and the other devices.

    A panel has with it whether it counts as an alarm that it is silent for long.
    """
    panels, others = {}, {}
    for name, drawn in devices.items():
        if not isinstance(drawn, dict) or drawn.get('kind') != 'alarm':
            others[name] = drawn
            continue
        silent = drawn.get('silent', 'alarm')
        if not set(drawn) <= {'kind', 'silent', 'area'} or silent not in ('alarm', 'trouble'):
            raise SiteError(f'the fire panel {name} is {drawn!r}: it must be {_PANEL_FORM}')
        panels[as_name(name)] = silent == 'alarm'
    return panels, others


def panel_areas_of(devices: Mapping[Json, Json], site: Site) -> Dict[str, str]:
    """Return the area of each fire panel that does not watch the whole site."""
    areas = {as_name(name): str(as_name(drawn['area'])) for name, drawn in devices.items()
             if as_name(name) in site.panels and 'area' in drawn}
    for panel, area in areas.items():
        if part_named(area, site) is None:
            raise SiteError(f'the fire panel {panel} has the unknown area {area[:80]!r}'
                            + (did_you_mean(area, part_names(site))
                               or ': name an area, or a level at which a lift stops'))
    return areas


@lru_cache(maxsize=32)
def alarm_nodes(site: Site, areas: FrozenSet[str]) -> FrozenSet[int]:
    """
    Return the nodes that alarms in some areas cover; all, if the site lacks one of the areas.

    A door or lift with a node there is covered whole, so such a lift serves no floor.
    """
    parts = [part_named(name, site) for name in areas]
    nodes = frozenset(node for part in parts for node in (part.nodes if part else site.points))
    return nodes.union(*(one.nodes for one in site.devices if not nodes.isdisjoint(one.nodes)))


def with_escape(site: Site, drawn: Mapping[str, Json]) -> Site:
    """Return a site with escape routes, and the refuges that are named, checked."""
    names, places = site.node_names, site.places
    if not set(drawn) <= {'keep_clear', 'refuges'}:
        raise SiteError(f'escape is {dict(drawn)!r}: it must be {_FORM}')
    number = {name: index for index, name in enumerate(names) if name}
    nodes = {**{name: frozenset({index}) for name, index in number.items()},
             **{name: frozenset({place.node}) for name, place in places.items()}}
    clear = _nodes_of('keep_clear', drawn, {
        **{area.name: area.nodes for area in site.areas}, **nodes})
    clear = with_curves(clear, site.curves, names)
    refuges = _nodes_of('refuges', drawn, nodes)
    resting = [place for place in places.values() if place.node in clear
               and place.kind in (PlaceKind.PARKING, PlaceKind.CHARGER)]
    if resting:
        raise SiteError(f'the {_KINDS[resting[0].kind]} {resting[0].name} is in an escape route, '
                        'where robots must not stay: move it, or remove it from `keep_clear`',
                        {names[place.node] for place in resting})
    inside = sorted(refuges & clear)
    if inside:
        raise SiteError(f'the refuge {names[inside[0]]} is in an escape route, where robots would '
                        'obstruct people: remove it from `refuges` or from `keep_clear`',
                        {names[node] for node in inside})
    closed = {node: f'in the doorway of {device.name}' for node, device in site.guards.items()}
    closed.update((door, f'an entrance of the free zone {zone.name}')
                  for zone in site.free_zones for door in zone.doors)
    no_room = sorted(refuges & closed.keys())
    if no_room:
        raise SiteError(f'the refuge {names[no_room[0]]} is {closed[no_room[0]]}, where robots '
                        'must not stop: choose another one', {names[node] for node in no_room})
    return replace(site, escape=clear, named_refuges=refuges)


def _nodes_of(key: str, drawn: Mapping[str, Json],
              known: Mapping[str, FrozenSet[int]]) -> FrozenSet[int]:
    """Return all nodes that one list names."""
    named = () if drawn.get(key) is None else listed(drawn[key])
    check_known(named, known, f'escape: {key} has names that are not in this site:')
    return frozenset().union(*(known[name] for name in named))
