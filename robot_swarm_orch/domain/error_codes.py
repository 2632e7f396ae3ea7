# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Machine-readable codes for rejected orders and operator commands.

A reason is a sentence for people. Where programs decide by it, it ends with a code in brackets,
and with the member that is wrong if it is one: `unknown place 'dok' [invalid drop]`. So it fits
the `reason` of the messages as they are: neither a TaskStatus, which stands in the answers of
services, nor Operate's answer could get a further field while releases work side by side.
"""

from enum import Enum
import re
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import Reason

__all__ = ['ALSO', 'code_of', 'coded', 'cut', 'Fault', 'faults_of', 'Refusal', 'words_of']


class Refusal(Enum):
    """The error codes of rejected orders and operator commands."""

    MALFORMED = 'malformed'    # the message contains values that its type does not allow
    INVALID = 'invalid'        # the request can never be executed on this site
    ID_REUSED = 'id-reused'    # another order has this id
    TOO_OLD = 'too-old'        # the order may have been executed, and its id has expired
    QUEUE_FULL = 'queue-full'  # too many orders are waiting; retry later
    UNDECIDED = 'undecided'    # the leader changed; the request may or may not have taken effect


class Fault(NamedTuple):
    """One error: its description, and the order field concerned, such as `legs/1/drop`, or ''."""

    words: str
    where: str = ''


ALSO = '; also '
"""What stands between the faults of one refusal."""

_CODES = '|'.join(code.value for code in Refusal)
_MARK = re.compile(rf' \[({_CODES})(?: ([a-z_0-9/]+))?\](?={ALSO}|$)')

_OF_ROW = {getattr(OrderReason, code.name): code for code in Refusal}


def coded(code: Refusal, words: str, where: str = '') -> str:
    """Return a reason with its error code appended; `where` names the invalid field, if any."""
    return Reason(f'{words} [{code.value}{" " if where else ""}{where}]',
                  getattr(OrderReason, code.name), {'why': words, 'field': where})


def code_of(reason: str) -> Optional[Refusal]:
    """Return the error code of a reason; None if programs need not distinguish the reason."""
    marks = _MARK.findall(reason)
    if marks:
        return Refusal(marks[-1][0])
    return _OF_ROW.get(OrderReason.read(reason).code)  # release 0.1 has no marks


def words_of(reason: str) -> str:
    """Return the human-readable text of a reason, without error codes."""
    return _MARK.sub('', reason)


def faults_of(reason: str) -> Tuple[Fault, ...]:
    """Return the individual errors in a reason."""
    found, start = [], 0
    for mark in _MARK.finditer(reason):
        found.append(Fault(reason[start:mark.start()], mark[2] or ''))
        start = mark.end() + len(ALSO)
    return tuple(found) or (Fault(reason),)


def cut(reason: str, most: int) -> str:
    """Shorten a reason to `most` characters: keep the errors that fit, or truncate the first."""
    if len(reason) <= most:
        return reason
    marks = list(_MARK.finditer(reason))
    whole = max((mark.end() for mark in marks if mark.end() <= most), default=0)
    if whole:
        return reason[:whole]
    code = marks[0][0] if marks else ''
    return f'{reason[:most - len(code) - len("...")]}...{code}'
