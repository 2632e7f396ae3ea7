# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Message authentication: the roles of `network/security/topic_rules.py`, and how to read a sender.

What is not in it changes nothing in the fleet (diagnostics, drawings, questions), or belongs to a
robot's own computer (`cmd_vel`, `scan`), where DDS's own security is the guard
(docs/how_to/authentication.md). A frame has no signature of its own: each message in it has that
of its topic. A roster has that of the key authority.
"""

from struct import error as StructError
from types import MappingProxyType
from typing import Callable, Mapping

from robot_swarm_orch.network.security.message_authentication import Rule
from robot_swarm_orch.network.security.topic_rules import TOPIC_RULES
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.messages.packed.cdr import (
    aligned, behind_string, FRAME_AT, HEADER_AT, string_at)
from robot_swarm_orch.nodes.messages.stop_wire import names_stops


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
file_source_in = _sender(FRAME_AT, 2)  # header, site_id, source_id
_who_asks = _sender(FRAME_AT, 1)  # header, robot_id
_who_votes = _sender(HEADER_AT, 2)  # the sender of a RaftMessage


def _ends_no_later_stop(data: bytes) -> bool:
    """Return whether an EmergencyStop is a stop, or a release that names its stops."""
    try:
        msg = message_of(data, topics.EMERGENCY_STOP.message)
    except (RuntimeError, UnicodeDecodeError):
        return False
    return bool(msg.active) or names_stops(msg)


_SPEAKERS = {topic.key: speaker for speaker, of in (
    (_who_votes, (topics.RAFT, topics.PRESENCE)), (_who_asks, (topics.LOOK_REQUEST,)),
    (_who_reports, (topics.ROBOT_REPORT, topics.COMMAND_ACK, topics.BID, topics.SENSOR_VIEW)),
    (_who_reports, (topics.STANDSTILLS,)),
    (file_source_in, (topics.INCIDENT_FILE_CHUNK,)),
) for topic in of}
_STOPS = (topics.EMERGENCY_STOP.key, topics.ROBOT_STOP.key)

RULES: Mapping[str, Rule] = MappingProxyType({
    key: rule._replace(speaker=_SPEAKERS.get(key),
                       timeless=_ends_no_later_stop if key in _STOPS else rule.timeless)
    for key, rule in TOPIC_RULES.items()})
