# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Response models of the list of what needs a person."""

from typing import Any, Dict, List, Optional

from pydantic import BaseModel, Field


class ToldSubject(BaseModel):
    """What a row is about."""

    type: str = Field(description='order, robot, place, device, machine or fleet')  # noqa: A003
    name: str


class ToldInput(BaseModel):
    """A field of a remedy's body that the operator fills in."""

    field: str
    label: str
    type: str = Field(description='place or text')  # noqa: A003


class ToldRemedy(BaseModel):
    """A request that deals with a row. `POST /orders` needs an Idempotency-Key as always."""

    name: str = Field(description='such as cancel, redirect, retry, dismiss, resume or recover')
    label: str
    role: str = Field(description='the role that the route needs')
    method: str
    path: str
    body: Optional[Dict[str, Any]]
    inputs: List[ToldInput] = Field(description='to be asked for, and added to the body')
    confirm: Optional[str] = Field(description='what to check before sending it')
    dialog: Optional[str] = Field(description='recover, release or end_alarm: the web UI guides '
                                  'through it; `recover` needs a preview first')
    subject_id: str = Field(description='the robot, stock difference or area of that dialog')


class ToldAttentionRow(BaseModel):
    """One thing that needs a person."""

    id: str = Field(description='the same at every gateway, while its cause lasts')  # noqa: A003
    kind: str = Field(description='the kind of its alert, or confirmation')
    code: str = Field(description='the code of its reason; empty if it has none')
    severity: str = Field(description='critical or warning')
    subject: ToldSubject
    title: str
    text: str
    action: str = Field(description='what to do')
    since: Optional[str]
    place: Optional[str] = Field(description='the place where it is, or the nearest one')
    robots: List[str]
    orders: List[str] = Field(description='the first 100 of the orders that it holds up')
    order_count: int
    alert_id: Optional[str] = Field(description='null for a confirmation, which raises no alert')
    remedies: List[ToldRemedy] = Field(description='the most direct one first')


class ToldAttention(BaseModel):
    """All that needs a person: critical rows first, then the oldest."""

    rows: List[ToldAttentionRow]
    is_complete: bool = Field(description="false: the leader's part is unknown, so rows may be "
                              'missing or out of date')
