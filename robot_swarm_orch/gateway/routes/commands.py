# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Makes the routes of operator commands from their descriptors, and carries commands out.

Each command is one entry of the fleet's log, with the caller's name; what the leader rejects is
noted there too.
"""

from dataclasses import MISSING
from inspect import Parameter, Signature
from typing import Annotated, Any, Callable, Dict, Optional, Tuple, Type

from fastapi import Body, Request
from pydantic import create_model, Field
from robot_swarm_orch.domain.audit import subject_of
from robot_swarm_orch.domain.command_descriptor import (
    Argument, Descriptor, Kind, PLACE_KINDS, ROBOT_KINDS)
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS, make_command
from robot_swarm_orch.gateway.middleware.api import Api, Handler, in_path
from robot_swarm_orch.gateway.middleware.gate import Gate, what_of
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.notes import Notes
from robot_swarm_orch.gateway.problems import of_reason, Problem
from robot_swarm_orch.gateway.schemas.given import (
    ANY_ORDER_ID, AnyOrderId, Given, GivenReason, NAME, Name, ROBOT_ID, RobotId, Text)
from robot_swarm_orch.gateway.schemas.told import ToldAct
from robot_swarm_orch.types import FleetView, Report

Robot = Annotated[str, in_path(ROBOT_ID, 'r001', 'id of the robot')]
Area = Annotated[str, in_path(NAME, 'packing', 'name of an area in the site file')]
Place = Annotated[str, in_path(NAME, 'storage_01_1_01', 'name of the place')]
OrderId = Annotated[str, in_path(ANY_ORDER_ID, 'wms-4711', 'id of the order')]

# What a kind of argument is called in paths, and its type there and in a body.
_KINDS: Dict[Kind, Tuple[str, Any, Any]] = {
    **dict.fromkeys(ROBOT_KINDS, ('robot', Robot, RobotId)), Kind.AREA: ('area', Area, Name),
    **dict.fromkeys(PLACE_KINDS, ('place', Place, Name)),
    Kind.ORDER: ('order', OrderId, AnyOrderId), Kind.TEXT: ('', None, Text)}


def route(app: Api, name: str, path: str, /, method: str = 'POST', tag: str = 'acts',
          **more: Any) -> Callable[[Handler], Handler]:
    """Return the decorator of a route that gives the command of a name, for its role."""
    return app.serve(f'{method} {path}', DESCRIPTORS[name].role, tag, conflicts=True,
                     **{'response_model': ToldAct, **more})


def add_command_routes(app: Api, gate: Gate, names: Optional[Names], descriptor: Descriptor,
                       body: Optional[Type[Given]] = None, path: str = '', name: str = '') -> None:
    """
    Add `POST /robots/{robot}/NAME` or its like for each target, and `/fleet/NAME` for none.

    The other arguments are the body. body, path, name (the operation id): in place of the
    generated ones. names: None if the command names nothing.
    """
    model = body or _body_of(descriptor)
    optional = [None] * all(map(descriptor.is_optional, descriptor.targets))
    for target in (*optional, *descriptor.targets):
        noun = _KINDS[target.kind][0] if target else 'fleet'
        where = f'{noun}s/{{{target.name}}}' if target else noun
        route(app, descriptor.name, path or f'/{where}/{descriptor.name}',
              name=name or f'{descriptor.name}_{noun}', summary=descriptor.summary,
              description=descriptor.description)(
            _endpoint(gate, names, descriptor, target, model))


def _body_of(descriptor: Descriptor) -> Type[Given]:
    """Return the model of the arguments that are not in the path, and of an optional reason."""
    members: Dict[str, Any] = {}
    for one in descriptor.arguments:
        if one not in descriptor.targets:
            default = descriptor.default_of(one)
            bounds: Any = {'ge': one.low, 'le': one.high} if one.kind is Kind.NUMBER else {}
            members[one.name] = (
                _KINDS[one.kind][2] if one.kind in _KINDS else descriptor.type_of(one),
                Field(... if default is MISSING else default, description=one.help, **bounds))
    if not members:
        return GivenReason
    model = create_model(f'Given{descriptor.name.title().replace("_", "")}Command',
                         __base__=GivenReason, __doc__=f'{descriptor.summary}.', **members)
    model.model_config['json_schema_extra'] = {'examples': [{
        one.name: descriptor.example_of(one) for one in descriptor.arguments
        if one.name in members and not descriptor.is_optional(one)}]}
    return model


def _endpoint(gate: Gate, names: Optional[Names], descriptor: Descriptor,
              target: Optional[Argument], model: Type[Given]) -> Callable[..., Any]:
    async def endpoint(request: Request, given: Optional[Given], **in_path: str) -> ToldAct:
        values = {one.name: getattr(given, one.name) for one in descriptor.arguments
                  if hasattr(given, one.name) and one not in descriptor.targets}
        values.update(in_path)
        for one in descriptor.arguments:
            if names is not None and values.get(one.name):
                _check(names, one, values[one.name], 'path' if one is target else 'body')
        return await operate(gate, request, make_command(descriptor.name, who(request), **values),
                             given if isinstance(given, GivenReason) else None)

    parameters: Dict[str, Tuple[Any, Any]] = {'request': (Request, Parameter.empty)}
    if target:
        parameters[target.name] = _KINDS[target.kind][1], Parameter.empty
    if model is GivenReason:
        parameters['given'] = Annotated[Optional[GivenReason], Body()], None
    elif any(member.is_required() for member in model.model_fields.values()):
        parameters['given'] = model, Parameter.empty
    else:
        parameters['given'] = model, Body(model())
    setattr(endpoint, '__signature__', Signature([
        Parameter(name, Parameter.KEYWORD_ONLY, annotation=kind, default=default)
        for name, (kind, default) in parameters.items()]))
    return endpoint


def _check(names: Names, argument: Argument, value: str, where: str) -> None:
    """Raise Problem for the name of something that does not exist."""
    if argument.kind in ROBOT_KINDS:
        names.check_robot(value)
    elif argument.kind is Kind.AREA:
        names.check_area(value)
    elif argument.kind in PLACE_KINDS:
        names.check_place(value, f'{where}/{argument.name}')


class WithReason:
    """A `CommandPort` that adds a reason to the audit trail for each successful command."""

    def __init__(self, gate: Gate, reason: str):
        """Wrap the port of a gate."""
        self._gate, self._reason = gate, reason.strip()

    def view(self) -> Optional[FleetView]:
        """Return the port's view of the fleet."""
        return self._gate.port.view()

    def leader(self) -> dict:
        """Return what the port knows of the leader."""
        return self._gate.port.leader()

    async def reports(self) -> Dict[str, Tuple[Report, float]]:
        """Return the port's reports."""
        return await self._gate.port.reports()

    async def operate(self, command: Any, /) -> Tuple[bool, str]:
        """Carry a command out as the port does."""
        done, text = await self._gate.port.operate(command)
        if done and self._reason:
            await notes_of(self._gate).add_reason(command.operator_id, subject_of(command),
                                                  self._reason)
        return done, text


def notes_of(gate: Gate) -> Notes:
    """Return the audit notes of a gate."""
    return gate._notes


def who(request: Request) -> str:
    """Return the name of the caller."""
    return request.state.caller.subject


def rejected(gate: Gate, request: Request, reason: str, **more: Any) -> Problem:
    """Note in the audit trail that a command was rejected, and return the conflict."""
    gate.note(request.state.caller, what_of(request), f'refused: {reason}')
    return of_reason(reason, 'conflict', **more)


def told_done(text: str) -> ToldAct:
    """Return the answer to a command that is done."""
    return ToldAct(done=True, text=text or 'done', order_id=None, order=None)


async def operate(gate: Gate, request: Request, command: Any,
                  given: Optional[GivenReason] = None) -> ToldAct:
    """Carry a command out, for the reason in a body; raise Problem if it is rejected."""
    if given is None and (await request.body()).strip() == b'null':
        raise Problem('invalid', 'the body must be a JSON object: send none, or {}')
    done, reason = await WithReason(gate, given.reason if given else '').operate(command)
    if not done:
        raise rejected(gate, request, reason)
    return told_done(reason)
