# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds places to a site at their coordinates, by the first edit that leaves the site valid."""

from math import dist, inf
from typing import Iterator, List, Mapping, NamedTuple, Optional, Set

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import Building, lane_speed_mps
from robot_swarm_orch.maps.building_check import check_spots
from robot_swarm_orch.maps.lane_edits import Arc, edits_for, Lanes, Point, SPUR_MAX_M
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.narrow_edits import with_narrow_lanes_of
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.spelling import as_name

_RULES = ('areas', 'devices', 'empty_only', 'escape', 'free_zones', 'no_turn', 'orientations')


class Insertion(NamedTuple):
    """A site with one more place, as a file's content and loaded, and what became of its lanes."""

    mapping: Document
    site: Site
    summary: str


class _Obstructed(SiteError):
    """An edit gives a valid roadmap, but the building has no room for it."""


def with_place(mapping: Document, name: str, place: List[Json], yaw_deg: Optional[float]
               ) -> Document:
    """Return the content of a site file with one more entry of `places`, and its heading."""
    result = {**mapping, 'places': {**(mapping.get('places') or {}), name: place}}
    if yaw_deg is not None:
        result['headings'] = [*(mapping.get('headings') or ()),
                              {'places': [name], 'yaw_deg': yaw_deg}]
    return result


def insert_place(mapping: Document, site: Site, building: Building, name: str, kind: str,
                 point: Point, yaw_deg: Optional[float] = None,
                 shelf: Shelf = Shelf()) -> Insertion:
    """Return a site with a place at a point; raises SiteError with the reason and a remedy."""
    for zone in site.free_zones:
        if _is_inside(point, zone.polygon):
            if yaw_deg is not None:
                raise SiteError(f'places in the free zone {zone.name} have no heading: omit it')
            if any(shelf):
                raise SiteError(f'places in the free zone {zone.name} have no height or side')
            edited = with_place(mapping, name, [kind, zone.name, *point], None)
            return Insertion(edited, load_site(edited), f'is in the free zone {zone.name}')
    nearest, before = site.node_near(*point), Lanes.of(site)
    floor = building.get(site.levels.get(nearest), building.get(None))
    node = before.unused_name(f'{name}_node'.replace('-', '_'))  # a-b names a lane
    failures = []
    for after in edits_for(before, node, point, site.clearance_m):
        try:
            _check_rules(mapping, site, before, after)
            if floor is not None:
                after = _with_speed_mask(floor, before, after)
            edited = with_narrow_lanes_of(site, _redrawn(mapping, before, after), before, after)
            edited = with_place(edited, name, shelf.entry(kind, node), yaw_deg)
            result = load_site(edited)
            if floor is not None:
                _check_floor(result, floor, node, after.arcs.keys() - before.arcs.keys())
            return Insertion(edited, result, _summary(before, after))
        except SiteError as error:
            failures.append(error)
    raise SiteError(_refusal(site, before, point, failures))


def _refusal(site: Site, lanes: Lanes, point: Point, failures: List[SiteError]) -> str:
    away_m, other = min(((dist(point, site.xy[place.node]), name)
                         for name, place in site.places.items()), default=(inf, None))
    if away_m < site.clearance_m:
        return (f'the place {other} is {away_m:.2f} m away, and two robots need '
                f'{site.clearance_m:.2f} m: move one of them, or use one place for both')
    if not failures:
        return (f'no lane is within {SPUR_MAX_M:g} m: correct the coordinates, or draw a lane to '
                'it with `swarm map edit`')
    # The last edit removes the nodes in the way; without any, the first one is the shortest.
    why = next((error for error in failures if isinstance(error, _Obstructed)),
               failures[-1 if lanes.near(point, site.clearance_m) else 0])
    return (f'{why}. Move the place, draw its lane with `swarm map edit`, or use the nearest node '
            'with --snap')


def _is_inside(point: Point, convex: Json) -> bool:
    x, y = point
    return len({(x1 - x0) * (y - y0) > (y1 - y0) * (x - x0)
                for (x0, y0), (x1, y1) in zip(convex, (*convex[1:], convex[0]))}) == 1


def _names_in(value: Json) -> Iterator[str]:
    if isinstance(value, (Mapping, list, tuple)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from _names_in(item)
    elif isinstance(value, str):
        yield as_name(value)


def _check_rules(mapping: Document, site: Site, before: Lanes, after: Lanes) -> None:
    """Raise SiteError if an edit removes a place, or could evade a rule that lists its nodes."""
    changed = {name for arc in before.arcs.keys() ^ after.arcs.keys() for name in arc}
    for key in _RULES:
        if named := changed.intersection(_names_in(mapping.get(key))):
            raise SiteError(f'the lanes at node {min(named)} would change, which `{key}` names')
    for curve in site.curves:
        if changed.intersection(curve.nodes[1:-1]):
            raise SiteError(f'the curve {curve.name} would change')
    for place in site.places.values():
        node = site.node_names[place.node]
        if node in changed and (node not in after.nodes or (
                len(before.neighbors({node})) == 1 < len(after.neighbors({node})))):
            raise SiteError(f'the place {place.name} is in the way')


def _with_speed_mask(floor: Floor, before: Lanes, after: Lanes) -> Lanes:
    arcs = dict(after.arcs)
    for a, b in arcs.keys() - before.arcs.keys():
        arcs[a, b] = min(arcs[a, b], lane_speed_mps(floor, after.nodes[a], after.nodes[b]))
    return Lanes(after.nodes, arcs)


def _check_floor(site: Site, floor: Floor, node: str, arcs: Set[Arc]) -> None:
    """Raise SiteError for what `swarm map check` would find at a new node and its lanes."""
    number = site.node_names.index
    lanes = sorted({tuple(sorted(map(number, arc))) for arc in arcs})
    for finding in check_spots(site, floor, [(number(node),), *lanes]):
        raise _Obstructed(finding.text)


def _redrawn(mapping: Document, before: Lanes, after: Lanes) -> Document:
    """Return the content of a site file with an edit; all other rows stay as they are."""
    gone, added = before.arcs.keys() - after.arcs.keys(), after.arcs.keys() - before.arcs.keys()
    edges = [edge for edge in mapping['edges'] if tuple(map(as_name, edge[:2])) not in gone]
    for a, b in sorted(added):
        mps = after.arcs[a, b]
        way = 'both' if after.arcs.get((b, a)) == mps and (b, a) in added else 'oneway'
        if way == 'oneway' or a < b:
            edges.append([a, b, way, mps] if mps < inf else [a, b, way])
    nodes = {name: at for name, at in mapping['nodes'].items() if as_name(name) in after.nodes}
    nodes.update({name: list(at) for name, at in after.nodes.items() if name not in before.nodes})
    return {**mapping, 'nodes': nodes, 'edges': edges}


def _summary(before: Lanes, after: Lanes) -> str:
    def lanes(arcs: Set[Arc]) -> str:
        return some(sorted({' - '.join(sorted(arc)) for arc in arcs}))
    removed = sorted(before.nodes.keys() - after.nodes.keys())
    return (f'has the new lanes {lanes(after.arcs.keys() - before.arcs.keys())}'
            + (f'; removed nodes: {some(removed)}' if removed else ''))
