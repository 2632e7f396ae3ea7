# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adds the optional fields of an order that a vehicle's factsheet marks as required.

Most follow from the straight edge or from the settings. Others, such as the permitted height or
the direction at a junction, only the vehicles file can give.
"""

from math import hypot, pi
from typing import Dict, List

from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet, is_within, plain_name
from robot_swarm_orch.integrations.vda5050.load_parameters import from_text
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.util.documents import Document

TRAJECTORY = 'order.edges.trajectory'
_HEADING_RAD = 0.05  # the tolerance of a heading for which the site gives none
# The writer sends these whenever the factsheet lists them, with all their usual parts.
_WRITTEN = ('order.nodes.nodePosition.theta', 'order.nodes.nodePosition.allowedDeviationXY',
            'order.nodes.actions.actionParameters', 'order.edges.orientation',
            'order.edges.orientationType', 'order.edges.rotationAllowed', 'order.edges.maxSpeed',
            'order.edges.reachOrientationBeforeEntering', 'order.edges.maximumSpeed',
            'order.edges.actions')  # there are none
# Some factsheets also list what the standard requires anyway.
_MANDATORY = frozenset((
    'orderid', 'orderupdateid', 'nodes', 'edges', 'nodeid', 'edgeid', 'sequenceid', 'released',
    'actions', 'nodeposition', 'x', 'y', 'mapid', 'startnodeid', 'endnodeid', 'actiontype',
    'actionid', 'blockingtype'))


class OptionalFields:
    """Completes the orders of one vehicle."""

    def __init__(self, words: Dialect, options: VehicleOptions, lane_error_m: float,
                 yaw_rate_radps: float):
        """lane_error_m: how far the vehicle may leave its lane; yaw_rate_radps: how fast turn."""
        self._given: Dict[str, Dict[str, object]] = {}  # by the path of the parent object
        for path, text in (pair.split('=', 1) for pair in options.order_fields):
            parent, _, key = f'order.{path.removeprefix("order.")}'.rpartition('.')
            is_text = key.endswith(('Id', 'direction', 'Description', 'Descriptor'))
            self._given.setdefault(parent, {})[key] = text if is_text else from_text(text)
        described = words['description']
        self._defaults: Dict[str, Dict[str, object]] = {
            'order': {'orderDescription': ''},
            'order.nodes': {f'node{described}': ''},
            'order.nodes.nodePosition': {'mapDescription': '', 'allowedDeviationTheta': pi},
            'order.nodes.actions': {f'action{described}': '', 'retriable': False},
            'order.edges': {
                f'edge{described}': '', words['maximum_rate']: yaw_rate_radps, 'length': None,
                'trajectory': None, 'corridor': {
                    'leftWidth': lane_error_m, 'rightWidth': lane_error_m}}}

    def unknown(self, sheet: Factsheet) -> List[str]:
        """Return the required fields for which there is no value."""
        known = [plain_name(name) for name in _WRITTEN]
        known += [plain_name(f'{parent}.{key}') for source in (self._defaults, self._given)
                  for parent, values in source.items() for key in values]
        return [name for name in sheet.required
                if name.rpartition('.')[2].lower() not in _MANDATORY
                and not any(is_within(plain_name(name), one) for one in known)]

    def complete(self, order: Document, sheet: Factsheet) -> None:
        """Add the fields to an order whose nodes all have positions."""
        nodes, edges = order['nodes'], order['edges']
        for edge, start, end in zip(edges, nodes, nodes[1:]):
            # The standard measures a corridor from a trajectory that both sides know.
            if 'corridor' in edge and sheet.lists(TRAJECTORY):
                edge['trajectory'] = _straight(start['nodePosition'], end['nodePosition'])
        if not (self._given or sheet.required):
            return
        parts = {'order': [order], 'order.nodes': nodes, 'order.edges': edges,
                 'order.nodes.nodePosition': [node['nodePosition'] for node in nodes],
                 'order.nodes.actions': [action for node in nodes for action in node['actions']]}
        for parent, objects in parts.items():
            needed = {key: value for key, value in self._defaults[parent].items()
                      if sheet.needs(f'{parent}.{key}')}
            for key, value in {**needed, **self._given.get(parent, {})}.items():
                for index, one in enumerate(objects):
                    one.setdefault(key, _value(key, value, nodes, index))


def _value(key: str, default: object, nodes: List[Document], index: int) -> object:
    """Return the value of a field of the node, or of the edge behind the node, at an index."""
    if key == 'allowedDeviationTheta' and default == pi:
        return _HEADING_RAD if 'theta' in nodes[index]['nodePosition'] else pi
    if default is not None or key not in ('length', 'trajectory'):
        return default
    start, end = nodes[index]['nodePosition'], nodes[index + 1]['nodePosition']
    if key == 'trajectory':
        return _straight(start, end)
    return round(hypot(end['x'] - start['x'], end['y'] - start['y']), 4)


def _straight(start: Document, end: Document) -> Document:
    """Return the NURBS of a straight line."""
    return {'degree': 1, 'knotVector': [0, 0, 1, 1], 'controlPoints': [
        {'x': point['x'], 'y': point['y'], 'weight': 1} for point in (start, end)]}
