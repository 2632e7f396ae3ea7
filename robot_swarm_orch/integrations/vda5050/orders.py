# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses and validates the orders of a master control: each is accepted whole or rejected.

A waypoint is a node of the order with the street that leads there.
"""

from dataclasses import dataclass
from math import hypot, inf, isfinite, pi
from typing import FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.json_fields import FAR_M, member, number, objects
from robot_swarm_orch.integrations.vda5050.parameter_values import for_device
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.documents import Json

# What a street may have that this robot can't follow.
_CANT = ('trajectory', 'corridor')
# Of an orientation on a street, differences up to this are none [rad].
_ASKEW_RAD = 0.09

HEADING_RAD = 0.03
"""How exactly the robot takes a heading [rad]."""


class OrderRefused(WireError):
    """An order or action that the robot does not take; `kind` is the error's type in 3.0."""

    def __init__(self, kind: str, text: str, **references: str):
        """Say why; references: to what was wrong, in addition to the ids of the order."""
        self.kind, self.references = kind, references
        super().__init__(text)


@dataclass(frozen=True)
class Waypoint:
    """
    A node of an order; speed_mps, rate_radps: limits on the street that leads there.

    yaw_rad, tolerance_rad: the robot's heading there; None: any.
    """

    node_id: str
    sequence: int
    released: bool
    x_m: float
    y_m: float
    yaw_rad: Optional[float]
    deviation_m: float
    actions: Tuple[Action, ...]
    edge_id: str = ''
    edge_sequence: int = -1
    speed_mps: float = inf
    rate_radps: float = inf
    is_backwards: bool = False
    tolerance_rad: float = 0.0
    corridor_m: Optional[Tuple[float, float]] = None  # left and right of the edge

    def admits(self, yaw_rad: float) -> bool:
        """Return whether the robot may have this heading at the node."""
        return self.yaw_rad is None or abs(wrap_rad(self.yaw_rad - yaw_rad)) <= max(
            self.tolerance_rad, HEADING_RAD)


@dataclass(frozen=True)
class Order:
    """An order, or its update: the first stop is where the robot is, or where its base ended."""

    order_id: str
    update_id: int
    stops: Tuple[Waypoint, ...]


def order_of(told: Mapping[str, Json], address: Address, map_id: str,
             known: FrozenSet[str], reverses: bool = False, swerves: bool = False) -> Order:
    """Return the order in a message; OrderRefused. known: types of actions that can be done."""
    try:
        nodes, edges = objects(told, 'nodes'), objects(told, 'edges')
        if not nodes or len(edges) != len(nodes) - 1:
            raise WireError(f'{len(nodes)} nodes do not match {len(edges)} edges')
        stops = tuple(_stop(node, edge, address, map_id, known, reverses, swerves)
                      for node, edge in zip(nodes, ({}, *edges)))
        _check_row(stops)
        return Order(member(told, 'orderId', str), member(told, 'orderUpdateId', int), stops)
    except OrderRefused:
        raise
    except WireError as error:
        raise OrderRefused('VALIDATION_FAILURE', str(error)) from error


def _check_row(stops: Tuple[Waypoint, ...]) -> None:
    """Check that the stops follow each other, and that what is not released comes last."""
    if not stops[0].released:
        raise WireError(f'the first node, {stops[0].node_id}, is not released')
    for before, stop in zip(stops, stops[1:]):
        if not before.sequence < stop.edge_sequence < stop.sequence:
            raise WireError(f'sequenceId must increase, but {stop.edge_sequence} and '
                            f'{stop.sequence} follow {before.sequence}')
        if stop.released and not before.released:
            raise WireError(f'{stop.node_id} is released, but the preceding node {before.node_id} '
                            'is not')


