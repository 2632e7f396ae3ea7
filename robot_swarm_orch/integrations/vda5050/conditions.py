# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What is wrong with a vehicle, as diagnostics and `swarm why` show it."""

from typing import Dict, Iterable, Iterator, NamedTuple, Optional, Tuple

from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.pause import Owner
from robot_swarm_orch.integrations.vda5050.state import Fault, State

# Errors of one state beyond this number are not shown.
_ERRORS_MAX = 8
# The cause in the stop record, by the kind of a condition.
_CAUSES = {'broker': 'no_link', 'connection': 'no_link', 'setup': 'vehicle_error',
           'error': 'vehicle_error', 'emergency': 'emergency_stop', 'paused': 'paused',
           'found_paused': 'paused', 'field': 'obstacle',
           **dict.fromkeys(('foreign', 'rejects', 'restarted', 'disobeys'), 'vehicle_error')}


class Condition(NamedTuple):
    """
    One finding; level: 1 is a warning, 2 an error. text follows the vehicle's name.

    kind: why the vehicle does not work, a code of `insight.cause_table.VehicleTrouble`; empty if
    the finding does not stop it.
    """

    level: int
    text: str
    kind: str = ''


def blockers_of(state: State, pause: Owner) -> Iterator[Condition]:
    """Yield what a state reports that keeps orders from the vehicle."""
    if state.emergency_stop != 'NONE':
        yield Condition(2, f'has its emergency stop pressed ({state.emergency_stop[:40]})',
                        'emergency')
    for fault in [fault for fault in state.errors if fault.level == 'FATAL'][:_ERRORS_MAX]:
        yield Condition(2, f'reports the FATAL error {_described(fault)}', 'error')
    if pause == Owner.OTHER:
        yield Condition(1, 'is paused, but not by this fleet', 'paused')
    elif pause == Owner.UNKNOWN:
        yield Condition(1, 'was already paused when this process started', 'found_paused')


def warnings_of(state: State) -> Iterator[Condition]:
    """Yield what else a state reports; the vehicle is still sent orders."""
    if state.field_violation:
        yield Condition(1, 'is stopped by an obstacle in its safety field', 'field')
    shown = [one for one in state.errors if one.level != 'FATAL' and not one.is_late_cancel]
    for fault in shown[:_ERRORS_MAX]:
        stops = fault.level == 'CRITICAL' and bool(state.ahead) and not state.driving
        is_minor = fault.level in ('WARNING', 'URGENT') or state.is_settled(fault)
        yield Condition(1 if is_minor else 2, f'reports {_described(fault)}',
                        'error' if stops else '')


def stop_cause(conditions: Iterable[Condition]) -> Optional[Tuple[str, str]]:
    """Return the cause and detail for the stop record, if a condition stops the vehicle."""
    return next(((_CAUSES[one.kind], f'the vehicle {one.text}') for one in conditions
                 if one.kind in _CAUSES), None)


def envelope_advice(sheet: Factsheet) -> str:
    """Return what to add to the message that a vehicle is too large."""
    if not sheet.largest_envelope:
        return ''
    return (f'. If its envelope {sheet.largest_envelope[:60]!r} is a safety field, list all such '
            'fields under safety_fields in the vehicles file')


def by_key(conditions: Iterable[Condition]) -> Dict[str, str]:
    """Return the texts for a robot's diagnostics: the first of a kind by it, others numbered."""
    found: Dict[str, str] = {}
    for number, condition in enumerate(conditions, 1):
        key = f'vda5050 {condition.kind or number}'
        found[f'vda5050 {number}' if key in found else key] = condition.text
    return found


def _described(fault: Fault) -> str:
    return fault.kind[:80] + (f': {fault.text[:160]}' if fault.text else '')
