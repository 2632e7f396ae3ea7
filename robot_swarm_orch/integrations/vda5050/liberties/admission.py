# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what a master control sends against the standard and the vehicle's factsheet."""

from math import dist
from typing import Callable, Iterator, Optional, Sequence, Tuple

from robot_swarm_orch.integrations.vda5050.json_fields import member, number, objects
from robot_swarm_orch.integrations.vda5050.liberties.datasheet import (
    Datasheet, LOAD_HANDLER, LOAD_TYPE)
from robot_swarm_orch.integrations.vda5050.orders import OrderRefused
from robot_swarm_orch.util.documents import Document

Point = Tuple[float, float]
HasLane = Callable[[Optional[Point], Point], bool]
"""Returns whether the layout has a lane between two points; from None: any that ends there."""

# Fields that every vehicle takes: the mandatory ones, and texts for people.
_PLAIN_FIELDS = frozenset((
    'nodeId', 'edgeId', 'sequenceId', 'released', 'actions', 'startNodeId', 'endNodeId', 'x', 'y',
    'mapId', 'nodeDescription', 'nodeDescriptor', 'edgeDescription', 'edgeDescriptor'))
_TYPES = {'STRING': (str,), 'NUMBER': (int, float)}
_ONLY_VALUES = {'loadType': LOAD_TYPE, 'lhd': LOAD_HANDLER}
_EXACT_M = 0.01


class Breach(OrderRefused):
    """A message breaks a rule. parameter: the field that the error refers to, if any."""

    def __init__(self, kind: str, rule: str, text: str, parameter: str = ''):
        """Take the error's type in 3.0, and a short name by which breaches are counted."""
        super().__init__(kind, text)
        self.rule, self.parameter = rule, parameter


def check_limit(rule: str, count: int, most: int) -> None:
    """Raise Breach if a count exceeds a limit of the factsheet."""
    if 0 < most < count:
        raise Breach('INSUFFICIENT_MEMORY', rule, f'{rule} is limited to {most}, but is {count}')


def check_order(order: Document, sheet: Datasheet) -> None:
    """Raise WireError unless the vehicle could take an order, whatever it is doing now."""
    nodes, edges = objects(order, 'nodes'), objects(order, 'edges')
    if len(edges) != len(nodes) - 1:
        raise Breach('VALIDATION_FAILURE', 'graph', 'there must be one edge less than nodes')
    check_limit('order_nodes', len(nodes), sheet.liberties.order_nodes)
    _check_id(order, 'orderId', sheet)
    for node in nodes:
        _check_id(node, 'nodeId', sheet)
        _check_fields(node, 'nodes', sheet)
        _check_fields(member(node, 'nodePosition', dict), 'nodes.nodePosition', sheet)
        for action in objects(node, 'actions'):
            check_action(action, 'NODE', sheet)
    for start, edge, end in zip(nodes, edges, nodes[1:]):
        _check_id(edge, 'edgeId', sheet)
        _check_fields(edge, 'edges', sheet)
        _check_link(start, edge, end, sheet.liberties.version)
        if 'trajectory' in edge:
            _check_trajectory(member(edge, 'trajectory', dict), _point(start), _point(end))


def check_action(action: Document, scope: str, sheet: Datasheet) -> None:
    """Raise WireError unless the vehicle takes an action in a scope, NODE or INSTANT."""
    error = 'INVALID_ORDER_ACTION' if scope == 'NODE' else 'INVALID_INSTANT_ACTION'
    kind = member(action, 'actionType', str)
    _check_id(action, 'actionId', sheet)
    rules = sheet.actions.get(kind)
    if rules is None or scope not in rules.scopes:
        raise Breach(error, 'action_scope', f'{kind} is not supported in the scope {scope}')
    only = sheet.blocking_type(kind, scope)
    if only not in (None, member(action, 'blockingType', str)):
        raise Breach(error, 'blocking_type', f'{kind} needs the blockingType {only}')
    given = {member(one, 'key', str): one.get('value')
             for one in objects(action, 'actionParameters', ())}
    check_limit('action_parameters', len(given), sheet.liberties.action_parameters)
    check_limit('load_id_length', len(str(given.get('loadId', ''))),
                sheet.liberties.load_id_length)
    for key in rules.required:
        if key not in given:
            raise Breach(error, 'required_parameters', f'{kind} needs the parameter {key}')
    for key, value in given.items() if rules.parameters else ():
        if key not in rules.parameters:
            raise Breach(error, 'unsupported_parameters', f'{kind} has no parameter {key}')
        if type(value) not in _TYPES[rules.parameters[key]] or (
                value != _ONLY_VALUES.get(key, value)):
            raise Breach(error, 'parameter_value', f'{key} of {kind} cannot be {value!r}')


