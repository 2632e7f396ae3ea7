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

__all__ = ['ALSO', 'code_of', 'coded', 'cut', 'Fault', 'faults_of', 'Refusal', 'words_of']


class Refusal(Enum):
    """All codes there are."""

    MALFORMED = 'malformed'    # the message holds what no such message can
    INVALID = 'invalid'        # it can't be done on this site, whenever
    ID_REUSED = 'id-reused'    # another order has this id
    TOO_OLD = 'too-old'        # it may have been carried out, and forgotten
    QUEUE_FULL = 'queue-full'  # too many wait; later it may be taken
    UNDECIDED = 'undecided'    # the leader changed meanwhile: it may be done or not


class Fault(NamedTuple):
    """One thing that is wrong: in words, and the member of the order, as `legs/1/drop`, or ''."""

    words: str
    where: str = ''


ALSO = '; also '
"""What stands between the faults of one refusal."""

_CODES = '|'.join(code.value for code in Refusal)
_MARK = re.compile(rf' \[({_CODES})(?: ([a-z_0-9/]+))?\](?={ALSO}|$)')

# How reasons of release 0.1 begin, which has no codes. To be removed with its support.
_EARLIER = {'malformed: ': Refusal.MALFORMED, 'id reused: ': Refusal.ID_REUSED,
            'queue full: ': Refusal.QUEUE_FULL, 'not decided here: ': Refusal.UNDECIDED,
            'the leader changed meanwhile: ': Refusal.UNDECIDED}


def coded(code: Refusal, words: str, where: str = '') -> str:
    """Return a reason with its code; where: the member that is wrong, if it is one."""
    return f'{words} [{code.value}{" " if where else ""}{where}]'


def code_of(reason: str) -> Optional[Refusal]:
    """Return the code of a reason, None for one that programs need not tell from others."""
    marks = _MARK.findall(reason)
    if marks:
        return Refusal(marks[-1][0])
    return next((code for start, code in _EARLIER.items() if reason.startswith(start)), None)


def words_of(reason: str) -> str:
    """Return a reason for people, without codes."""
    return _MARK.sub('', reason)


def faults_of(reason: str) -> Tuple[Fault, ...]:
    """Return what is wrong, one by one."""
    found, start = [], 0
    for mark in _MARK.finditer(reason):
        found.append(Fault(reason[start:mark.start()], mark[2] or ''))
        start = mark.end() + len(ALSO)
    return tuple(found) or (Fault(reason),)


def cut(reason: str, most: int) -> str:
    """Return a reason of no more than so many characters: the faults that fit, or one cut."""
    if len(reason) <= most:
        return reason
    marks = list(_MARK.finditer(reason))
    whole = max((mark.end() for mark in marks if mark.end() <= most), default=0)
    if whole:
        return reason[:whole]
    code = marks[0][0] if marks else ''
    return f'{reason[:most - len(code) - len("...")]}...{code}'
