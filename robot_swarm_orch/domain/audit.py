# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The audit trail: its records, how to ask for them, and the notes that add to it.

Coordinators derive the trail from the log (`coordinator/event_log/audit_store.py`). Log events
never change, so what they lack travels in notes (`AuditNote`), which every release can store: the
reason for a command, and emergency stops, which bypass the log.
"""

from dataclasses import dataclass, field, replace
import json
import re
from typing import Any, Dict, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.domain.command_descriptor import Descriptor
from robot_swarm_orch.domain.operator_commands import Blockage, descriptor_of, Takeover, Together
from robot_swarm_orch.domain.reasons import Code, INFO, ReasonTable, WARNING

COMMANDS = ('stops', 'closures', 'robots', 'orders', 'stock', 'site', 'rejected', 'other')
"""Categories of operator commands."""
ROUTINE = ('submissions', 'faults', 'logins')
"""Categories with many records, which are listed only on request and kept for a shorter time."""
PAGE_MAX = 500
END_OF_TIME_MS = 1 << 62
QUERY_MARK = '~audit '
"""Prefix of a query in `by` of GetReport.srv, for coordinators without GetAudit.srv."""
REASON_FOR = 'reason for '
"""Prefix of `what` in a note whose `result` is a reason; a subject follows."""
FLEET = 'all robots'

_STOP_WHAT = re.compile(r'(release of the )?emergency stop of (all robots|\w+)(?:: (.*))?',
                        re.DOTALL).fullmatch
_STOP_TAG = re.compile(r'(.*) \[at ([0-9]{1,10}\.[0-9]{3})(?: ([a-z]+-[0-9a-f]{12}))?\]',
                       re.DOTALL).fullmatch
_RESULT_MAX = 200

Cursor = Tuple[int, int, int]
"""Where a record is in the trail: (ROS time [ms], log index, position in the entry)."""


class NoteTopic(ReasonTable):
    """The `what` of a note. The log stores the sentence, so never reword one."""

    SIGN_IN = Code(INFO, 'sign in', 'Signed in {result}')
    SIGN_OUT = Code(INFO, 'sign out', 'Signed out')
    ACKNOWLEDGE = Code(INFO, 'acknowledged: {titles}', 'Acknowledged: {titles}')
    SAVE_TEMPLATE = Code(INFO, 'saved the order template {name}',
                         'Saved the order template {name}')
    DELETE_TEMPLATE = Code(INFO, 'deleted the order template {name}',
                           'Deleted the order template {name}')
    ADD_USER = Code(INFO, 'added the user {name} as {role}', 'Added the user {name} as {role}')
    SET_ROLE = Code(INFO, 'gave {name} the role {role}', 'Gave {name} the role {role}')
    SET_PASSWORD = Code(INFO, 'set the password of {name}', 'Set the password of {name}')
    REMOVE_USER = Code(INFO, 'removed the user {name}', 'Removed the user {name}')
    EXPORT_INCIDENT = Code(INFO, 'exported the incident {scope}', 'Exported the incident {scope}')
    DISMISS = Code(INFO, 'dismissed the failed order {order:s}',
                   'Dismissed the failed order {order}')
    REASON = Code(INFO, REASON_FOR + '{subject}')


_BECAUSE = Code(INFO, ': {reason}')


class NoteResult(ReasonTable):
    """The `result` of a note, which is stored in the same way."""

    REFUSED = Code(WARNING, 'refused{whom}{because}', because=(ReasonTable.NONE, _BECAUSE))
    UNCONFIRMED = Code(
        WARNING, '{obeyed:d} of {asked:d} robots confirmed{when}; not confirmed: {robots}')
    CONFIRMED = Code(INFO, '{obeyed:d} of {asked:d} robots confirmed{when}')


@dataclass(frozen=True)
class AuditRecord:
    """
    One record of the trail.

    kind: the log event's name, or Stop, Release, Reason or Gap. details: the event's fields.
    reasons: (who gave it, text) of each reason from a note.
    """

    time_ms: int
    index: int
    position: int
    category: str
    kind: str
    who: str = ''
    robot: str = ''
    details: Dict[str, Any] = field(default_factory=dict)
    reasons: Sequence[Sequence[str]] = ()

    @property
    def cursor(self) -> Cursor:
        """Return its place in the trail."""
        return self.time_ms, self.index, self.position

    def to_json(self) -> str:
        """Return it as `from_json` reads it."""
        return json.dumps(vars(self))

    @classmethod
    def from_json(cls, text: str) -> 'AuditRecord':
        """Read a record; fields of later releases are ignored."""
        return cls(**{name: value for name, value in json.loads(text).items()
                      if name in cls.__dataclass_fields__})


@dataclass(frozen=True)
class AuditQuery:
    """A page of records, newest first, from `since_ms` up to but excluding `before`."""

    since_ms: int
    before: Cursor
    categories: Tuple[str, ...] = COMMANDS
    robot: str = ''
    who: str = ''
    limit: int = PAGE_MAX

    def bounded(self) -> 'AuditQuery':
        """Return it with known categories only, and a limit of one page."""
        known = tuple(one for one in (*COMMANDS, *ROUTINE) if one in self.categories)
        return replace(self, categories=known, limit=max(1, min(self.limit, PAGE_MAX)))

    def to_text(self) -> str:
        """Return it as `by` of a GetReport."""
        return QUERY_MARK + json.dumps([self.since_ms, self.before, self.categories, self.robot,
                                        self.who, self.limit])

    @classmethod
    def from_text(cls, text: str) -> 'AuditQuery':
        """Read what `to_text` returns; raises ValueError."""
        try:
            since_ms, (time_ms, index, position), categories, robot, who, limit = json.loads(
                text.removeprefix(QUERY_MARK))[:6]
            return cls(int(since_ms), (int(time_ms), int(index), int(position)), categories,
                       str(robot), str(who), int(limit)).bounded()
        except (TypeError, KeyError, OverflowError, RecursionError) as error:
            raise ValueError(str(error)) from error


@dataclass(frozen=True)
class AuditPage:
    """The answer to an AuditQuery. reason: why it failed, '' if it did not."""

    records: Tuple[AuditRecord, ...] = ()
    reason: str = ''


@dataclass(frozen=True)
class StopNote:
    """
    What a note says of an emergency stop or its release.

    robot: '' for the fleet. time_ms: when it happened, which may be long before it was logged; 0:
    not known.
    """

    is_release: bool
    robot: str
    reason: str = ''
    result: str = ''
    time_ms: int = 0
    stop_id: str = ''

    def texts(self) -> Tuple[str, str]:
        """Return `what` and `result` of its note."""
        what = f'{"release of the " * self.is_release}emergency stop of {self.robot or FLEET}'
        tag = f'{0.001 * self.time_ms:.3f} {self.stop_id}'.strip()
        return (f'{what}: {self.reason}' if self.reason else what,
                f'{self.result[:_RESULT_MAX]} [at {tag}]')

    @classmethod
    def of(cls, what: str, result: str) -> Optional['StopNote']:
        """Read a note, also of earlier releases; None if it is about something else."""
        found = _STOP_WHAT(what)
        if found is None:
            return None
        note = cls(bool(found[1]), '' if found[2] == FLEET else found[2], found[3] or '', result)
        tag = _STOP_TAG(result)
        return note if tag is None else replace(
            note, result=tag[1], time_ms=round(1000 * float(tag[2])), stop_id=tag[3] or '')

    def record(self, who: str, time_ms: int, index: int = 0, position: int = 0) -> AuditRecord:
        """Return its record; `time_ms` counts if the note has no time."""
        return AuditRecord(self.time_ms or time_ms, index, position, 'stops',
                           'Release' if self.is_release else 'Stop', who, self.robot,
                           {'why': self.reason, 'result': self.result, 'stop_id': self.stop_id})


def subject_of(act: object) -> str:
    """
    Return how a note names the command that its reason is for; '' if it is no command.

    A command for several robots is named by the first, with `+N` for the others.
    """
    if isinstance(act, Together):
        return f'{subject_of(act.acts[0])} +{len(act.acts) - 1}'
    descriptor = descriptor_of(act)
    return '' if descriptor is None else subject_in(descriptor, vars(act))


def subject_in(descriptor: Descriptor, values: Mapping[str, Any]) -> str:
    """Return `subject_of` a command, from its fields or from those of its event."""
    if descriptor.type is Blockage:
        nodes, edges = set(values['nodes']), set(values['edges'])
        first = min(nodes) if nodes else min(edges, default=(0, 0))[0]
        return f'{descriptor.name} of {len(nodes)} nodes and {len(edges)} lanes at node {first}'
    mode = ' mode' if descriptor.type is Takeover else ''
    return f'{descriptor.name}{mode} of {descriptor.target_in(values) or FLEET}'


def stop_subject(stop_id: str) -> str:
    """Return how a note names an emergency stop."""
    return f'stop {stop_id}'


def record_subject(record_id: str) -> str:
    """Return how a note names a record, by its `INDEX.POSITION`."""
    return f'record {record_id}'
