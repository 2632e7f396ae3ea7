# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads route graphs of Nav2 (nav2_route, `GeoJsonGraphFileLoader`).

A FeatureCollection: a Point feature with an `id` is a node, a MultiLineString (or LineString) with
`startid` and `endid` is a street in one direction. A node's `metadata` may say `name` and `kind`
(storage, station, charger, parking), which makes it a place. Nodes must be in the map frame, or
the transform to it be given. A line of more than two points is the curve of its street.
"""

from math import atanh, radians, sin
from pathlib import Path
from typing import Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.maps.curves import Curves
from robot_swarm_orch.maps.drawing import Drawing, KINDS, need
from robot_swarm_orch.maps.dropped_attributes import DroppedAttributes
from robot_swarm_orch.maps.json_files import name_in, normal, point_of, read_json
from robot_swarm_orch.maps.nav2_metadata import (
    add_lane_metadata, add_node_metadata, complete, LANE_KEYS, NODE_KEYS)
from robot_swarm_orch.site.format import some

_EARTH_M = 6378137.0  # radius that EPSG:3857 counts with
_SMALL = 0.1  # no hall is so small in metres, and hardly one so large in degrees


def read_graph(path, is_moved: bool = False, max_speed_mps: float = 0.0) -> Drawing:
    """Return the graph of a GeoJSON file; SiteError. is_moved: a transform is given besides."""
    path = Path(path)
    told = read_json(path)
    features = told.get('features')
    need(isinstance(features, list),
         f'{path}: this is not a GeoJSON graph: it has no list `features`')
    drawing, edges, unheld = Drawing(), [], DroppedAttributes()
    for number, feature in enumerate(features):
        where = f'{path}: features[{number}]'
        if isinstance(feature, dict) and feature.get('geometry', feature) is None:
            drawing.remarks.append(f'features[{number}] is omitted: it has no geometry')
            continue
        shape, facts = _parts(where, feature)
        if shape.get('type') == 'Point':
            _add_node(drawing, where, shape, facts, is_moved)
            _note(unheld, facts, 'at nodes', NODE_KEYS)
        elif shape.get('type') in ('MultiLineString', 'LineString'):
            edges.append((where, shape, facts))
        else:
            drawing.remarks.append(f'features[{number}] is omitted: a {shape.get("type")} is '
                                   'neither a node nor a lane')
    drawing.remarks += _several_frames(features)
    curves = Curves(drawing)
    for where, shape, facts in edges:
        ends = [name_in(where, facts, key) for key in ('startid', 'endid')]
        for end in ends:
            need(end in drawing.nodes, f'{where}: it joins {ends[0]} and {ends[1]}, but there is '
                 f'no node {end}')
        drawing.streets.add((ends[0], ends[1]))
        add_lane_metadata(drawing, where, (ends[0], ends[1]), facts.get('metadata'),
                          max_speed_mps or RobotConfig.speed_mps)
        _note(unheld, facts, 'on lanes', LANE_KEYS)
        curves.add((ends[0], ends[1]), lambda: _line(shape))
    _turn_into_metres(drawing, path, told.get('crs'))
    need(not edges or any(a != b for a, b in drawing.streets),
         f'{path}: the only lane leads from node {ends[0]} to itself' if edges else '')
    complete(drawing)
    drawing.remarks += unheld.remarks() + curves.remarks()
    return drawing


def _several_frames(features: list) -> list:
    """Return a remark if the nodes are in several frames: one transform cannot fit them all."""
    points = [one for one in features if str((one.get('geometry') or {}).get('type')) in (
        'Point', 'MultiPoint')]
    frames = sorted({str(one['properties'].get('frame') or 'map') for one in points})
    return [f'the nodes are in {len(frames)} frames ({some(frames)}), and the same transform is '
            'applied to all of them: check their positions'] if len(frames) > 1 else []


def _parts(where, feature):
    need(isinstance(feature, dict) and isinstance(feature.get('geometry'), dict)
         and isinstance(feature.get('properties'), dict),
         f'{where}: a feature needs `geometry` and `properties`')
    facts, shape = feature['properties'], feature['geometry']
    at = shape.get('coordinates')
    if shape.get('type') == 'MultiPoint' and isinstance(at, list) and len(at) == 1:
        shape = {'type': 'Point', 'coordinates': at[0]}  # as map programs store their points
    return shape, facts if 'id' in facts else {**facts, 'id': feature.get('id')}


def _add_node(drawing, where, shape, facts, is_moved):
    need(facts['id'] is not None, f'{where}: a node needs an `id`')
    name, frame = name_in(where, facts, 'id'), str(facts.get('frame') or 'map')
    need(name not in drawing.nodes, f'{where}: node {name} is defined twice')
    need(frame == 'map' or is_moved,
         f'{where}: node {name} is in the frame {frame!r}, not in map: pass --transform from that '
         'frame to the map frame')
    at = shape.get('coordinates')
    need(isinstance(at, list) and len(at) >= 2, f'{where}: node {name} has no coordinates [x, y]')
    drawing.nodes[name] = point_of(where, at[0], at[1])
    metadata = facts.get('metadata')
    add_node_metadata(drawing, where, name, metadata)
    if isinstance(metadata, dict) and str(metadata.get('kind')) in KINDS:
        place = normal(metadata.get('name') or name)
        need(place not in drawing.places, f'{where}: two places are named {place}')
        drawing.places[place] = str(metadata['kind']), name


def _note(unheld, facts, where, held=()):
    """Count what Nav2 is told of a node or a street and a site cannot hold."""
    if facts.get('cost') is not None:
        unheld.add(f'costs {where}', facts['cost'])
    operations = facts.get('operations') or ()
    if not isinstance(operations, (dict, list, tuple)):
        operations = [operations]
    for one in operations.values() if isinstance(operations, dict) else operations:
        unheld.add(f'operations {where}',
                   str(one.get('type')) if isinstance(one, dict) else str(one))
    metadata = facts.get('metadata')
    for key, value in metadata.items() if isinstance(metadata, dict) else ():
        if key not in held:
            unheld.add(f'metadata {where}', key)


def _turn_into_metres(drawing, path, crs):
    """
    Turn degrees into metres, if it is certain how; raise SiteError for other degrees.

    GeoJSON has degrees of longitude and latitude, Nav2 has metres. Programs that keep the rule,
    such as QGIS, turn a graph in metres into degrees near 0, 0 when they save it.
    """
    points = list(drawing.nodes.values())
    wide = max((max(values) - min(values) for values in zip(*points)), default=0.0)
    if not 0.0 < wide < _SMALL:
        return
    name = (crs.get('properties') or {}).get('name') if isinstance(crs, dict) else None
    named = f' ({name})' if name else ''
    need(max(abs(value) for point in points for value in point) < _SMALL,
         f'{path}: its coordinates are degrees of longitude and latitude{named}, but Nav2 uses '
         'meters: project them (in QGIS, save the layer with another coordinate system), and pass '
         '--transform from there to the map frame')
    drawing.nodes = {node: _in_metres(*point) for node, point in drawing.nodes.items()}
    need(all(np.abs(via).max() < 1.0 for via in drawing.curves.values()),
         f'{path}: its nodes are in degrees{named} and its lines are not: save both in the same '
         'coordinate system')
    drawing.curves = {ends: tuple(_in_metres(*point) for point in via)
                      for ends, via in drawing.curves.items()}
    drawing.remarks.append(f'the coordinates were degrees{named} and are converted to meters with '
                           'EPSG:3857, which Nav2 uses for its graphs')


def _in_metres(east: float, north: float) -> Tuple[float, float]:
    return _EARTH_M * radians(east), _EARTH_M * atanh(sin(radians(north)))


def _line(shape: dict) -> Optional[np.ndarray]:
    """Return the line of a street, if it has points between its ends."""
    lines = shape.get('coordinates')
    lines = lines if shape['type'] == 'MultiLineString' and isinstance(lines, list) else [lines]
    points = [point for line in lines if isinstance(line, list) for point in line]
    if len(points) <= 2:
        return None
    need(all(isinstance(point, list) and len(point) >= 2 for point in points),
         'its coordinates must be [x, y]')
    return np.asarray([point_of('coordinates', *at[:2]) for at in points])