def _stop(node: Mapping[str, Json], edge: Mapping[str, Json], address: Address, map_id: str,
          known: FrozenSet[str], reverses: bool, swerves: bool) -> Waypoint:
    """Return one node, with the edge that leads there; {} for the first one."""
    words, name = address.dialect, member(node, 'nodeId', str)
    where = member(node, 'nodePosition', dict, None)
    if where is None:
        raise OrderRefused('UNSUPPORTED_PARAMETER',
                           f'{name} has no nodePosition, and this robot has no map of nodes',
                           parameter='order.nodes.nodePosition')
    if member(where, 'mapId', str) not in (map_id, ''):  # Mission Dispatch leaves it empty
        raise OrderRefused('UNKNOWN_MAP_ID', f'{name} is on map {where["mapId"]!r}, but the robot '
                           f'is on {map_id!r}')
    if max(abs(number(where, 'x')), abs(number(where, 'y'))) > FAR_M:
        raise WireError(f'the position of {name} is out of range')
    deviation = where.get('allowedDeviationXY')
    more: dict = {}
    if edge:
        for field in _CANT:
            if edge.get(field) and not (swerves and field == 'corridor'):
                raise OrderRefused('UNSUPPORTED_PARAMETER', f'{field}: this robot drives straight '
                                   'from node to node', parameter=f'order.edges.{field}')
        if objects(edge, 'actions', ()):
            raise OrderRefused('INVALID_ORDER_ACTION', 'this robot does not support actions on '
                               'edges: put actions at nodes', parameter='order.edges.actions')
        turned = number(edge, 'orientation', 0.0)
        is_backwards = reverses and abs(abs(turned) - pi) <= _ASKEW_RAD
        if edge.get('orientation') is not None and (edge.get('orientationType') == 'GLOBAL' or (
                abs(turned) > _ASKEW_RAD and not is_backwards)):
            raise OrderRefused('UNSUPPORTED_PARAMETER', 'orientation: this robot only drives '
                               'forward' + ' or backward' * reverses,
                               parameter='order.edges.orientation')
        more = {'edge_id': member(edge, 'edgeId', str), 'is_backwards': is_backwards,
                'edge_sequence': member(edge, 'sequenceId', int),
                'speed_mps': number(edge, words['maximum_speed'], inf),
                'rate_radps': number(edge, words['maximum_rate'], inf)}
        if edge.get('corridor'):
            corridor = member(edge, 'corridor', dict)
            more['corridor_m'] = number(corridor, 'leftWidth'), number(corridor, 'rightWidth')
        if min(more['speed_mps'], more['rate_radps']) < 0.0:
            raise WireError(f'the edge that leads to {name} has a negative speed limit')
        if member(edge, 'released', bool) != member(node, 'released', bool):
            raise WireError(f'{name} and the edge that leads to it must be released together')
    return Waypoint(
        name, member(node, 'sequenceId', int), member(node, 'released', bool),
        number(where, 'x'), number(where, 'y'), number(where, 'theta', None),
        number(deviation, 'b') if isinstance(deviation, dict)
        else number(where, 'allowedDeviationXY', 0.0),
        tuple(_action(action, known) for action in objects(node, 'actions')),
        tolerance_rad=number(where, 'allowedDeviationTheta', 0.0), **more)


def _action(told: Mapping[str, Json], known: FrozenSet[str]) -> Action:
    action = action_of(told)
    if action.kind not in known:
        raise OrderRefused('INVALID_ORDER_ACTION', f'the action {action.kind!r} is not supported; '
                           f'this robot supports {", ".join(sorted(known))}',
                           actionId=action.action_id)
    try:
        for_device(action)
    except WireError as error:
        raise OrderRefused('INVALID_ORDER_ACTION', f'{action.kind}: {error}',
                           actionId=action.action_id) from error
    return action


def action_of(told: Mapping[str, Json]) -> Action:
    """Return an action, at a node or at once; WireError."""
    return Action(member(told, 'actionType', str), member(told, 'actionId', str), tuple(
        (member(one, 'key', str), one.get('value'))
        for one in objects(told, 'actionParameters', ())))


def pose_of(parameters: Mapping[str, Json]) -> Pose:
    """Return the pose in the parameters of `initPosition`; WireError."""
    pose = Pose(*(number(parameters, name) for name in ('x', 'y', 'theta')))
    if max(abs(pose.x_m), abs(pose.y_m)) > FAR_M:
        raise WireError('the position is out of range')
    return pose


def away_m(stop: Waypoint, x_m: float, y_m: float) -> float:
    """Return how far a point is from a stop [m]; infinite for a point that is none."""
    way = hypot(stop.x_m - x_m, stop.y_m - y_m)
    return way if isfinite(way) else inf
