# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Request and response models for alerts."""

from typing import Annotated, List, Optional

from pydantic import BaseModel, Field
from robot_swarm_orch.gateway.schemas.given import examples, Given, Name

ALERT_ID = r'^[0-9a-f]{12}-[0-9]{1,16}$'  # as `alerts.book.ID_PATTERN`
EXAMPLE_ID = '3f2a9c01b7e4-1777900811000'


class GivenAlerts(Given):
    """The alerts to acknowledge."""

    model_config = examples({'alerts': [EXAMPLE_ID]})

    alerts: Annotated[List[Annotated[str, Field(pattern=ALERT_ID)]],
                      Field(min_length=1, max_length=500)]


class GivenStopReason(Given):
    """Why an emergency stop was made."""

    model_config = examples({'reason': 'a person in aisle 3'})

    reason: Name


class ToldAlert(BaseModel):
    """Something that needs, or needed, an operator's attention."""

    alert_id: str
    kind: str = Field(description='stop, alarm, no_quorum, coordinator_offline, robot_offline, '
                      'robot_fault, stall, queue_full, internal_error, order_blocked, '
                      'order_failed, recovery, stock_difference, device; or of upkeep: '
                      'certificate, key, roster, backup, disk or clock')
    reason_code: Optional[str] = Field(
        None, description='of a robot fault: `battery`, or what limits the robot; of a stall, an '
        'order or a device: its cause')
    severity: str = Field(description='critical or warning')
    title: str
    cause: str = Field(description='empty: unknown, or not given')
    action: str = Field(description='what to do')
    operator_cause: str = Field('', description="`cause` in an operator's words")
    operator_action: str = Field('', description='`action` for somebody without a terminal')
    robot: Optional[str]
    source: Optional[str] = Field(description='who made the stop or raised the alarm')
    raised: Optional[str]
    ended: Optional[str] = Field(description='null: it is active')
    acknowledged: Optional[str]
    acknowledged_by: Optional[str]
    reason: Optional[str] = Field(description='of a stop: the reason that was added afterwards')
    reason_by: Optional[str]


class ToldAlerts(BaseModel):
    """Alerts, newest first."""

    alerts: List[ToldAlert]
    is_stored: bool = Field(description="false: the gateway's disk failed, so a restart loses "
                            'recent changes')
