# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds orders and instant actions in the VDA 5050 version of a vehicle."""

from dataclasses import replace
from datetime import datetime, timezone
import json
from math import atan2, floor, isfinite, remainder, tau
from typing import AbstractSet, Dict, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.devices.mqtt import MqttMessage
from robot_swarm_orch.integrations.vda5050.dialects import Address, Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.fallbacks import Concession, Fallbacks
from robot_swarm_orch.integrations.vda5050.identifiers import Names
from robot_swarm_orch.integrations.vda5050.navigation.headings import ORIENTATION, THETA
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.optional_fields import OptionalFields
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.parameter_values import for_vehicle
from robot_swarm_orch.integrations.vda5050.released_base import Action, Stop
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.documents import Document

_HEADER_BYTES = 140  # a header takes less, besides manufacturer and serial number
_STOP_BYTES = 4000   # no node with its edge takes more, unless it has an action
_BLOCKING = ('HARD', 'SOFT', 'SINGLE', 'NONE')  # for node actions, the safest first


class MessageWriter:
    """Writes to one vehicle; each topic counts its own messages."""

    def __init__(self, address: Address, names: Names, maps: VehicleMaps, options: VehicleOptions,
                 config: RobotConfig = RobotConfig(), fallbacks: Optional[Fallbacks] = None):
        """Begin with message 0 of each topic."""
        self.fields = OptionalFields(address.dialect, options, config.position_error_m,
                                     config.yaw_rate_radps)
        self._address, self._names, self._maps, self._options = address, names, maps, options
        self._fallbacks = fallbacks or Fallbacks()
        self._speed = f'order.edges.{address.dialect["maximum_speed"]}'
        self._header_bytes = _HEADER_BYTES + len(
            f'{address.manufacturer}{address.serial_number}'.encode())
        self._written: Dict[str, int] = {}

    def order(self, order_id: str, update_id: int, first: int, stops: Sequence[Stop],
              sheet: Factsheet, utc: datetime, horizon: Sequence[Stop] = ()) -> MqttMessage:
        """Write an order or update whose first stop is the order's stop number `first`."""
        told = self._order(order_id, update_id, first, (*stops, *horizon), sheet)
        for part in (*told['nodes'][len(stops):], *told['edges'][len(stops) - 1:]):
            part['released'] = False
        return self._message('order', told, utc)

    def instant_action(self, action: Action, sheet: Factsheet, utc: datetime) -> MqttMessage:
        """Write one instant action; a factsheet may allow no more in a message."""
        words = self._address.dialect
        told = [_action(words, action, _BLOCKING[::-1], sheet)]
        return self._message('instantActions', {
            name: told for name in ('actions', words['draft_actions']) if name}, utc)

    def sends_speed(self, sheet: Factsheet) -> bool:
        """Return whether edges carry their speed limit for a vehicle with this factsheet."""
        return self._options.obeys_max_speed or sheet.takes(self._speed)

    def fits(self, stops: Sequence[Stop], sheet: Factsheet) -> bool:
        """Return whether an order with these stops is short enough for the vehicle."""
        if len(stops) > sheet.nodes:
            return False
        if len(stops) * _STOP_BYTES <= sheet.message_bytes:
            return True
        told = self._order('0' * 13, 999, 999, stops, sheet)  # `false` takes one more byte
        return self._header_bytes + len(_packed(told)) + 2 * len(stops) <= sheet.message_bytes

    def fits_an_edge(self, sheet: Factsheet) -> bool:
        """Return whether the vehicle takes the shortest order that moves it, on every lane."""
        site = self._names.site
        if 2 * _STOP_BYTES <= sheet.message_bytes:
            return sheet.nodes >= 2
        on_maps = [node for node in site.points if self._maps.covers(site, node)]
        longest = max(on_maps, key=lambda node: len(self._names.node(node)))
        stop = Stop(longest, 0.1234, 0.123, at=(-123.4567, -123.4567))
        return self.fits((stop, replace(stop, at=None)), sheet)

    def _order(self, order_id: str, update_id: int, first: int, stops: Sequence[Stop],
               sheet: Factsheet) -> Document:
        words, conceded = self._address.dialect, self._fallbacks.made
        edges = [self._edge(words, before, stop, 2 * (first + number) + 1, sheet)
                 for number, (before, stop) in enumerate(zip(stops, stops[1:]))]
        nodes = [self._node(words, stop, 2 * (first + number), sheet)
                 for number, stop in enumerate(stops)]
        order = {'orderId': order_id, 'orderUpdateId': update_id, 'nodes': nodes, 'edges': edges}
        if conceded:
            _leave_out(order, conceded)
        self.fields.complete(order, sheet)
        if Concession.NO_POSITIONS in conceded:
            for node in nodes:
                del node['nodePosition']
        return order

    def _on_map(self, node: int, pose: Pose) -> Tuple[str, Pose]:
        """Return the id of the vehicle's map at a node, and a pose of the site on that map."""
        found = self._maps.at(self._names.site, node)
        return found.map_id, found.transform.to_vehicle(pose)

    def _takes_heading(self, parameter: str, sheet: Factsheet) -> bool:
        return self._options.always_send_headings or sheet.takes(parameter)

    def _node(self, words: Dialect, stop: Stop, sequence: int, sheet: Factsheet) -> Document:
        x_m, y_m = stop.at or self._names.site.xy[stop.node].tolist()
        map_id, pose = self._on_map(stop.node, Pose(x_m, y_m, stop.yaw_rad or 0.0))
        where: Document = {'x': round(pose.x_m, 4), 'y': round(pose.y_m, 4), 'mapId': map_id}
        if stop.yaw_rad is not None and self._takes_heading(THETA, sheet):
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
                'actions': [_action(words, action, _BLOCKING, sheet) for action in stop.actions]}

    def _edge(self, words: Dialect, before: Stop, stop: Stop, sequence: int,
              sheet: Factsheet) -> Document:
        told: Document = {'edgeId': self._names.street(before.node, stop.node),
                          'sequenceId': sequence, 'released': True, 'actions': []}
        if words['start_node']:
            told[words['start_node']] = self._names.stop(before)
            told[words['end_node']] = self._names.stop(stop)
        if stop.corridor_m is not None:  # the default reference point is the kinematic center
            left_m, right_m = (floor(1000.0 * width_m) / 1000.0 for width_m in stop.corridor_m)
            told['corridor'] = {'leftWidth': left_m, 'rightWidth': right_m}
        if stop.orientation_rad is not None and self._takes_heading(ORIENTATION, sheet):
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
        _, pose = self._on_map(stop.node, Pose(0.0, 0.0, yaw_rad))
        return 'GLOBAL', remainder(pose.yaw_rad, tau)

    def _message(self, topic: str, told: Document, utc: datetime) -> MqttMessage:
        number = self._written.get(topic, 0)
        self._written[topic] = number + 1
        return write(self._address, topic, number, told, utc)


def _leave_out(order: Document, conceded: AbstractSet[Concession]) -> None:
    """Remove the fields of an order that the vehicle has rejected."""
    if Concession.NO_CORRIDOR in conceded:
        for edge in order['edges']:
            edge.pop('corridor', None)
    if Concession.NO_TOLERANCES in conceded:
        for node in order['nodes']:
            node['nodePosition'].pop('allowedDeviationXY', None)
            node['nodePosition'].pop('allowedDeviationTheta', None)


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


def _action(words: Dialect, action: Action, blocking_types: Sequence[str],
            sheet: Factsheet) -> Document:
    """Return an action with the first of some blocking types that the factsheet allows."""
    allowed = sheet.spec_of(action.kind).blocking_types
    blocking = next((one for one in blocking_types if one in allowed), blocking_types[0])
    told: Document = {'actionType': action.kind, 'actionId': action.action_id,
                      'blockingType': blocking}
    if words['action_name']:
        told[words['action_name']] = action.kind
    parameters = for_vehicle(action, words.version)
    if parameters:
        told['actionParameters'] = [{'key': key, 'value': value} for key, value in parameters]
    return told
