# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the parameters of a load action, so that they agree with the vehicle's factsheet.

An order's own values come first, then those of the vehicles file, then the defaults here.
What a person gave is always sent. What the fleet adds is left out if the vehicle does not take it.
"""

from contextlib import suppress
import json
from typing import Dict, List, Mapping

from robot_swarm_orch.domain.load_reports import EXPECTED_LOAD
from robot_swarm_orch.integrations.vda5050.factsheet import ActionSpec, Factsheet
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import LoadAction, LoadRequest

LOAD_TYPE = 'loadType'
_STATION_NAME, _STATION_TYPE = 'stationName', 'stationType'
_NUMERIC = ('NUMBER', 'INTEGER', 'FLOAT')  # as a `valueDataType`
_SHELF = ('height', 'side')
_EURO_PALLET = 'EPAL'  # the standard's example
_HANDLING = (LoadAction.PICK, LoadAction.DROP)

Values = Dict[str, object]


class LoadParameters:
    """The parameters for one vehicle."""

    def __init__(self, options: VehicleOptions, version: str):
        """Take the values of the vehicles file; version: of the standard."""
        self._options = options
        self._given: Dict[str, str] = dict(pair.split('=', 1) for pair in options.parameters)
        self._standard = () if version == '3.0' else (_STATION_TYPE, LOAD_TYPE)

    def kind_of(self, request: LoadRequest) -> str:
        """Return what the vehicle calls a requested action."""
        return request.action_name or self._options.action(request.action)

    def is_given(self, key: str) -> bool:
        """Return whether the vehicles file sets a parameter of picks."""
        return key in self._from_file(LoadRequest('', LoadAction.PICK))

    def values(self, request: LoadRequest, sheet: Factsheet, load_id: str = '',
               is_bare: bool = False) -> Values:
        """
        Return the parameters to send.

        load_id: of the load on board. is_bare: take a factsheet that lists none at its word.
        """
        spec = sheet.spec_of(self.kind_of(request))
        listed = {one.key: one for one in spec.parameters or ()}
        needed = [key for key, one in listed.items() if not one.is_optional]
        values = {**self._from_file(request), **self._from_request(request, sheet)}
        is_standard = request.action in _HANDLING and not is_bare
        defaults = _defaults(values, sheet, load_id)
        for key in (*(self._standard if is_standard else ()), *needed):
            if key in defaults:
                values.setdefault(key, defaults[key])
        shelf = values.keys() & _SHELF
        for key in self._dispensable(request, values, spec):
            if key == _STATION_NAME and not shelf <= values.keys():
                continue  # only the name is left to tell the rack place
            is_unlisted = key not in listed and (is_bare or bool(listed))
            is_surplus = len(values) > sheet.action_parameters and key not in needed
            if is_unlisted or is_surplus and key not in _SHELF:
                del values[key]
        return {key: typed(value, listed[key].data_type) if key in listed else value
                for key, value in values.items()}

    def why_unfit(self, request: LoadRequest, sheet: Factsheet) -> str:
        """Return why the factsheet rules out an action with these parameters, '' if not."""
        kind, values = self.kind_of(request), self.values(request, sheet)
        missing = [one.key for one in sheet.spec_of(kind).parameters or ()
                   if one.is_optional is False and one.key not in values]
        if missing:
            return f'{kind} needs {", ".join(missing)}: set `parameters` in the vehicles file'
        types = {'height': 'NUMBER'} if request.action in _HANDLING else {}  # by the standard
        types.update((one.key, one.data_type) for one in sheet.spec_of(kind).parameters or ())
        for key, value in values.items():
            if types.get(key) in _NUMERIC and type(typed(value, 'NUMBER')) not in (int, float):
                return f'{key} of {kind} must be a number, not {value!r}'
        if len(values) > sheet.action_parameters:
            return (f'{kind} has {len(values)} parameters, and the vehicle takes '
                    f'{sheet.action_parameters:g}: remove some')
        return ''

    def _from_file(self, request: LoadRequest) -> Values:
        common = {key: value for key, value in self._given.items() if '.' not in key}
        prefix = f'{self.kind_of(request)}.'
        own = {key.removeprefix(prefix): value for key, value in self._given.items()
               if key.startswith(prefix)}
        return {**(common if request.action in _HANDLING else {}), **own}

    def _from_request(self, request: LoadRequest, sheet: Factsheet) -> Values:
        values: Values = dict(request.parameters)
        if request.action == LoadAction.DOCK:
            return {_STATION_NAME: values.get('dock_id', request.place)}
        if request.action not in _HANDLING:
            return values
        if request.place and _STATION_NAME not in self._from_file(request):
            values.setdefault(_STATION_NAME, request.place)
        if EXPECTED_LOAD in values and not _is_load_id(str(values[EXPECTED_LOAD]), sheet):
            del values[EXPECTED_LOAD]
        return values

    def _dispensable(self, request: LoadRequest, values: Values, spec: ActionSpec) -> List[str]:
        """Return the keys that the fleet has added and can do without, the least useful first."""
        if request.action not in (*_HANDLING, LoadAction.DOCK):
            return []
        keys = [EXPECTED_LOAD, _STATION_NAME, *self._standard]
        # A vehicle must learn the rack level somehow, or it would take another load.
        knows_places = any(one.key == _STATION_NAME for one in spec.parameters or ())
        if knows_places and _STATION_NAME in values and any(key in values for key in _SHELF):
            keys = [EXPECTED_LOAD, *_SHELF, *self._standard, _STATION_NAME]
        ordered = dict(request.parameters).keys() - {EXPECTED_LOAD, *_SHELF}
        given = ordered | self._from_file(request).keys()
        return [key for key in keys if key in values and key not in given]


def _defaults(values: Mapping[str, object], sheet: Factsheet, load_id: str) -> Values:
    """Return the values of parameters that a vehicle needs and nobody has given."""
    found: Values = {
        _STATION_TYPE: 'rack' if values.get('height') else 'floor',
        LOAD_TYPE: next(iter(sheet.load_types), _EURO_PALLET),
        EXPECTED_LOAD: load_id if _is_load_id(load_id, sheet) else '',
        'height': 0.0}
    if sheet.load_positions:
        found['lhd'] = sheet.load_positions[0]
    return found


def _is_load_id(text: str, sheet: Factsheet) -> bool:
    return len(text) <= sheet.load_id_length and (text.isdigit() or not sheet.has_numerical_ids)


def typed(value: object, data_type: str) -> object:
    """Return a value in a `valueDataType` of the factsheet, if it can be converted."""
    if data_type == 'STRING':
        return value if isinstance(value, str) else json.dumps(value)
    return from_text(value) if data_type and isinstance(value, str) else value


def from_text(text: str) -> object:
    """Return the JSON value that a text spells, else the text."""
    with suppress(ValueError):
        value = json.loads(text)
        json.dumps(value, allow_nan=False, ensure_ascii=False).encode()  # as it will be sent
        return value
    return text
