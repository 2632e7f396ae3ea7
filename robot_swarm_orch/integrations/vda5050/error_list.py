# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The errors of a vehicle, with the types, levels and durations of `reporting_rules.py`."""

from typing import List, Optional

from robot_swarm_orch.integrations.vda5050.reporting_rules import (
    ActionRule, CLEARED_BY_SUCCESS, ErrorRule, ERRORS, Progress, Until)
from robot_swarm_orch.util.documents import Document

_TEXT_MAX, _REFERENCE_MAX = 500, 256


def error_entry(version: str, kind: str, text: str, about: Optional[Document] = None,
                own_type: str = '') -> Document:
    """
    Return an entry of `errors`.

    kind: a key of `ERRORS`, or any other type. about: the references that are known. own_type:
    replaces the type of the table.
    """
    rule = ERRORS.get(kind, ErrorRule(kind))
    references = [{'referenceKey': key, 'referenceValue': str(value)[:_REFERENCE_MAX]}
                  for key, value in (about or {}).items() if key in rule.references]
    if rule.until is Until.CAUSE_ENDS:  # without one, masters take it for their order's rejection
        references.append({'referenceKey': 'topic', 'referenceValue': 'state'})
    return {'errorType': own_type or (kind if version == '3.0' else rule.type_2),
            'errorLevel': rule.level_3 if version == '3.0' else 'WARNING',
            'errorDescription': text[:_TEXT_MAX], 'errorReferences': references}


class ErrorList:
    """The errors that last until an event. `entries` has one of each type, the newest first."""

    def __init__(self, version: str):
        """Start without any."""
        self.entries: List[Document] = []
        self._version = version
        self._until = {kind: rule.until for kind, rule in ERRORS.items()}  # by reported type

    def report(self, kind: str, text: str, about: Document, own_type: str = '') -> None:
        """List an error; the arguments are those of `error_entry`."""
        entry = error_entry(self._version, kind, text, about, own_type)
        error_type = entry['errorType']
        if kind in ERRORS:
            self._until[error_type] = ERRORS[kind].until
        self.entries = [entry, *(one for one in self.entries if one['errorType'] != error_type)]

    def clear(self, event: Until) -> None:
        """Remove the errors that an event ends."""
        self.entries = [one for one in self.entries
                        if event not in self._until.get(one['errorType'], ErrorRule('').until)]

    def follow_action(self, state: Document, rule: ActionRule, progress: Progress,
                      topic: str) -> None:
        """Report or clear the error of an action; state: its entry. topic: on which it came."""
        if progress.is_fault and rule.error:
            reason = progress.result or 'no reason is known'
            self.report(rule.error, f'{state["actionType"]} failed: {reason}',
                        {'actionId': state['actionId'], 'topic': topic})
        elif progress.status == 'FINISHED' and rule.error in CLEARED_BY_SUCCESS:
            self.clear(CLEARED_BY_SUCCESS[rule.error])
