# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Message authentication rules: which roles may publish and subscribe on each topic.

What is not in it changes nothing in the fleet (diagnostics, drawings, questions), or belongs to a
robot's own computer (`cmd_vel`, `scan`), where DDS's own security is the guard
(docs/how_to/authentication.md). A frame has no signature of its own: each message in it has that
of its topic.
"""

from struct import error as StructError
from types import MappingProxyType
from typing import Callable, Mapping

from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.messages.packed.cdr import (
    aligned, behind_string, FRAME_AT, HEADER_AT, string_at)
from robot_swarm_orch.nodes.messages.stop_wire import names_stops
from robot_swarm_orch.security.message_authentication import Proof, Rule
from robot_swarm_orch.security.roster import ROLES


def _sender(at: int, before: int) -> Callable[[bytes], str]:
    """Return what finds the text behind so many others from an offset, '' if there is none."""
    def find(data: bytes) -> str:
        try:
            start = at
            for _ in range(before):
                start = behind_string(data, start)
            return string_at(data, aligned(start, 4)).decode()
        except (StructError, UnicodeDecodeError):
            return ''
    return find


_who_reports = _sender(FRAME_AT, 2)  # header, site_id, robot_id
_who_asks = _sender(FRAME_AT, 1)  # header, robot_id
_who_votes = _sender(HEADER_AT, 2)  # the sender of a RaftMessage


def _ends_no_later_stop(data: bytes) -> bool:
    """Return whether an EmergencyStop is a stop, or a release that names its stops."""
    try:
        msg = message_of(data, topics.EMERGENCY_STOP.message)
    except (RuntimeError, UnicodeDecodeError):
        return False
    return bool(msg.active) or names_stops(msg)


def _always(data: bytes) -> bool:
    """Return True, for topics that carry only stops, alarms and releases of named stops."""
    return True


_COORDINATORS, _ROBOTS, _DEVICES, _OPERATORS = (
    frozenset((role,)) for role in ('coordinator', 'robot', 'device', 'operator'))
_CLIENTS = frozenset(('client', 'operator'))
_RELAYS = _COORDINATORS  # whose keys they use
_ALL = frozenset(ROLES)

RULES: Mapping[str, Rule] = MappingProxyType({topic.key: rule for topic, rule in (
    (topics.RAFT, Rule(Proof.TAGS, _COORDINATORS, _COORDINATORS, _who_votes)),
    (topics.PRESENCE, Rule(Proof.TAGS, _COORDINATORS, _COORDINATORS, _who_votes)),
    (topics.LEASE, Rule(Proof.TAGS, _COORDINATORS, _ROBOTS | _CLIENTS | _RELAYS)),
    (topics.AUTHORITY, Rule(Proof.TAGS, _COORDINATORS, _ROBOTS)),
    (topics.COMMAND, Rule(Proof.TAGS, _COORDINATORS, _ROBOTS)),
    (topics.CALL_FOR_BIDS, Rule(Proof.TAGS, _COORDINATORS, _ROBOTS | _RELAYS)),
    (topics.FLEET_STATUS, Rule(Proof.SIGNED, _COORDINATORS, _ALL)),
    (topics.SITE, Rule(Proof.SIGNED, _COORDINATORS, _ALL, kept=True, latest=True)),
    (topics.ROBOT_REPORT, Rule(Proof.TAGS, _ROBOTS, _COORDINATORS, _who_reports)),
    (topics.COMMAND_ACK, Rule(Proof.TAGS, _ROBOTS, _COORDINATORS, _who_reports)),
    (topics.BID, Rule(Proof.TAGS, _ROBOTS, _COORDINATORS, _who_reports)),
    (topics.ROBOT_STATE, Rule(Proof.COMMON, _ROBOTS, _ROBOTS | _RELAYS)),
    (topics.FLOOR_NEWS, Rule(Proof.COMMON, _ROBOTS | _COORDINATORS, _ROBOTS | _COORDINATORS)),
    (topics.MODELS, Rule(Proof.SIGNED, _ROBOTS | _OPERATORS, _ROBOTS | _OPERATORS | _RELAYS,
                         kept=True)),
    (topics.LOOK_REQUEST, Rule(Proof.TAGS, _ROBOTS, _DEVICES, _who_asks)),
    (topics.LOOK_ANSWER, Rule(Proof.TAGS, _DEVICES, _ROBOTS)),
    (topics.SENSOR_VIEW_REQUEST, Rule(Proof.TAGS, _CLIENTS, _ROBOTS)),
    (topics.SENSOR_VIEW, Rule(Proof.SIGNED, _ROBOTS, _CLIENTS, _who_reports)),  # fixed in size
    (topics.DEVICE_REQUEST, Rule(Proof.TAGS, _COORDINATORS, _DEVICES)),
    (topics.DEVICE_STATE, Rule(Proof.TAGS, _DEVICES, _COORDINATORS)),
    (topics.ORDER, Rule(Proof.TAGS, _CLIENTS, _COORDINATORS)),
    (topics.ORDERS, Rule(Proof.TAGS, _CLIENTS, _COORDINATORS)),
    (topics.SUBMIT_ORDER, Rule(Proof.TAGS, _CLIENTS, _COORDINATORS)),
    (topics.OPERATE, Rule(Proof.TAGS, _OPERATORS, _COORDINATORS)),
    (topics.TASK_STATUS, Rule(Proof.TAGS, _COORDINATORS, _CLIENTS)),
    (topics.ORDER_NEWS, Rule(Proof.TAGS, _COORDINATORS, _CLIENTS)),
    (topics.EMERGENCY_STOP, Rule(Proof.SIGNED, _OPERATORS, _ROBOTS | _COORDINATORS,
                                 timeless=_ends_no_later_stop)),
    (topics.ROBOT_STOPS, Rule(Proof.COMMON, _ROBOTS, _ROBOTS | _COORDINATORS, timeless=_always)),
    (topics.FLEET_STOPS, Rule(Proof.SIGNED, _COORDINATORS, _ALL, timeless=_always)),
    (topics.ROBOT_STOP, Rule(Proof.SIGNED, _OPERATORS, _ROBOTS, timeless=_ends_no_later_stop)),
    (topics.ALARM, Rule(Proof.TAGS, _OPERATORS | _DEVICES, _COORDINATORS, timeless=_always)),
    (topics.SIMULATION_TIME, Rule(Proof.TAGS, _DEVICES, _ALL)),
    (topics.SIMULATION_ACK, Rule(Proof.TAGS, _ROBOTS | _COORDINATORS | _OPERATORS, _DEVICES)),
    (topics.SIMULATION_CONTROL, Rule(Proof.TAGS, _OPERATORS, _DEVICES)),
)})
