# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the Layout Interchange Format (VDMA, "LIF - Layout Interchange Format", 1.0.0).

Nodes and edges become nodes and lanes for each vehicle type that may use them (`read_layout` can
instead take one type's, or those common to all). A site can close a lane to loads in both
directions only, so other load restrictions leave an edge out. A station becomes a place at the
first of its interaction nodes. LIF has no kinds of stations, so the actions that vehicles may
carry out there decide (startCharging: charger; pick and drop: station, pick alone: storage), and
people's own rules before them (`Drawing.named`). The trajectory of an edge becomes the curve of
its street. LIF has no doors: they are read from the descriptions that `lif_export.py` writes.
"""

from cmath import rect
from collections import Counter
from dataclasses import replace
from math import atan2, nan
from pathlib import Path
from typing import Collection, Dict, List, Optional, Set, Tuple

from robot_swarm_orch.maps.curves import Curves, nurbs_line
from robot_swarm_orch.maps.drawing import Drawing, KINDS, need
from robot_swarm_orch.maps.dropped_attributes import DroppedAttributes
from robot_swarm_orch.maps.graph.levels import add_lifts
from robot_swarm_orch.maps.graph.reachability import largest_part
from robot_swarm_orch.maps.graph.rules import EVERY_TYPE, named_like
from robot_swarm_orch.maps.json_files import name_in, normal, point_of, read_json
from robot_swarm_orch.maps.lif_rules import add_properties
from robot_swarm_orch.site.format import HEIGHT_MAX_M, number_or_nan, SIDES, some
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.util.spelling import did_you_mean

DOORWAY = 'doorway of '
"""What the description of a node begins with, before the name of its door."""

ON_SIDE = ' on the '
"""What stands between kind and side in the description of a station."""

_BESIDE_M = 0.3  # a station that is nearer to a vehicle's center line has no side
_TYPES_MAX = 200
_EMPTY = ('unloaded',)
_LIMITS = {'maxRotationSpeed': 'rotation speed limits [rad/s]',
           'maxHeight': 'height limits [m]', 'minHeight': 'minimum load heights [m]'}


def read_layout(path, layout_id: str = '', vehicle_type: str = '',
                whole: bool = False) -> Drawing:
    """
    Return one layout of a LIF file; raises SiteError.

    layout_id: of the layout if there are several, or the id of a level, whose layouts are put
    together then, or a mapId, whose nodes are taken. vehicle_type: whose streets to take; '':
    those that every type may use. whole: unless one is chosen, keep every vehicle type with its
    own lanes, and all levels if edges join them.
    """
    path = Path(path)
    asked = path, read_json(path), layout_id, vehicle_type, whole
    drawing = _read(*asked, with_empty=True)
    return drawing if _carries_loads(drawing) else _read(*asked, with_empty=False)


def _carries_loads(drawing: Drawing) -> bool:
    """Return whether lanes for empty robots leave a route for loads between all their places."""
    places = {node for kind, node in drawing.places.values() if kind in ('station', 'storage')}
    for name in {name for lane in drawing.streets for name in drawing.on(lane).empty_only}:
        lanes = [lane for lane in drawing.streets if name in (drawing.on(lane).types or (name,))]
        loaded = largest_part(drawing, [lane for lane in lanes
                                        if name not in drawing.on(lane).empty_only])
        if not loaded or not places & largest_part(drawing, lanes) <= loaded:
            return False
    return True


def _read(path: Path, told: dict, layout_id: str, vehicle_type: str, whole: bool,
          with_empty: bool) -> Drawing:
    """Return the layout; with_empty: also the lanes that only empty robots may use."""
    drawing = Drawing()
    layouts = told.get('layouts')
    need('origins' not in told, f'{path}: this is LIF 2, and only LIF 1 is supported: export it '
         'as LIF 1')
    need(isinstance(layouts, list) and layouts and all(isinstance(one, dict) for one in layouts),
         f'{path}: this is not a LIF file: it has no list `layouts`')
    levels = _joined_levels(path, layouts) if whole and not layout_id else {}
    layouts, chosen = (layouts, layouts) if levels else _chosen_map(path, layouts, layout_id)
    nodes = _nodes(path, chosen)
    taken = set(map(id, chosen))
    away = _nodes(path, [one for one in layouts if id(one) not in taken])
    drawing.remarks += [] if levels else _several_maps(path, chosen)
    edges = _edges(path, chosen, nodes, away, drawing.remarks)
    types = _types(path, [*(told for _, told in nodes.values()), *edges.values()], vehicle_type,
                   [] if whole else drawing.remarks)
    if whole and len(types) > 1:
        drawing.robot_types = {name: named_like(name) for name in types}

    def users(*every: List[dict], loads: Tuple[str, ...] = ('loaded', *_EMPTY)) -> List[str]:
        able = [name for name in types if all(_is_open(told, name, loads) for told in every)]
        return able if drawing.robot_types or able == types else []
    drawing.nodes = {name: point for name, (point, told) in nodes.items()
                     if users(told) or not types}
    used_by = {ends: users(told, *(nodes[end][1] for end in ends)) for ends, told in edges.items()}
    empty = {(a, b): [name for name in users(told, loads=_EMPTY)
                      if name in users(nodes[a][1], nodes[b][1])
                      and name not in used_by[a, b] + used_by.get((b, a), [])]
             for (a, b), told in edges.items()
             if with_empty and used_by[a, b] != types and levels.get(a) == levels.get(b)}
    used_by.update((ends, used_by[ends] + names) for ends, names in empty.items())
    drawing.streets = {ends for ends in edges if used_by[ends] or not types}
    drawing.remarks += _not_held(drawing, edges, types)
    if len(drawing.nodes) < len(nodes) or len(drawing.streets) < len(edges):
        drawing = _without_closed(path, drawing, nodes, edges)
    _add_curves(drawing, edges, types)
    add_properties(drawing, path, {name: told for name, (_, told) in nodes.items()}, edges,
                   used_by)
    for ends in filter(empty.get, drawing.streets):
        drawing.lane_rules[ends] = replace(drawing.on(ends), empty_only=frozenset(
            empty[ends] if drawing.robot_types else (EVERY_TYPE,)))
    for where, node in _items(path, chosen, 'nodes'):
        name, text = name_in(where, node, 'nodeId'), normal(node.get('nodeDescription') or '')
        if name in drawing.nodes and text.startswith(DOORWAY):
            drawing.set_rules(name, door=text.removeprefix(DOORWAY))
    _add_stations(drawing, path, chosen, nodes)
    if levels:
        add_lifts(drawing, levels)
    return drawing


def _joined_levels(path: Path, layouts: List[dict]) -> Dict[str, str]:
    """Return the level of each node if edges lead between levels, else nothing."""
    levels = {node: normal(one.get('layoutLevelId') or '')
              for one in layouts for node in _nodes(path, [one])}
    is_joined = any(len({levels.get(name_in(where, edge, end))
                         for end in ('startNodeId', 'endNodeId')}) > 1
                    for where, edge in _items(path, layouts, 'edges'))
    return levels if is_joined and all(levels.values()) else {}


def _map_id(node: dict) -> str:
    return normal(node.get('mapId') or '')


def _several_maps(path: Path, layouts: List[dict]) -> List[str]:
    """Return a remark if the nodes are on several maps, whose coordinates may be unrelated."""
    counts = Counter(_map_id(node) for _, node in _items(path, layouts, 'nodes'))
    del counts['']
    if len(counts) < 2:
        return []
    maps = some(f'{name} ({count})' for name, count in counts.items())
    return [f'the nodes have {len(counts)} different mapId values and are put on one floor: '
            f'{maps}. Unless these maps share one frame, import each with --layout MAP_ID']


def _chosen_map(path: Path, layouts: List[dict], wanted: str) -> Tuple[List[dict], List[dict]]:
    """Return all layouts and the chosen ones; for a mapId, its part is made a layout first."""
    is_other = wanted in {str(one.get(key, '')) for one in layouts
                          for key in ('layoutId', 'layoutLevelId')}
    nodes = list(_items(path, layouts, 'nodes')) if wanted and not is_other else []
    on_map = {name_in(where, node, 'nodeId'): node for where, node in nodes
              if _map_id(node) == wanted}
    if not on_map:
        return layouts, _chosen(path, layouts, wanted)
    edges = [edge for where, edge in _items(path, layouts, 'edges')
             if any(name_in(where, edge, end) in on_map for end in ('startNodeId', 'endNodeId'))]
    stations = []
    for _, station in _items(path, layouts, 'stations'):
        at = station.get('interactionNodeIds')
        at = [node for node in at if normal(node) in on_map] if isinstance(at, list) else []
        if at:
            stations.append({**station, 'interactionNodeIds': at})
    part = {'nodes': [node for _, node in nodes if _map_id(node) == wanted], 'edges': edges,
            'stations': stations}
    return [part, {'nodes': [node for _, node in nodes if _map_id(node) != wanted]}], [part]


def _chosen(path, layouts, layout_id):
    """Return the layouts with an id or on a level; without either, all if they are on one."""
    ids = [str(one.get('layoutId', '')) for one in layouts]
    levels = [str(one.get('layoutLevelId', '')) for one in layouts]
    counts = Counter(ids)
    names = [name if counts[name] == 1 else f'{name}/{level}'
             for name, level in zip(ids, levels)]
    if not layout_id:
        need(len(layouts) == 1 or levels[0] and len(set(levels)) == 1,
             f'{path}: the file has the layouts {", ".join(names)}: choose one with --layout')
        return layouts
    known = names if layout_id in names else levels
    need(layout_id in known, f'{path}: there is no layout {layout_id!r}; available: '
         + ', '.join(names))
    return [one for one, name in zip(layouts, known) if name == layout_id]


def _nodes(path, layouts):
    """Return {name: (point, what vehicle types are told of it)} for the nodes of layouts."""
    found = {}
    for where, node in _items(path, layouts, 'nodes'):
        name, at = name_in(where, node, 'nodeId'), node.get('nodePosition')
        need(name not in found, f'{where}: node {name} is defined twice')
        need(isinstance(at, dict), f'{where}: node {name} has no nodePosition')
        found[name] = point_of(where, at.get('x'), at.get('y')), _told(
            node, 'vehicleTypeNodeProperties')
    return found


def _edges(path, layouts, nodes, away, remarks):
    """Return {(from, to): what vehicle types are told of it}; `away`: nodes of other layouts."""
    found, leaving = {}, []
    for where, edge in _items(path, layouts, 'edges'):
        ends = name_in(where, edge, 'startNodeId'), name_in(where, edge, 'endNodeId')
        if any(end in away for end in ends):
            leaving.append(ends)
            continue
        for end in ends:
            need(end in nodes, f'{where}: there is no node {end}')
        found.setdefault(ends, []).extend(_told(edge, 'vehicleTypeEdgeProperties'))
    if leaving:
        remarks.append(f'{len(leaving)} lanes to other layouts, such as lifts, are omitted '
                       f'({" - ".join(leaving[0])})')
    return found


def _types(path, every, vehicle_type, remarks):
    """Return the vehicle types that must be able to use what is taken."""
    types = sorted({_type(one) for told in every for one in told})
    need(len(types) <= _TYPES_MAX, f'{path}: there are {len(types)} vehicle types, and the limit '
         f'is {_TYPES_MAX}')
    if vehicle_type:
        need(vehicle_type in types, f'{path}: there is no vehicle type {vehicle_type!r}; '
             f'available: {", ".join(types)}{did_you_mean(vehicle_type, types)}')
        return [vehicle_type]
    if len(types) > 1:
        remarks.append('only nodes and lanes that all vehicle types may use are imported '
                       f'({", ".join(types)}): choose one type with --vehicle-type')
    return types


def _is_open(told, kind, loads):
    """Return whether a vehicle type may be there with each of some keys of a loadRestriction."""
    limits = [one.get('loadRestriction') for one in told if _type(one) == kind]
    return all(any(not isinstance(one, dict) or one.get(load, True) for one in limits)
               for load in loads)


def _without_closed(path, drawing, nodes, edges):
    """Return what robots can drive round on, and remark on what is closed to them."""
    closed = [ends for ends in edges if ends not in drawing.streets]
    drawing.remarks.append(
        f'{len(closed)} of {len(edges)} lanes are omitted: robots may not use them, or only when '
        f'loaded, or only when empty (such as {" - ".join(closed[0])})' if closed else
        f'{len(nodes) - len(drawing.nodes)} nodes are omitted: robots may not use them')
    need(drawing.streets, f'{path}: no lane is left: ' + '; '.join(drawing.remarks))
    return drawing.largest_part(both_ways=True)


def _not_held(drawing, edges, types):
    """Return the remark on what the streets that are taken tell vehicles beyond a site file."""
    unheld = DroppedAttributes()
    for told in (one for ends in sorted(drawing.streets) for one in edges[ends]):
        if types and _type(told) not in types:
            continue
        for key, what in _LIMITS.items():
            if told.get(key) is not None:
                unheld.add(what, told[key])
        for word in _actions(told):
            unheld.add('actions on lanes', word)
    return unheld.remarks()


def _add_curves(drawing: Drawing, edges: Dict[Tuple[str, str], List[dict]],
                types: List[str]) -> None:
    """Give the streets the trajectories that these vehicle types are told."""
    curves = Curves(drawing)
    for ends in sorted(drawing.streets):
        for trajectory in (told.get('trajectory') for told in edges[ends] if _type(told) in types):
            points = trajectory.get('controlPoints') if isinstance(trajectory, dict) else None
            if trajectory and isinstance(points, list) and len(points) > 2:
                curves.add(ends, lambda: nurbs_line(trajectory))
    drawing.remarks += curves.remarks()


def _add_stations(drawing, path, layouts, nodes):
    stations = {}
    for where, station in _items(path, layouts, 'stations'):
        name, at = name_in(where, station, 'stationId'), station.get('interactionNodeIds')
        need(isinstance(at, list) and at, f'{where}: station {name} has no interactionNodeIds')
        at = [normal(node) for node in at]
        need(at[0] in nodes, f'{where}: station {name} is at the unknown node {at[0]}')
        node = next((node for node in at if node in drawing.nodes), None)
        if node is None:
            drawing.remarks.append(f'station {name} is omitted: no usable lane leads to it')
            continue
        if len(at) > 1:
            drawing.remarks.append(f'station {name} has {len(at)} nodes: the first '
                                   f'{"" if node == at[0] else "usable "}one is used, {node}')
        kind, _, side = str(station.get('stationDescription')).partition(ON_SIDE)
        drawing.places[name] = kind if kind in KINDS else _kind(
            {word for one in nodes[node][1] for word in _actions(one)}), node
        drawing.shelves[name] = Shelf(_height_m(drawing, name, station.get('stationHeight')),
                                      side if kind in KINDS and side in SIDES else None)
        stations[name] = station
    at_node = {}
    for name, station in stations.items():
        at_node.setdefault(drawing.places[name][1], {})[name] = station
    yaws = _yaws_rad(drawing)
    for node, here in at_node.items():
        if len({drawing.shelves[name].key for name in here}) < len(here):
            _add_sides(drawing, here, node, yaws.get(node, ()))
        kept = []
        for name in here:
            if rival := drawing.rival_of(name, kept):
                drawing.remarks.append(f'station {name} is omitted: {rival} is at node {node}')
                del drawing.places[name]
            else:
                kept.append(name)


def _height_m(drawing: Drawing, name: str, given: object) -> Optional[float]:
    if 0.0 <= (height_m := number_or_nan(given)) <= HEIGHT_MAX_M:
        return height_m
    if given not in (None, ''):
        drawing.remarks.append(f'the height {str(given)[:40]} of station {name} is omitted: it '
                               f'must be 0 to {HEIGHT_MAX_M:g} m')
    return None


def _yaws_rad(drawing: Drawing) -> Dict[str, Set[float]]:
    """Return how vehicles may face at each node; NaN where their lane has rules of its own."""
    found: Dict[str, Set[float]] = {}
    for a, b in drawing.streets:
        (x0, y0), (x1, y1) = drawing.line(a, b)[-2:]
        lane_rad = (nan if set(drawing.on((a, b)).drives.values()) - {'forwards'}
                    else atan2(y1 - y0, x1 - x0))
        found.setdefault(b, set()).update(drawing.at(b).headings.get(name, lane_rad)
                                          for name in drawing.on((a, b)).types or (EVERY_TYPE,))
    return found


def _add_sides(drawing: Drawing, stations: Dict[str, dict], node: str,
               yaws_rad: Collection[float]) -> None:
    """Tell the stations at a node apart by their positions, if vehicles face one way there."""
    for name, station in stations.items():
        if len(yaws_rad) == 1 and isinstance(at := station.get('stationPosition'), dict):
            point = complex(number_or_nan(at.get('x')), number_or_nan(at.get('y')))
            left_m = ((point - complex(*drawing.nodes[node])) * rect(1.0, -min(yaws_rad))).imag
            if abs(left_m) > _BESIDE_M:
                drawing.shelves[name] = drawing.shelves[name]._replace(side=SIDES[left_m < 0.0])


def _kind(actions):
    if 'startCharging' in actions:
        return 'charger'
    return 'storage' if 'pick' in actions and 'drop' not in actions else 'station'


def _told(item, key):
    """Return what vehicle types are told of a node or an edge, as a list of mappings."""
    told = item.get(key)
    return [one for one in told if isinstance(one, dict)] if isinstance(told, list) else []


def _type(told):
    return normal(told.get('vehicleTypeId', ''))


def _actions(told):
    """Return the types of the actions in what a vehicle type is told."""
    return {str(action.get('actionType')) for action in _told(told, 'actions')}


def _items(path, layouts, key):
    """Yield (where, item) of a list of layouts."""
    for layout in layouts:
        items = [] if layout.get(key) is None else layout[key]
        need(isinstance(items, list), f'{path}: {key} must be a list')
        for number, item in enumerate(items):
            where = f'{path}: {key}[{number}]'
            need(isinstance(item, dict), f'{where}: it must be an object')
            yield where, item
