# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Request models for orders."""

import struct
from typing import Annotated, Any, Dict, List, Literal, Optional, TYPE_CHECKING, Union

from pydantic import (
    AfterValidator, ConfigDict, create_model, Discriminator, Field, model_validator,
    PlainValidator, Tag)
from robot_swarm_orch.domain.action_parameters import (
    PARAMETERS_MAX, parameters_of, why_no_value, Work)
from robot_swarm_orch.domain.confirmations import Confirm, PROMPT_MAX, TIMEOUT_MAX_S, TIMEOUT_S
from robot_swarm_orch.domain.orders import (
    ADDED_FIELDS, AFTER_MAX, BATCH_MAX, Leg, LEGS_MAX, Order, OrderKind)
from robot_swarm_orch.domain.trace_ids import Trace, TRACE_ID
from robot_swarm_orch.gateway.error_budget import COUNTED
from robot_swarm_orch.gateway.schemas.given import (
    ACTION, AnyOrderId, Choices, Given, Group, MANY_MAX, Moment, ORDER_ID, Places, Priority,
    RobotId, Text)

KINDS = Literal['move', 'go', 'inspect', 'charge', 'park', 'sequence', 'act']
LEG_KINDS = Literal['move', 'go', 'inspect', 'charge', 'park', 'act']
_SINGLE = struct.Struct('<f')


def _parameter(value: object) -> object:
    """Return the value of a parameter; ValueError for what is none."""
    why_not = why_no_value(value)
    if why_not:
        raise ValueError(why_not)
    return value


Action = Annotated[str, Field(pattern=ACTION)]
Parameters = Annotated[Dict[Action, Annotated[Any, PlainValidator(
    _parameter, json_schema_input_type=Union[bool, int, float, str])]],
    Field(max_length=PARAMETERS_MAX)]


class GivenConfirm(Given):
    """Where the robot waits for a person; see POST /orders/{order_id}/confirm."""

    at: Annotated[Literal['pick', 'drop', 'both'], Field(
        description='the place; the wait comes before the pick, drop or action')] = 'drop'
    timeout_s: Annotated[float, Field(ge=1.0, le=TIMEOUT_MAX_S)] = TIMEOUT_S
    on_timeout: Literal['fail', 'continue'] = 'fail'
    prompt: Annotated[Text, Field(
        max_length=PROMPT_MAX, description='what the person is asked to do')] = ''


class GivenWork(Given):
    """Action and device parameters of an order or leg."""

    if TYPE_CHECKING:  # each subclass declares the field, at its own position in the schema
        drop: str

    kind: str
    place: Annotated[Text, Field(description='act: the location; synonym of `drop`')] = ''
    action: Annotated[Optional[Action], Field(
        description='act: the custom action; the robot must have it among its tools')] = None
    repeatable: Annotated[bool, Field(
        description='act: the action is safe to repeat, so it is never in doubt')] = False
    parameters: Annotated[Parameters, Field(
        description='act, inspect: parameters for the payload '
        'device', examples=[{'code': 'ean13'}])] = {}
    pick_parameters: Annotated[Parameters, Field(
        description='move: parameters of the pick', examples=[{'height_m': 1.2}])] = {}
    drop_parameters: Annotated[Parameters, Field(
        description='move: parameters of the drop', examples=[{'lane': 3}])] = {}
    confirm: Annotated[Optional[GivenConfirm], Field(
        description='move, go, act: wait for a person')] = None

    @model_validator(mode='after')
    def _name_one_place(self) -> 'GivenWork':
        """Refuse two names for the place of one act."""
        if self.place and (self.kind != 'act' or self.drop):
            raise ValueError('place is allowed only for an act order without drop')
        return self

    def work(self) -> Work:
        """Return how the steps are done."""
        return Work(self.action or '', self.repeatable, parameters_of(self.parameters),
                    parameters_of(self.pick_parameters), parameters_of(self.drop_parameters),
                    Confirm(**self.confirm.model_dump()) if self.confirm else None)


class GivenLeg(GivenWork):
    """One leg of a sequence."""

    kind: LEG_KINDS
    pick: Text = ''
    drop: Text = ''
    alternates: Choices = []
    places: Places = []
    load_id: Text = ''

    def value(self) -> Leg:
        """Return the leg."""
        return Leg(OrderKind[self.kind.upper()], self.pick, self.drop or self.place,
                   tuple(self.alternates), tuple(self.places), self.load_id, self.work())


_Added: Any = create_model('_Added', __base__=Given, **{  # type: ignore[call-overload]
    name: (Annotated[one.type, Field(ge=one.metadata['low'], le=one.metadata['high']),
                     AfterValidator(_parameter)],
           Field(one.default, description=one.metadata['doc']))
    for name, one in ADDED_FIELDS.items()})


