# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a serialized RobotReport for those who only sort or show reports."""

from typing import Tuple

from robot_swarm_orch.msg import RobotReport
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import seconds_of
from robot_swarm_orch.types import Report


class _AnySite(Wire):
    def _site(self, msg: object) -> None:
        """Accept the message."""


_WIRE = _AnySite('')


def glance(data: bytes) -> Tuple[float, Report]:
    """Return the stamp [s, ROS time] and the report, of any site and roadmap; raises WireError."""
    msg = fields_of(data, RobotReport)
    return seconds_of(msg.header.stamp), _WIRE.read_report(msg)


def head(data: bytes) -> Tuple[float, str, int]:
    """Return the stamp [s, ROS time], robot and boot id, not validated; raises WireError."""
    msg = fields_of(data, RobotReport, 'seq')
    return seconds_of(msg.header.stamp), msg.robot_id, msg.boot_id
