# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shapes the messages of a vehicle with some liberties: what it leaves out, adds and renames."""

from typing import Dict, List, NamedTuple

from robot_swarm_orch.domain.load_reports import Finding
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.liberties.datasheet import LOAD_HANDLER, LOAD_TYPE
from robot_swarm_orch.util.documents import Document


class OwnWords(NamedTuple):
    """What the vehicle's manual calls a failure: as the result of an action, and as an error."""

    result: str
    error_type: str


OWN_WORDS: Dict[Finding, OwnWords] = {
    Finding.NO_LOAD: OwnWords('E41 station empty', 'stationEmpty'),
    Finding.PLACE_OCCUPIED: OwnWords('E42 station occupied', 'stationOccupied'),
    Finding.WRONG_LOAD: OwnWords('E43 unexpected label', 'unexpectedLabel')}
OTHER_FAILURE = OwnWords('E49 handling aborted', 'handlingAborted')

_WARNING = {'errorType': 'maintenanceDue', 'errorLevel': 'WARNING'}
_GOOD_PERCENT, _BAD_PERCENT, _GOOD_FROM_PERCENT = 80.0, 20.0, 40.0


def shape_state(state: Document, liberties: Liberties) -> Document:
    """Return a state as this vehicle sends it; the one that is given stays as it is."""
    words, omitted = Dialect(liberties.version), liberties.omits
    state = shape_position(state, liberties)
    errors = [*state['errors'], *[_WARNING] * liberties.warns]
    state['errors'] = errors[:liberties.errors or None]
    for name in {'actionStates', words['instant_states'], 'errors', 'loads'} & state.keys():
        state[name] = _without(state[name], *omitted)
    for load in state.get('loads', ()):
        if 0 < liberties.load_id_length < len(load.get('loadId', '')):
            del load['loadId']
    if 'omits_references' in liberties.quirks:
        state['errors'] = _without(state['errors'], 'errorReferences')
    if liberties.coarse_battery:
        power = state[words['power']]
        is_good = power[words['charge']] >= _GOOD_FROM_PERCENT
        state[words['power']] = {**power,
                                 words['charge']: _GOOD_PERCENT if is_good else _BAD_PERCENT}
    if liberties.is_verbose:
        _add_details(state, words)
    return state


def shape_position(message: Document, liberties: Liberties) -> Document:
    """Return a state or visualization with this vehicle's position, and without omitted fields."""
    name = Dialect(liberties.version)['position']
    shaped, = _without([message], *liberties.omits)
    position, = _without([shaped.pop(name)], 'deviationRange')
    if liberties.deviation_range_m:
        position['deviationRange'] = liberties.deviation_range_m
    if liberties.is_verbose:
        position['localizationScore'] = 0.4
    if 'position' not in liberties.lacks:
        shaped[name] = position
    return shaped


def _without(parts: List[Document], *keys: str) -> List[Document]:
    return [{key: value for key, value in part.items() if key not in keys} for part in parts]


def _add_details(state: Document, words: Dialect) -> None:
    state['information'] = [{'infoType': 'odometer', 'infoLevel': 'DEBUG'}]
    state['distanceSinceLastNode'] = 0.0
    state[words['power']] = {**state[words['power']], 'batteryVoltage': 48.1, 'batteryHealth': 90}
    for load in state.get('loads', ()):
        load.update(loadType=LOAD_TYPE, loadPosition=LOAD_HANDLER,
                    loadDimensions={'length': 1.2, 'width': 0.8})
