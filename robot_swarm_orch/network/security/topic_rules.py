# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which roles may publish and subscribe on each topic, by its key in `nodes/topics.py`.

`nodes/process/authentication_rules.py` adds the parts of a rule that read a ROS message.
"""

from types import MappingProxyType
from typing import Mapping

from robot_swarm_orch.network.security.message_authentication import Proof, Rule
from robot_swarm_orch.network.security.roster import ROLES


def _always(data: bytes) -> bool:
    """Return True, for topics on which no message does harm when it comes late."""
    return True


_COORDINATORS, _ROBOTS, _DEVICES, _OPERATORS = (
    frozenset((role,)) for role in ('coordinator', 'robot', 'device', 'operator'))
_CLIENTS = frozenset(('client', 'operator'))
_RELAYS = _COORDINATORS  # whose keys they use
_ALL = frozenset(ROLES)

TOPIC_RULES: Mapping[str, Rule] = MappingProxyType({
    'raft': Rule(Proof.TAGS, _COORDINATORS, _COORDINATORS),
    'presence': Rule(Proof.TAGS, _COORDINATORS, _COORDINATORS),
    'lease': Rule(Proof.TAGS, _COORDINATORS, _ROBOTS | _CLIENTS | _RELAYS),
    'authority': Rule(Proof.TAGS, _COORDINATORS, _ROBOTS),
    'command': Rule(Proof.TAGS, _COORDINATORS, _ROBOTS),
    'call_for_bids': Rule(Proof.TAGS, _COORDINATORS, _ROBOTS | _RELAYS),
    'status': Rule(Proof.SIGNED, _COORDINATORS, _ALL),
    'site': Rule(Proof.SIGNED, _COORDINATORS, _ALL, kept=True, latest=True),
    'robot_report': Rule(Proof.TAGS, _ROBOTS, _COORDINATORS),
    'command_ack': Rule(Proof.TAGS, _ROBOTS, _COORDINATORS),
    'bid': Rule(Proof.TAGS, _ROBOTS, _COORDINATORS),
    'standstills': Rule(Proof.TAGS, _ROBOTS, _COORDINATORS),
    'standstill_receipts': Rule(Proof.TAGS, _COORDINATORS, _ROBOTS | _RELAYS),
    'standstill_sync': Rule(Proof.TAGS, _COORDINATORS, _COORDINATORS),
    'robot_state': Rule(Proof.COMMON, _ROBOTS, _ROBOTS | _RELAYS),
    'floor_news': Rule(Proof.COMMON, _ROBOTS | _COORDINATORS, _ROBOTS | _COORDINATORS),
    'tracked_vehicles': Rule(Proof.TAGS, _DEVICES | _CLIENTS, _COORDINATORS),
    'models': Rule(Proof.SIGNED, _ROBOTS | _OPERATORS, _ROBOTS | _OPERATORS | _RELAYS,
                   kept=True, timeless=_always),  # sent once, and ordered by the plan's number
    'look_request': Rule(Proof.TAGS, _ROBOTS, _DEVICES),
    'look_answer': Rule(Proof.TAGS, _DEVICES, _ROBOTS),
    'sensor_view_request': Rule(Proof.TAGS, _CLIENTS, _ROBOTS),
    'sensor_view': Rule(Proof.SIGNED, _ROBOTS, _CLIENTS),  # fixed in size
    'incident_file_request': Rule(Proof.SIGNED, _OPERATORS, _ROBOTS | _COORDINATORS),
    'incident_file_chunk': Rule(Proof.SIGNED, _ROBOTS | _COORDINATORS, _OPERATORS),
    'device_request': Rule(Proof.TAGS, _COORDINATORS, _DEVICES),
    'device_state': Rule(Proof.TAGS, _DEVICES, _COORDINATORS),
    'order': Rule(Proof.TAGS, _CLIENTS, _COORDINATORS),
    'orders': Rule(Proof.TAGS, _CLIENTS, _COORDINATORS),
    'submit_order': Rule(Proof.TAGS, _CLIENTS, _COORDINATORS),
    'operate': Rule(Proof.TAGS, _OPERATORS, _COORDINATORS),
    'task_status': Rule(Proof.TAGS, _COORDINATORS, _CLIENTS),
    'order_news': Rule(Proof.TAGS, _COORDINATORS, _CLIENTS),
    'emergency_stop': Rule(Proof.SIGNED, _OPERATORS, _ROBOTS | _COORDINATORS),
    'robot_stops': Rule(Proof.COMMON, _ROBOTS, _ROBOTS | _COORDINATORS, timeless=_always),
    'fleet_stops': Rule(Proof.SIGNED, _COORDINATORS, _ALL, timeless=_always),
    'robot_stop': Rule(Proof.SIGNED, _OPERATORS, _ROBOTS | _RELAYS),
    'alarm': Rule(Proof.TAGS, _OPERATORS | _DEVICES, _COORDINATORS, timeless=_always),
    'simulation_time': Rule(Proof.TAGS, _DEVICES, _ALL),
    'simulation_ack': Rule(Proof.TAGS, _ROBOTS | _COORDINATORS | _OPERATORS, _DEVICES),
    'simulation_control': Rule(Proof.TAGS, _OPERATORS, _DEVICES),
})
