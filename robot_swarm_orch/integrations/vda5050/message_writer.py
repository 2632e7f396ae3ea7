# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds orders and instant actions in the VDA 5050 version of a vehicle."""

from datetime import datetime, timezone
import json
from math import atan2, floor, isfinite, remainder, tau
from typing import Dict, Iterable, Sequence, Tuple

from robot_swarm_orch.devices.mqtt import MqttMessage
from robot_swarm_orch.integrations.vda5050.dialects import Address, Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.parameter_values import for_vehicle
from robot_swarm_orch.integrations.vda5050.released_base import Action, Stop
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.documents import Document

_HEADER_BYTES = 250  # more than a header takes


class Names:
    """What nodes and streets of the site are called towards one vehicle."""

    def __init__(self, site: Site):
        """Take the site's own names, for a vehicle that takes words."""
        self.site = site
        self.are_numbers = False

    def node(self, node: int) -> str:
        """Return what a node is called."""
        return str(node) if self.are_numbers else self.site.node_names[node]

    def stop(self, stop: Stop) -> str:
        """Return the id of a node of an order; a temporary one has an id that no other has."""
        if stop.at is None:
            return self.node(stop.node)
        block, suffix = (1, 'start') if stop.corridor_m is None else (2, 'rejoin')
        return str(block * self.site.node_count + stop.node) if self.are_numbers else (
            f'{self.node(stop.node)}.{suffix}')

    def street(self, a: int, b: int) -> str:
        """Return what the street from a to b is called."""
        return f'{a}{b:06d}' if self.are_numbers else f'{self.node(a)}-{self.node(b)}'


