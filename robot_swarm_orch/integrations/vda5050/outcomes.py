# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads why a vehicle's pick or drop has failed.

The standard has no code for an empty or occupied place. Vehicles report it in their own words, in
the action's result or in an error, and the vehicles file says what those words mean.
"""

from fnmatch import fnmatchcase
from typing import Container, Iterable, List, Tuple

from robot_swarm_orch.domain.load_reports import Finding, LoadReport
from robot_swarm_orch.integrations.vda5050.state import Fault, State
from robot_swarm_orch.types import LoadAction

_POSSIBLE = {LoadAction.PICK: (Finding.NO_LOAD.value, Finding.WRONG_LOAD.value),
             LoadAction.DROP: (Finding.NO_LOAD.value, Finding.PLACE_OCCUPIED.value)}


def errors_about(action_id: str, state: State, earlier: Container[Tuple[str, str]]) -> List[Fault]:
    """Return the errors that concern an action; earlier: (type, text) of those before it began."""
    def concerns(fault: Fault) -> bool:
        if named := fault.reference('actionId'):
            return named == action_id
        if named := fault.reference('orderId'):
            return named == state.order_id
        return (fault.kind, fault.text) not in earlier
    return list(filter(concerns, state.errors))


def finding_of(action: LoadAction, result: str, errors: Iterable[Fault],
               outcomes: Iterable[str]) -> str:
    """Return the load report that a result or an error amounts to, '' if none does."""
    if LoadReport.from_reason(result) is not None:  # as robots with this software report it
        return result
    texts = [result, *(text for fault in errors for text in (fault.kind, fault.text))]
    for outcome, pattern in (pair.split('=', 1) for pair in outcomes):
        literal = pattern.strip().lower().replace('[', '[[]').replace('?', '[?]')
        if outcome in _POSSIBLE.get(action, ()) and any(
                text and fnmatchcase(text.strip().lower(), literal) for text in texts):
            return outcome
    return ''
