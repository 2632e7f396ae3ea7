# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The points in the life of a VDA 5050 order, as they show on the vehicle and on its broker."""

import json
from typing import Callable, Dict, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.integrations.vda5050.liberties.strict_vehicle import StrictVehicle
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage

_Test = Callable[[StrictVehicle], object]
_BESIDE_M = 0.2


def _moves(vehicle: StrictVehicle) -> bool:
    return vehicle.body is not None and abs(vehicle.body.motion.speed_mps) >= STILL_MPS


def _has_action(kinds: str, statuses: str) -> _Test:
    return lambda vehicle: any(
        one['actionType'] in kinds.split() and one['actionStatus'] in statuses.split()
        for one in vehicle.errand.actions.values())


def _is_beside_lane(vehicle: StrictVehicle) -> bool:
    current, body = vehicle.errand.current, vehicle.body
    return (current is not None and body is not None and current[1].corridor_m is not None
            and abs(current[0].left_m(body.pose.x_m, body.pose.y_m)) > _BESIDE_M)


_TESTS: Dict[str, _Test] = {
    'driving': _moves,
    'node_passed': lambda one: _moves(one) and one.errand.last_sequence,
    'base_ended': lambda one: one.errand.horizon and one.errand.current is None,
    'arrived': lambda one: one.errand.last_sequence and one.errand.is_idle,
    'preparing': _has_action('pick drop', 'WAITING INITIALIZING'),
    'picking': _has_action('pick', 'RUNNING'),
    'picked': _has_action('pick', 'FINISHED'),
    'dropping': _has_action('drop', 'RUNNING'),
    'dropped': _has_action('drop', 'FINISHED'),
    'failed': _has_action('pick drop', 'FAILED'),
    'obstructed': lambda one: one.field_violation,
    'passing': _is_beside_lane,
    'paused': lambda one: one.paused,
    'cancelling': lambda one: one.is_cancelling,
    'charging': lambda one: one.charging}

POINTS = ('order_sent', 'update_sent', 'action_sent', *_TESTS)
"""At the first three, the message is still on its way to the vehicle."""


def point_of(message: MqttMessage) -> Optional[str]:
    """Return the point at which a message is published, if it is an order."""
    if not message.topic.endswith('/order'):
        return None
    order = json.loads(message.payload)
    if any(node['actions'] for node in order['nodes']):
        return 'action_sent'
    return 'update_sent' if order['orderUpdateId'] else 'order_sent'


def is_at(point: str, vehicle: StrictVehicle) -> bool:
    """Return whether a vehicle is at a point that shows on it."""
    return point in _TESTS and bool(_TESTS[point](vehicle))
