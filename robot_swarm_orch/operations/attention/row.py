# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A row of the list of what needs a person."""

from dataclasses import dataclass, field
from functools import cached_property
import hashlib
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import counted

CRITICAL, WARNING = SEVERITIES = 'critical', 'warning'
KINDS = (STOP, ALARM, NO_QUORUM, ROBOT_OFFLINE, QUEUE_FULL, ROBOT_FAULT, STALL,
         COORDINATOR_OFFLINE, INTERNAL_ERROR, ORDER_BLOCKED, ORDER_FAILED, CONFIRMATION, RECOVERY,
         STOCK_DIFFERENCE, DEVICE) = (
    'stop', 'alarm', 'no_quorum', 'robot_offline', 'queue_full', 'robot_fault', 'stall',
    'coordinator_offline', 'internal_error', 'order_blocked', 'order_failed', 'confirmation',
    'recovery', 'stock_difference', 'device')
"""The kinds of rows, besides those of `upkeep.finding.KINDS`."""

DELAY_S = 3.0
"""What passes within this time, such as an election or one late scan, is not listed [s]."""


class Subject(NamedTuple):
    """What a row is about: an order, robot, place, device or machine, or the fleet."""

    type: str  # noqa: A003
    name: str = ''


FLEET = Subject('fleet')


class Input(NamedTuple):
    """A field of a remedy's body that the operator fills in; it takes a `place` or a `text`."""

    field: str
    label: str
    type: str = 'place'  # noqa: A003


@dataclass(frozen=True)
class Remedy:
    """
    A request to the gateway that deals with a row.

    confirm: what to check before sending it. dialog: it takes several requests, for which the web
    UI has this dialog, about `subject_id`.
    """

    name: str
    label: str
    path: str
    body: Optional[Document] = None
    inputs: Tuple[Input, ...] = ()
    confirm: str = ''
    dialog: str = ''
    subject_id: str = ''
    role: str = 'operator'
    method: str = 'POST'


@dataclass(frozen=True)
class Row:
    """
    One thing that needs a person. Its texts are an operator's, and name places rather than nodes.

    identity: tells it from others of its kind. robots: those that it is about. orders: the first
    of the `order_count` orders that it holds up. for_s: for how long, 0 if unknown; since_s: or
    since when, by its sender's clock. delay_s: it counts only once it has lasted this long.
    source, stop_id: of a stop or alarm. for_engineers: text and action, if these differ.
    """

    kind: str
    identity: str
    title: str
    text: str
    action: str
    subject: Subject = FLEET
    code: str = ''
    severity: str = WARNING
    place: str = ''
    robots: Tuple[str, ...] = ()
    orders: Tuple[str, ...] = ()
    order_count: int = 0
    remedies: Tuple[Remedy, ...] = ()
    for_s: float = field(default=0.0, compare=False)
    since_s: float = 0.0
    delay_s: float = 0.0
    source: str = ''
    stop_id: str = ''
    for_engineers: Optional[Tuple[str, str]] = None

    @cached_property
    def row_id(self) -> str:
        """Return an id that is the same wherever and whenever the row is made."""
        return row_id(self.kind, self.identity)

    def to_plain(self) -> Document:
        """Return the row as values for JSON."""
        return {'id': self.row_id, 'kind': self.kind, 'code': self.code, 'severity': self.severity,
                'subject': self.subject._asdict(), 'title': self.title, 'text': self.text,
                'action': self.action, 'place': self.place or None, 'robots': list(self.robots),
                'orders': list(self.orders), 'order_count': self.order_count, 'remedies': [
                    {**vars(one), 'inputs': [given._asdict() for given in one.inputs],
                     'confirm': one.confirm or None, 'dialog': one.dialog or None}
                    for one in self.remedies]}

    def __str__(self) -> str:
        """Return the row as one line."""
        is_of_orders = self.subject.type == 'order' or not self.order_count
        waiting = '' if is_of_orders else f' (holds up {counted(self.order_count, "order")})'
        text = self.text and f': {self.text.rstrip(".")}'
        return f'{self.title}{waiting}{text}. {self.action}'


def row_id(kind: str, identity: str) -> str:
    """Return the id of a row, which is also the first part of the id of its alert."""
    return hashlib.sha256(f'{kind} {identity}'.encode('utf-8', 'replace')).hexdigest()[:12]


def sentence(clause: str) -> str:
    """Return advice as a sentence. It must not begin with a name, whose case would change."""
    return clause and f'{clause[0].upper()}{clause[1:]}.'
