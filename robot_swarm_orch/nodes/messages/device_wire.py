# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts door and lift requests and states between messages and values."""

from robot_swarm_orch.msg import DeviceRequest as RequestMsg, DeviceState as StateMsg
from robot_swarm_orch.nodes.messages.layout import checked, CUT_TEXT, layout
from robot_swarm_orch.nodes.messages.wire_checks import a_name
from robot_swarm_orch.types import DeviceRequest, DeviceState

_NAME = checked(a_name)


class DeviceWire:
    """The part of `wire.Wire` that reads and writes the words to and of doors."""

    write_device_request, read_device_request = layout(DeviceRequest, RequestMsg, device=_NAME,
                                                       opening=_NAME)
    write_device_state, read_device_state = layout(DeviceState, StateMsg, device=_NAME,
                                                   opening=_NAME, fault=CUT_TEXT)
