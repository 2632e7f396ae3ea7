# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts between `actionParameters`, which hold any JSON value, and the scalars of this fleet.

`triggerType` is a string before 3.0 and an array of strings since. Orders and payload devices
write several types as one text with commas. A device gets other arrays and objects as JSON text.
"""

import json
import re
from typing import Dict, Tuple

from robot_swarm_orch.domain.action_parameters import (
    Parameters, PARAMETERS_MAX, parameters_of, Value, why_no_value)
from robot_swarm_orch.domain.confirmations import TRIGGER
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.util.documents import Json

_TRIGGER_TYPE, _STATION = 'triggerType', 'stationName'


def for_vehicle(action: Action, version: str) -> Tuple[Tuple[str, object], ...]:
    """Return the parameters of an action as a version of the standard has them."""
    if action.kind != TRIGGER or version != '3.0':
        return action.parameters
    given = dict(action.parameters)
    types = (one.strip() for one in re.split(r'[,\[\]"]', str(given.get(_TRIGGER_TYPE, ''))))
    return tuple({**given, _TRIGGER_TYPE: list(filter(None, types)) or ['LOCAL']}.items())


def for_device(action: Action) -> Tuple[str, Parameters]:
    """Return the place and the parameters of an action; WireError if a device cannot get them."""
    values: Dict[str, Value] = {
        name: _scalar(name, value) for name, value in action.parameters if value is not None}
    for name, value in values.items():
        why_not = why_no_value(name) or why_no_value(value)
        if why_not:
            raise WireError(f'the parameter {name[:80]!r} {why_not}')
    place = str(values.pop(_STATION, ''))
    if len(values) > PARAMETERS_MAX:
        raise WireError(f'it has {len(values)} parameters; at most {PARAMETERS_MAX} are allowed')
    return place, parameters_of(values)


def _scalar(name: str, value: Json) -> Value:
    if name == _TRIGGER_TYPE and isinstance(value, list):
        return ','.join(map(str, value))
    if isinstance(value, (list, dict)):
        return json.dumps(value, separators=(',', ':'), ensure_ascii=False)
    return value
