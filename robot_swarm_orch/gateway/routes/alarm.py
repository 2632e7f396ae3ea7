# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Alarm routes: an operator can raise an alarm, and an admin can end it."""

from robot_swarm_orch.domain.operator_commands import DESCRIPTORS
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.routes.commands import add_command_routes
from robot_swarm_orch.gateway.schemas.given import GivenAlarm, GivenAlarmEnd


def add_alarm_routes(app: Api, gate: Gate) -> None:
    """Add the routes to an application."""
    add_command_routes(app, gate, None, DESCRIPTORS['alarm'], GivenAlarm, '/alarm', 'raise_alarm')
    add_command_routes(app, gate, None, DESCRIPTORS['end_alarm'], GivenAlarmEnd, '/alarm/end',
                       'end_alarm')
