# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts door and lift requests and states between messages and values."""

from typing import Any, Callable

from robot_swarm_orch.msg import DeviceRequest as RequestMsg, DeviceState as StateMsg
from robot_swarm_orch.nodes.messages.wire_checks import a_name, an_id, count, short_text, told
from robot_swarm_orch.types import DeviceRequest, DeviceState, SHUT
from std_msgs.msg import Header


class DeviceWire:
    """The part of `wire.Wire` that reads and writes the words to and of doors."""

    site_id: str
    _header: Header
    _site: Callable[[Any], None]

    def write_device_request(self, value: DeviceRequest) -> RequestMsg:
        """Return the message of what a door is asked for."""
        return RequestMsg(header=self._header, site_id=self.site_id, device=value.device,
                          opening=value.opening, seq=value.seq, leader_id=value.leader_id)

    def read_device_request(self, msg: RequestMsg) -> DeviceRequest:
        """Return what a door is asked for."""
        self._site(msg)
        return DeviceRequest(a_name(msg, 'device', msg.device), _opening(msg),
                             count(msg, 'seq', msg.seq), an_id(msg, 'leader_id', msg.leader_id))

    def write_device_state(self, value: DeviceState) -> StateMsg:
        """Return the message of what a door says."""
        return StateMsg(header=self._header, site_id=self.site_id, device=value.device,
                        seq=value.seq, opening=value.opening, moving=value.moving,
                        fault=told(value.fault))

    def read_device_state(self, msg: StateMsg) -> DeviceState:
        """Return what a door says."""
        self._site(msg)
        return DeviceState(a_name(msg, 'device', msg.device), count(msg, 'seq', msg.seq),
                           _opening(msg), msg.moving, short_text(msg, 'fault', msg.fault))


def _opening(msg: Any) -> str:
    """Return OPEN, SHUT or the name of a level; what a device can't be open at opens nothing."""
    return SHUT if msg.opening == SHUT else a_name(msg, 'opening', msg.opening)