class MessageWriter:
    """Writes to one vehicle; each topic counts its own messages."""

    def __init__(self, address: Address, names: Names, maps: VehicleMaps, options: VehicleOptions):
        """Begin with message 0 of each topic."""
        self._address, self._names, self._maps, self._options = address, names, maps, options
        self._written: Dict[str, int] = {}

    def order(self, order_id: str, update_id: int, first: int, stops: Sequence[Stop],
              sheet: Factsheet, utc: datetime, horizon: Sequence[Stop] = ()) -> MqttMessage:
        """Write an order or update whose first stop is the order's stop number `first`."""
        told = self._order(order_id, update_id, first, (*stops, *horizon), sheet)
        for part in (*told['nodes'][len(stops):], *told['edges'][len(stops) - 1:]):
            part['released'] = False
        return self._letter('order', told, utc)

    def on_map(self, node: int, pose: Pose) -> Tuple[str, Pose]:
        """Return the id of the vehicle's map at a node, and a pose of the site on that map."""
        found = self._maps.at(self._names.site, node)
        return found.map_id, found.transform.to_vehicle(pose)

    def sends_speed(self, sheet: Factsheet) -> bool:
        """Return whether edges carry their speed limit for a vehicle with this factsheet."""
        return self._options.obeys_max_speed or sheet.takes(
            f'order.edges.{self._address.dialect["maximum_speed"]}')

    def fits(self, stops: Sequence[Stop], sheet: Factsheet) -> bool:
        """Return whether an order with these stops is short enough for the vehicle."""
        if len(stops) > sheet.nodes:
            return False
        told = self._order('0' * 20, 999, 999, stops, sheet)  # `false` takes one more byte
        return _HEADER_BYTES + len(_packed(told)) + 2 * len(stops) <= sheet.message_bytes

    def _order(self, order_id: str, update_id: int, first: int, stops: Sequence[Stop],
               sheet: Factsheet) -> Document:
        words = self._address.dialect
        edges = [self._edge(words, before, stop, 2 * (first + number) + 1, sheet)
                 for number, (before, stop) in enumerate(zip(stops, stops[1:]))]
        nodes = [self._node(words, stop, 2 * (first + number), sheet)
                 for number, stop in enumerate(stops)]
        return {'orderId': order_id, 'orderUpdateId': update_id, 'nodes': nodes, 'edges': edges}

    def acts(self, actions: Iterable[Action], utc: datetime) -> MqttMessage:
        """Write instant actions."""
        words = self._address.dialect
        told = [_action(words, action, 'NONE') for action in actions]
        return self._letter('instantActions', {
            name: told for name in ('actions', words['draft_actions']) if name}, utc)

    def _node(self, words: Dialect, stop: Stop, sequence: int, sheet: Factsheet) -> Document:
        x_m, y_m = stop.at or map(float, self._names.site.xy[stop.node])
        map_id, pose = self.on_map(stop.node, Pose(x_m, y_m, stop.yaw_rad or 0.0))
        where: Document = {'x': round(pose.x_m, 4), 'y': round(pose.y_m, 4), 'mapId': map_id}
        if stop.yaw_rad is not None:
            where['theta'] = remainder(pose.yaw_rad, tau)
        if stop.tolerance_rad is not None and sheet.takes(
                'order.nodes.nodePosition.allowedDeviationTheta'):
            where['allowedDeviationTheta'] = stop.tolerance_rad
        if sheet.takes('order.nodes.nodePosition.allowedDeviationXY'):
            radius = round(stop.deviation_m, 4)
            where['allowedDeviationXY'] = ({'a': radius, 'b': radius, 'theta': 0.0}
                                           if words.version == '3.0' else radius)
        return {'nodeId': self._names.stop(stop), 'sequenceId': sequence, 'released': True,
                'nodePosition': where,
                'actions': [_action(words, action, 'HARD') for action in stop.actions]}

    def _edge(self, words: Dialect, before: Stop, stop: Stop, sequence: int,
              sheet: Factsheet) -> Document:
        told: Document = {'edgeId': self._names.street(before.node, stop.node),
                          'sequenceId': sequence, 'released': True, 'actions': []}
        if words['start_node']:
            told[words['start_node']] = self._names.stop(before)
            told[words['end_node']] = self._names.stop(stop)
        if stop.corridor_m is not None:  # the default reference point is the kinematic center
            left_m, right_m = (floor(1000.0 * width_m) / 1000.0 for width_m in stop.corridor_m)
            told[words['corridor']] = {'leftWidth': left_m, 'rightWidth': right_m}
        if stop.orientation_rad is not None:
            kind, told['orientation'] = self._orientation(before, stop, stop.orientation_rad)
            # Lock sets assume that a vehicle turns at nodes only.
            turning = words['rotation_allowed'] or 'reachOrientationBeforeEntering'
            told.update({name: value for name, value in (
                ('orientationType', kind), (turning, not words['rotation_allowed']))
                if sheet.takes(f'order.edges.{name}')})
        if isfinite(stop.speed_mps) and self.sends_speed(sheet):
            told[words['maximum_speed']] = round(stop.speed_mps, 3)
        return told

    def _orientation(self, before: Stop, stop: Stop, offset_rad: float) -> Tuple[str, float]:
        """Return the type and the angle of an edge's orientation."""
        if not self._options.global_orientation:
            return 'TANGENTIAL', offset_rad
        dx_m, dy_m = self._names.site.xy[stop.node] - self._names.site.xy[before.node]
        is_turn = before.node == stop.node
        yaw_rad = (stop.yaw_rad or 0.0) if is_turn else atan2(dy_m, dx_m) + offset_rad
        _, pose = self.on_map(stop.node, Pose(0.0, 0.0, yaw_rad))
        return 'GLOBAL', remainder(pose.yaw_rad, tau)

    def _letter(self, topic: str, told: Document, utc: datetime) -> MqttMessage:
        number = self._written.get(topic, 0)
        self._written[topic] = number + 1
        return write(self._address, topic, number, told, utc)


def write(address: Address, topic: str, number: int, told: Document, utc: datetime,
          qos: int = 0, retain: bool = False) -> MqttMessage:
    """Return a message with its header; number: how many came before on this topic."""
    stamp = utc.astimezone(timezone.utc).strftime('%Y-%m-%dT%H:%M:%S.%f')[:-3]
    header = {'headerId': number % 2 ** 32, 'timestamp': f'{stamp}Z',
              'version': address.dialect['version'], 'manufacturer': address.manufacturer,
              'serialNumber': address.serial_number}
    return MqttMessage(address.topic(topic), _packed({**header, **told}), qos, retain)


def _packed(told: Document) -> bytes:
    return json.dumps(told, separators=(',', ':'), ensure_ascii=False, allow_nan=False).encode()


def _action(words: Dialect, action: Action, blocking: str) -> Document:
    told: Document = {'actionType': action.kind, 'actionId': action.action_id,
                      'blockingType': blocking}
    if words['action_name']:
        told[words['action_name']] = action.kind
    parameters = for_vehicle(action, words.version)
    if parameters:
        told['actionParameters'] = [{'key': key, 'value': value} for key, value in parameters]
    return told
