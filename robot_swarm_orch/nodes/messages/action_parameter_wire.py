# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the action parameters of an order between messages and values."""

from dataclasses import asdict
from typing import Any, Dict, List, Sequence, Tuple, Union

from rcl_interfaces.msg import Parameter, ParameterType, ParameterValue
from robot_swarm_orch.domain.action_parameters import (
    Parameters, PARAMETERS_MAX, PLAIN, why_no_value, Work)
from robot_swarm_orch.domain.confirmations import confirm_of
from robot_swarm_orch.domain.orders import ADDED_FIELDS, Leg, LEGS_MAX, Order
from robot_swarm_orch.msg import OrderWork
from robot_swarm_orch.nodes.messages.wire_checks import at_most, refuse, short_text

_FIELDS = {bool: (ParameterType.PARAMETER_BOOL, 'bool_value'),
           int: (ParameterType.PARAMETER_INTEGER, 'integer_value'),
           float: (ParameterType.PARAMETER_DOUBLE, 'double_value'),
           str: (ParameterType.PARAMETER_STRING, 'string_value')}
_BY_TYPE = dict(_FIELDS.values())
# OrderWork is part of arrays and services, so it cannot gain fields. A confirmation travels in
# parameters with this prefix, which no other parameter may have, and earlier releases reject.
_CONFIRM = 'confirm/'
# Nor can OrderTerms. The `ADDED_FIELDS` of an order are the parameters of a leg with this number,
# which earlier releases reject too.
_ADDED = -2


def write_parameters(parameters: Parameters) -> List[Parameter]:
    """Return the messages of parameters."""
    made = []
    for name, value in parameters:
        kind, field = _FIELDS[type(value)]
        made.append(Parameter(name=name, value=ParameterValue(type=kind, **{field: value})))
    return made


def read_parameters(msg: Any, field: str, told: Sequence[Parameter],
                    most: int = PARAMETERS_MAX) -> Parameters:
    """Return the parameters in a field of a message."""
    found = []
    for one in at_most(msg, field, told, most, 'parameters'):
        if one.value.type not in _BY_TYPE:
            refuse(msg, field, f'{one.name[:80]!r} must be a string, a number, true or false')
        value = getattr(one.value, _BY_TYPE[one.value.type])
        why_not = why_no_value(value)
        if why_not:
            refuse(msg, field, f'{one.name[:80]!r} {why_not}')
        found.append((short_text(msg, field, one.name), value))
    return tuple(found)


def write_work(order: Order) -> List[OrderWork]:
    """Return the messages of how an order and its legs are done, of those that say something."""
    parts: Tuple[Union[Order, Leg], ...] = (order, *order.legs)
    more = [OrderWork(leg=_ADDED, parameters=write_parameters(order.added))] if order.added else []
    return more + [OrderWork(
        leg=number, action=part.work.action, repeatable=part.work.repeatable,
        parameters=write_parameters(part.work.parameters + _of_confirm(part.work)),
        pick_parameters=write_parameters(part.work.pick_parameters),
        drop_parameters=write_parameters(part.work.drop_parameters))
        for number, part in enumerate(parts, -1) if part.work != PLAIN]


def _of_confirm(work: Work) -> Parameters:
    return () if work.confirm is None else tuple(
        (_CONFIRM + name, value) for name, value in asdict(work.confirm).items())


def _work_of(msg: Any, one: OrderWork) -> Work:
    own, of_confirm = (read_parameters(msg, 'work', [
        parameter for parameter in one.parameters if parameter.name.startswith(_CONFIRM) == wanted]
    ) for wanted in (False, True))
    try:
        confirm = confirm_of({name.removeprefix(_CONFIRM): value for name, value in of_confirm})
    except ValueError as error:
        refuse(msg, 'work', str(error))
    return Work(short_text(msg, 'work', one.action), one.repeatable, own,
                read_parameters(msg, 'work', one.pick_parameters),
                read_parameters(msg, 'work', one.drop_parameters), confirm if of_confirm else None)


def read_work(msg: Any, told: Sequence[OrderWork]) -> Dict[str, Any]:
    """Return `works` and the added fields in the messages of `msg.work`, for `with_terms`."""
    found = {one.leg: _work_of(msg, one) for one in told[:LEGS_MAX + 3]}
    if len(found) < len(told) or not all(_ADDED <= leg < LEGS_MAX for leg in found):
        refuse(msg, 'work', 'it names a leg twice, or a leg that does not exist')
    added = found.pop(_ADDED, None)
    if added and not (added.parameters and all(
            name in ADDED_FIELDS and type(value) is type(ADDED_FIELDS[name].default)
            for name, value in added.parameters)):
        refuse(msg, 'work', f'leg {_ADDED} must have fields of an order, with their types')
    return dict(added.parameters if added else (), works=tuple(found.items()))
