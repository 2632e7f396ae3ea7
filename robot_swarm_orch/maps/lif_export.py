# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Writes a site in the Layout Interchange Format 1.0.0: one layout for each level.

Curves are written as the straight lanes that robots drive, and lifts as edges between layouts.
LIF has no doors, so the description of a node names the door whose doorway it is.
Nor has it kinds or sides of stations, which are in their descriptions.
"""

from math import inf, pi, remainder
from typing import Dict, List, Tuple

from robot_swarm_orch.maps.importer import ImportOptions
from robot_swarm_orch.maps.lif import DOORWAY, ON_SIDE
from robot_swarm_orch.site import Place, PlaceKind, Site
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules
from robot_swarm_orch.util.documents import Document

_ANY_TYPE, _ONLY_LEVEL = 'robot', 'map'
_ACTIONS = {PlaceKind.STORAGE: ('pick', 'drop'), PlaceKind.STATION: ('pick', 'drop'),
            PlaceKind.CHARGER: ('startCharging',), PlaceKind.PARKING: ()}
_EXPORTED = {'name', 'nodes', 'edges', 'places', 'levels', 'robots', 'areas', 'devices',
             'headings', 'orientations', 'no_turn', 'empty_only'}


def lif_document(site: Site, timestamp: str) -> Document:
    """Return the content of a LIF file; timestamp: in ISO 8601."""
    layouts: Dict[str, Document] = {}
    nodes = [node for node in site.points if site.free_zone_at(node) is None]
    for node in nodes:
        level, name = site.levels.get(node, _ONLY_LEVEL), site.node_names[node]
        layout = layouts.setdefault(level, {
            'layoutId': level, 'layoutVersion': '1', 'layoutLevelId': level, 'nodes': [],
            'edges': [], 'stations': []})
        layout['nodes'].append(_node(site, node, level))
        layout['edges'] += [_edge(site, node, end) for end in site.successors[node]
                            if site.free_zone_at(end) is None and _users(site, node, end)]
        layout['stations'] += [_station(place, name) for place in site.places_at(node)]
    return {'metaInformation': {'projectIdentification': site.name, 'creator': 'robot_swarm_orch',
                                'exportTimestamp': timestamp, 'lifVersion': '1.0.0'},
            'layouts': list(layouts.values())}


def not_exported(site: Site, mapping: Document) -> List[str]:
    """Return what a site has and its LIF file lacks; mapping: the content of the site file."""
    return [*(key for key, value in mapping.items() if value and key not in _EXPORTED),
            *(f'the settings of {device.kind} {device.name}' for device in site.devices
              if not device.is_lift),
            *(f'{one.kind} {one.name}' for one in site.handovers),
            *(f'the limit of area {area.name}' for area in site.areas
              if area.robots_max and area.name not in site.deep_lanes),
            *(['heading tolerances'] if mapping.get('headings') else []),
            *(f'the reach of type {kind.name}' for kind in site.robot_kinds if kind.reach_m),
            *(f'names and size of type {kind.name}' for kind in site.robot_kinds)]


def reimport_note(site: Site) -> List[str]:
    """Return the options that keep an import of the LIF file from moving nodes, if any."""
    radius_m, error_m = site.untyped_radius_m or site.footprint_radius_m, site.pose_error_m
    default = ImportOptions()
    if (radius_m, error_m) == (default.footprint_radius, default.pose_error):
        return []
    return [f'LIF has no robot sizes: to import this file again, pass --footprint-radius '
            f'{radius_m:g} --pose-error {error_m:g}']


def _has_untyped_rules(site: Site) -> bool:
    """Return whether robots may be without a type, and then drive as no type does."""
    if not site.driving or any('*' in kind.names for kind in site.robot_kinds):
        return False
    untyped = site.driving['']
    return _ANY_TYPE not in site.driving and not any(
        (rules.offsets, rules.closed, rules.fixed_yaws, rules.headings, rules.empty_only)
        == (untyped.offsets, untyped.closed, untyped.fixed_yaws, untyped.headings,
            untyped.empty_only)
        for name, rules in site.driving.items() if name)


def _types(site: Site, *nodes: int) -> Tuple[str, ...]:
    admitted = site.kinds_at(*nodes)
    if admitted is not None:
        return tuple(sorted(admitted))
    names = tuple(kind.name for kind in site.robot_kinds)
    return names if names and not _has_untyped_rules(site) else (*names, _ANY_TYPE)


def _users(site: Site, start: int, end: int) -> List[str]:
    return [name for name in _types(site, start, end) if _rules(site, name).is_open(start, end)]


def _rules(site: Site, name: str) -> DrivingRules:
    return site.driving_of_kind(name if name in site.driving else '')


def _theta(rules: DrivingRules, node: int) -> Document:
    heading = rules.heading_at(node)
    return {} if heading is None else {'theta': remainder(heading.yaw_rad, 2.0 * pi)}


def _motion(site: Site, rules: DrivingRules, start: int, end: int) -> Document:
    """Return loads, orientation and rotations on a lane, for a type that is restricted in them."""
    loads = ({'loadRestriction': {'unloaded': True, 'loaded': False}}
             if (start, end) in rules.empty_only else {})
    if not rules.restricts_motion or (start, end) in site.rides:
        return loads
    orientation = {} if rules.either_way.intersection((start, end)) else {
        'vehicleOrientation': rules.offset_rad(start, end), 'orientationType': 'TANGENTIAL'}
    return {**loads, **orientation,
            'rotationAtStartNodeAllowed': 'BOTH' if rules.may_turn(start) else 'NONE',
            'rotationAtEndNodeAllowed': 'BOTH' if rules.may_turn(end) else 'NONE'}


def _node(site: Site, node: int, level: str) -> Document:
    x_m, y_m = (site.xy[node] - site.origins.get(level, (0.0, 0.0))).round(4).tolist()
    place = site.place_at(node)
    actions = [{'actionType': action, 'requirementType': 'CONDITIONAL', 'blockingType': 'HARD'}
               for action in (_ACTIONS[place.kind] if place else ())]
    door = site.guards.get(node)
    return {'nodeId': site.node_names[node], 'mapId': level, 'nodePosition': {'x': x_m, 'y': y_m},
            **({'nodeDescription': DOORWAY + door.name} if door and not door.is_lift else {}),
            'vehicleTypeNodeProperties': [
                {'vehicleTypeId': name, 'actions': actions, **_theta(_rules(site, name), node)}
                for name in _types(site, node)]}


def _station(place: Place, node: str) -> Document:
    words = filter(None, (place.kind.name.lower(), place.side))
    return {'stationId': place.name, 'interactionNodeIds': [node],
            'stationDescription': ON_SIDE.join(words),
            **({} if place.height_m is None else {'stationHeight': place.height_m})}


def _edge(site: Site, start: int, end: int) -> Document:
    speed_mps = site.speed_mps(start, end)
    limit = {'maxSpeed': speed_mps} if speed_mps < inf else {}
    return {'edgeId': f'{start}-{end}', 'startNodeId': site.node_names[start],
            'endNodeId': site.node_names[end],
            'vehicleTypeEdgeProperties': [
                {'vehicleTypeId': name, 'rotationAllowed': False, **limit,
                 **_motion(site, _rules(site, name), start, end)}
                for name in _users(site, start, end)]}
