# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Routes of order templates and schedules.

A schedule is an order with `repeat`. The coordinators keep it and create each occurrence once, so
it does not depend on any gateway.
"""

import asyncio
from typing import Annotated, Any, Dict, List, Optional

from fastapi import Request
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.domain.operator_commands import Cancellation
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recurrence import next_s, series_of
from robot_swarm_orch.gateway.middleware.api import Api, in_path, in_query
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import invalid
from robot_swarm_orch.gateway.order_tools.lookup import (
    find_orders, next_occurrences, PLAIN_IDS_MAX, repeating_orders)
from robot_swarm_orch.gateway.order_tools.templates import TemplateFile
from robot_swarm_orch.gateway.problems import of_reason, Problem
from robot_swarm_orch.gateway.routes.commands import told_done, who
from robot_swarm_orch.gateway.schemas.given import ANY_ORDER_ID, examples, Given, GROUP, NAME
from robot_swarm_orch.gateway.schemas.order_requests import GivenOrder
from robot_swarm_orch.gateway.schemas.order_responses import tell_order, ToldOrder
from robot_swarm_orch.gateway.schemas.told import moment, ToldAct

TemplateName = Annotated[str, in_path(GROUP, 'Empties to dock', 'name of the template')]
_Schedule = Annotated[str, in_path(ANY_ORDER_ID, 'patrol', 'name from GET /schedules')]
_ONE_USE = ('order_id', 'deadline', 'created_at', 'after', 'not_before', 'appointment', 'repeat',
            'trace_id')
_TIMES_SHOWN = 3
_END_ATTEMPTS = 4


class GivenTemplate(Given):
    """A named, possibly incomplete order from which people start a new one."""

    model_config = examples({'order': {'kind': 'move', 'drop': 'station_03'}, 'due_in_s': 1800})

    order: Annotated[GivenOrder, Field(description=f'without {", ".join(_ONE_USE)}')]
    due_in_s: Annotated[Optional[int], Field(
        ge=1, le=10 ** 7, description='deadline, counted from submission [s]')] = None


class ToldTemplate(BaseModel):
    """An order template."""

    name: str
    order: Dict[str, Any] = Field(description='fields as in POST /orders')
    due_in_s: Optional[int]
    saved_by: str


class ToldTemplates(BaseModel):
    """All order templates, by name."""

    templates: List[ToldTemplate]


class ToldSchedule(BaseModel):
    """A series of repeating orders."""

    schedule: str = Field(description='the id of its orders, without the timestamp')
    order: ToldOrder = Field(description='the next occurrence')
    is_paused: bool = Field(False, description='see POST /orders/{order_id}/pause_schedule')


class ToldSchedules(BaseModel):
    """All schedules."""

    schedules: List[ToldSchedule]
    is_complete: bool = Field(
        description=f'false: more than {PLAIN_IDS_MAX} other orders wait, so a schedule that has '
        'not run yet may be missing, unless its id ends in a timestamp')


class ToldTimes(BaseModel):
    """The next times of a repeat rule."""

    times: List[str]


def add_template_routes(app: Api, gate: Gate) -> None:
    """Add the routes of templates to an application."""
    file = TemplateFile(gate.config.data_dir)

    @app.serve('GET /order-templates', 'viewer', 'orders')
    async def list_templates() -> ToldTemplates:
        """List the order templates. They are stored in the gateway's `data_dir`."""
        stored = await asyncio.to_thread(file.read)
        return ToldTemplates(templates=[
            ToldTemplate(name=name, **stored[name]) for name in sorted(stored, key=str.casefold)])

    @app.serve('PUT /order-templates/{name}', 'operator', 'orders', conflicts=True)
    async def save_template(request: Request, name: TemplateName, given: GivenTemplate) -> ToldAct:
        """Save an order template, replacing one of the same name."""
        for field in _ONE_USE:
            if getattr(given.order, field):
                raise invalid('applies to one order only: leave it out', f'body/order/{field}')
        await asyncio.to_thread(file.replace, name, {
            'order': given.order.model_dump(exclude_unset=True, exclude=set(_ONE_USE)),
            'due_in_s': given.due_in_s, 'saved_by': request.state.caller.subject})
        gate.keep_note(request.state.caller, NoteTopic.SAVE_TEMPLATE(name=name), 'done')
        return told_done(f'template {name} is saved')

    @app.serve('DELETE /order-templates/{name}', 'operator', 'orders')
    async def delete_template(request: Request, name: TemplateName) -> ToldAct:
        """Delete an order template."""
        if not await asyncio.to_thread(file.replace, name, None):
            raise Problem('not-found', f'there is no template {name!r}')
        gate.keep_note(request.state.caller, NoteTopic.DELETE_TEMPLATE(name=name), 'done')
        return told_done(f'template {name} is deleted')


def add_schedule_routes(app: Api, gate: Gate) -> None:
    """Add the routes of schedules to an application."""
    @app.serve('GET /schedules', 'viewer', 'orders')
    async def list_schedules() -> ToldSchedules:
        """List the schedules. To create one, submit an order with `repeat`."""
        orders, is_complete = await repeating_orders(gate.port)
        statuses = await find_orders(gate.port, (one.order_id for one in orders))
        paused = {order_id for order_id, status in statuses.items()
                  if OrderReason.read(status.reason).code is OrderReason.SCHEDULE_PAUSED}
        return ToldSchedules(is_complete=is_complete, schedules=[
            ToldSchedule(schedule=series_of(one.order_id), order=tell_order(one),
                         is_paused=one.order_id in paused)
            for one in orders])

    @app.serve('GET /schedule-times', 'viewer', 'orders')
    async def list_schedule_times(repeat: str = in_query(
            NAME, 'mon-fri 06:00 Europe/Berlin', default='daily 00:00 UTC')) -> ToldTimes:
        """Check a repeat rule, and list the next times at which it falls due."""
        times_s = [gate.port.time_s()]
        try:
            for _ in range(_TIMES_SHOWN):
                times_s.append(next_s(repeat, times_s[-1]))
        except ValueError as error:
            raise invalid(str(error), 'query/repeat') from error
        return ToldTimes(times=[moment(one) or '' for one in times_s[1:]])

    @app.serve('DELETE /schedules/{schedule}', 'operator', 'orders', conflicts=True)
    async def end_schedule(request: Request, schedule: _Schedule) -> ToldAct:
        """End a schedule by canceling its next occurrence. Earlier occurrences continue."""
        reason = ''
        for attempt in range(_END_ATTEMPTS):  # one that falls due meanwhile has a successor
            orders = await next_occurrences(gate.port, schedule)
            if not orders and not attempt:
                raise Problem('not-found', f'there is no schedule {schedule!r}')
            if not orders:
                return told_done(f'schedule {schedule} has ended')
            for order in orders:
                _, reason = await gate.port.operate(Cancellation(order.order_id, who(request)))
        raise of_reason(reason or 'the schedule is still active: try again', 'conflict')