def check_layout(nodes: Sequence[Document], has_lane: HasLane) -> None:
    """Raise Breach for a way that is not in the layout; the first node may be a temporary one."""
    points = [_point(node) for node in nodes]
    for index in range(1, len(nodes)):
        start = None if index == 1 else points[index - 1]
        if not has_lane(start, points[index]):
            raise Breach('NO_ROUTE_TO_TARGET', 'knows_layout',
                         f'the layout has no lane to {nodes[index]["nodeId"]}')


def check_stitching(first: Document, decision_point: Document) -> None:
    """Raise Breach if an update has changed the node at which it continues the base."""
    changed = [key for key in ('nodePosition', 'actions') if first[key] != decision_point[key]]
    if changed and first['sequenceId'] == decision_point['sequenceId']:
        raise Breach('VALIDATION_FAILURE', 'stitching',
                     f'the update changes {changed[0]} of {first["nodeId"]}, which is released')


def _check_id(part: Document, key: str, sheet: Datasheet) -> None:
    name = member(part, key, str)
    if 0 < sheet.liberties.id_length < len(name):
        raise Breach('VALIDATION_FAILURE', 'id_length', f'{key} {name} is too long')
    if sheet.has_numeric_ids and not (name.isascii() and name.isdigit()):
        raise Breach('VALIDATION_FAILURE', 'numeric_ids', f'{key} {name} is not a number')


def _check_fields(part: Document, path: str, sheet: Datasheet) -> None:
    """Check the optional fields of a node, a node's position or an edge."""
    for key in part:
        if key not in _PLAIN_FIELDS and f'{path}.{key}' not in sheet.fields:
            raise Breach('UNSUPPORTED_PARAMETER', 'unsupported', f'{key} is not supported',
                         f'order.{path}.{key}')
    for key in _required_in(path, sheet):
        if key not in part:
            raise Breach('VALIDATION_FAILURE', 'required', f'order.{path}.{key} is missing')


def _required_in(path: str, sheet: Datasheet) -> Iterator[str]:
    for name, support in sheet.fields.items():
        parent, _, key = name.rpartition('.')
        if parent == path and support == 'REQUIRED':
            yield key


def _check_link(start: Document, edge: Document, end: Document, version: str) -> None:
    first, second, third = (member(part, 'sequenceId', int) for part in (start, edge, end))
    if (second, third) != (first + 1, first + 2):
        raise Breach('VALIDATION_FAILURE', 'graph', f'sequenceId has a gap after {first}')
    named = edge.get('startNodeId'), edge.get('endNodeId')
    if version != '3.0' and named != (start['nodeId'], end.get('nodeId')):
        raise Breach('VALIDATION_FAILURE', 'graph', f'{edge["edgeId"]} does not link its nodes')


def _check_trajectory(curve: Document, start: Point, end: Point) -> None:
    """Check a NURBS curve; this vehicle follows only straight ones."""
    points = [(number(one, 'x'), number(one, 'y')) for one in objects(curve, 'controlPoints')]
    knots = member(curve, 'knotVector', list, None)
    if len(points) < 2 or (
            knots is not None and len(knots) != len(points) + number(curve, 'degree', 1.0) + 1):
        raise Breach('VALIDATION_FAILURE', 'trajectory', 'the knots do not fit the control points')
    way_m = sum(map(dist, points, points[1:]))
    if max(dist(points[0], start), dist(points[-1], end), way_m - dist(start, end)) > _EXACT_M:
        raise Breach('VALIDATION_FAILURE', 'trajectory',
                     'the trajectory is not the straight line between its nodes')


def _point(node: Document) -> Point:
    position = member(node, 'nodePosition', dict)
    return number(position, 'x'), number(position, 'y')