class GivenOrder(_Added, GivenWork):
    """An order to submit. The required fields depend on its kind."""

    model_config = ConfigDict(extra='forbid', strict=True, json_schema_extra={'examples': [
        {'kind': 'move', 'pick': 'storage_01_1_01', 'drop': 'station_03', 'load_id': 'pallet 4711',
         'priority': 200, 'deadline': '2036-01-31T18:00:00Z'},
        {'kind': 'go', 'drop': 'station_03', 'priority': 200},
        {'kind': 'inspect', 'places': ['storage_01_1_01', 'storage_01_1_02']},
        {'kind': 'charge', 'robot': 'r001'},
        {'kind': 'park', 'drop': 'parking_001', 'robot': 'r001'},
        {'kind': 'act', 'place': 'station_03', 'action': 'scan', 'parameters': {'code': 'ean13'}},
        {'kind': 'sequence', 'legs': [
            {'kind': 'move', 'pick': 'storage_01_1_01', 'drop': 'station_03'},
            {'kind': 'park', 'drop': 'parking_001'}]}]})

    order_id: Annotated[Optional[str], Field(
        pattern=ORDER_ID, description='alternative to the Idempotency-Key header')] = None
    kind: KINDS
    pick: Annotated[Text, Field(
        description='move: the pickup place or place group; default: where load_id is')] = ''
    drop: Annotated[Text, Field(
        description='destination of the load or robot; move, go, park, act: may be a place group'
    )] = ''
    alternates: Annotated[Choices, Field(
        description='move: alternative destinations if drop is blocked or occupied, best '
        'first')] = []
    places: Annotated[Places, Field(description='inspect: the places to inspect')] = []
    legs: Annotated[List[GivenLeg], Field(
        max_length=LEGS_MAX, description='sequence: its legs, all executed by one robot')] = []
    robot: Annotated[Optional[RobotId], Field(
        description='the only robot that may execute the order')] = None
    load_id: Text = ''
    load_mass_kg: Annotated[float, Field(ge=0.0, le=1e5, description='0: unknown')] = 0.0
    tools: Annotated[Choices, Field(description='tools that the robot must have')] = []
    priority: Annotated[Priority, Field(description='higher goes first; default: 100')] = 100
    deadline: Annotated[Moment, Field(description='when the order should be complete')] = None
    created_at: Annotated[Moment, Field(
        description='when the client created the order; if the fleet may have forgotten its id '
        'since then, it is rejected (too-old) instead of executed twice')] = None
    group: Annotated[Optional[Group], Field(
        description='name of its group, such as a wave: see /groups')] = None
    after: Annotated[List[AnyOrderId], Field(
        max_length=AFTER_MAX, description='orders that must be complete before this one '
        'starts')] = []
    not_before: Annotated[Moment, Field(description='earliest start time')] = None
    appointment: Annotated[Moment, Field(
        description='arrival time at the last place; the order starts as late as is safe')] = None
    repeat: Annotated[Text, Field(
        description='recurring schedule: days, times and a time zone',
        examples=['mon-fri 06:00 Europe/Berlin'])] = ''
    trace_id: Annotated[Optional[str], Field(
        pattern=TRACE_ID, description='your trace, for logs, events and OpenTelemetry; default: '
        'that of the traceparent header, or a new one')] = None

    def value(self, order_id: str, trace_id: str, client: str, trace: Trace = Trace()) -> Order:
        """
        Return the order, with what messages do to its numbers done to them here already.

        trace_id: unique to this submission. trace: that of the request.
        """
        if self.trace_id not in (None, trace.trace_id):
            trace = Trace(self.trace_id or '')
        return Order(
            order_id, trace.stored(trace_id), OrderKind[self.kind.upper()], self.pick,
            self.drop or self.place,
            self.load_id, self.priority, self.deadline or 0.0, tuple(self.alternates),
            tuple(self.places), tuple(leg.value() for leg in self.legs), self.robot or '',
            _SINGLE.unpack(_SINGLE.pack(self.load_mass_kg))[0], tuple(self.tools), client,
            self.created_at or 0.0, self.group or '', tuple(self.after), self.not_before or 0.0,
            self.appointment or 0.0, self.repeat, self.work(),
            **{name: getattr(self, name) for name in ADDED_FIELDS})


class GivenOrders(Given):
    """A batch of orders, each with its `order_id`."""

    model_config = ConfigDict(extra='forbid', strict=True, json_schema_extra={'examples': [
        {'orders': [
            {'order_id': 'wms-1', 'kind': 'move', 'pick': 'storage_01_1_01', 'drop': 'station_03',
             'group': 'W1'},
            {'order_id': 'wms-2', 'kind': 'move', 'pick': 'storage_01_1_02', 'drop': 'station_03',
             'group': 'W1', 'after': ['wms-1']}]}]})

    orders: Annotated[List[Annotated[GivenOrder, COUNTED]], Field(
        min_length=1, max_length=MANY_MAX)]
    all_or_none: Annotated[bool, Field(
        description=f'reject all orders if one is rejected; at most {BATCH_MAX} orders')] = False


class GivenWait(Given):
    """The wait to confirm."""

    model_config = ConfigDict(extra='forbid', strict=True,
                              json_schema_extra={'examples': [{'wait': 1}]})

    wait: Annotated[int, Field(ge=1, lt=10 ** 9, description="`wait` of the order's status")]


def _which(body: object) -> str:
    """Return which model a body of POST /orders is meant to be."""
    is_many = isinstance(body, GivenOrders) or isinstance(body, dict) and 'orders' in body
    return 'GivenOrders' if is_many else 'GivenOrder'


OneOrMany = Annotated[Union[Annotated[GivenOrder, Tag('GivenOrder')],
                            Annotated[GivenOrders, Tag('GivenOrders')]], Discriminator(_which)]
