# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps an exception in policy code from ending the coordinator.

Replication does not help against a bug that every leader meets. So only the kernel (Raft, applying
the log, leases, stops) may end the process. Policy only reads the state and proposes events, so
its work can be dropped. The part that failed is then suspended, the order or robot that it was
working on is set aside, and both are tried again at doubling intervals.
"""

from dataclasses import dataclass
from enum import Enum
from math import inf
from pathlib import Path
from traceback import walk_tb
from typing import Any, Callable, Dict, Iterable, List, Mapping, Optional, TypeVar, Union

from robot_swarm_orch.coordinator.state.records import OrderRecord

_PART_S, _PART_MAX_S = 2.0, 300.0
"""A part is suspended for the first time at first, and for the second at most [s]."""

_SUBJECT_S, _SUBJECT_MAX_S = 30.0, 300.0
"""The same for an order or a robot that is set aside [s]."""

REMEMBERED_S = 600.0
"""A failure that has not recurred for this long is forgotten, and its alert ends [s]."""


class Kernel(Enum):
    """Kernel code that runs during the work of a policy part; its exceptions are not contained."""

    RAFT = 'raft'


Subject = Union[OrderRecord, str, Kernel]
"""What code is working on: an order, a robot by its name, or the kernel."""

_S = TypeVar('_S', OrderRecord, str)
_T = TypeVar('_T')


class WorkingOn:
    """A context that marks an exception with its subject; the innermost one counts."""

    __slots__ = ('_subject',)

    def __init__(self, subject: Subject):
        """Name the subject."""
        self._subject = subject

    def __enter__(self) -> None:
        """Do nothing."""

    def __exit__(self, kind: object, error: Optional[BaseException], trace: object) -> None:
        """Mark an exception, and let it pass."""
        if error is not None:
            vars(error).setdefault('working_on', self._subject)


@dataclass(frozen=True)
class Failure:
    """A contained exception; cause: its type and source line. Times are of the steady clock."""

    part: str
    cause: str
    subject: Optional[str]
    at_s: float
    pause_s: float

    @property
    def text(self) -> str:
        """Return the failure in a sentence."""
        about = f', while working on {self.subject}' if self.subject else ''
        return f'internal error in {self.part}: {self.cause}{about}'

    @property
    def rejection(self) -> str:
        """Return the answer to the order, command or query that has met the failure."""
        return f'{self.text}. Nothing was changed; please report it, with the crash report'


FailureHandler = Callable[[Failure, Exception], None]


class Containment:
    """
    The recent failures of one coordinator; its owner keeps `now_s` up to date.

    on_failure: is called unless a part repeats its last failure. Without it nothing is contained,
    so that tests and simulations fail on any exception.
    """

    def __init__(self, on_failure: Optional[FailureHandler] = None):
        """Start without failures."""
        self.on_failure, self.now_s = on_failure, -inf
        self._parts: Dict[str, Failure] = {}
        self._orders: Dict[str, Failure] = {}
        self._robots: Dict[str, Failure] = {}
        self.newly_set_aside: List[str] = []  # order ids, until `take_set_aside`

    def contain(self, part: str, error: Exception) -> Failure:
        """Record an exception that a part has raised; raise it again if it must not pass."""
        subject = vars(error).get('working_on')
        if self.on_failure is None or isinstance(subject, Kernel):
            raise error
        frame, line = list(walk_tb(error.__traceback__))[-1]
        cause = f'{type(error).__name__} at {Path(frame.f_code.co_filename).name}:{line}'
        name = f'order {subject.order_id}' if isinstance(subject, OrderRecord) else subject

        def record(table: Dict[str, Failure], key: str, least_s: float, most_s: float) -> Failure:
            last = self._recent(table.get(key))
            pause_s = min(2.0 * last.pause_s, most_s) if last else least_s
            table[key] = Failure(part, cause, name, self.now_s, pause_s)
            return table[key]
        if isinstance(subject, OrderRecord):
            record(self._orders, subject.order_id, _SUBJECT_S, _SUBJECT_MAX_S)
            self.newly_set_aside.append(subject.order_id)
        elif subject is not None:
            record(self._robots, subject, _SUBJECT_S, _SUBJECT_MAX_S)
        before = self._recent(self._parts.get(part))
        failure = record(self._parts, part, _PART_S, _PART_S if name else _PART_MAX_S)
        if before is None or before.cause != cause:
            self.on_failure(failure, error)
        return failure

    def call(self, part: str, fallback: _T, work: Callable[..., _T], *arguments: Any) -> _T:
        """Return the result of some work, or `fallback` if it fails."""
        try:
            return work(*arguments)
        except Exception as error:
            self.contain(part, error)
            return fallback

    def run(self, part: str, rebuild: Callable[[], object], work: Callable[..., _T],
            *arguments: Any) -> Optional[_T]:
        """Do the periodic work of a part unless that is suspended; rebuild it if it fails."""
        if self.is_suspended(part):
            return None
        try:
            return work(*arguments)
        except Exception as error:
            self.contain(part, error)
        self.call(part, None, rebuild)
        return None

    def each(self, subjects: Iterable[_S], work: Callable[[_S], Iterable[_T]]) -> List[_T]:
        """Return all results of some work on each order or robot that is not set aside."""
        results: List[_T] = []
        for subject in subjects:
            if not self.set_aside(subject):
                with WorkingOn(subject):
                    results += work(subject)
        return results

    def is_suspended(self, part: str) -> bool:
        """Return whether a part has failed, and is not to be tried again yet."""
        return part in self._parts and self._is_in_force(self._parts[part])

    def set_aside(self, subject: Union[OrderRecord, str]) -> Optional[Failure]:
        """Return the failure for which an order or robot is set aside now."""
        if not (self._orders or self._robots):
            return None
        failure = (self._robots.get(subject) if isinstance(subject, str)
                   else self._orders.get(subject.order_id))
        return failure if failure and self._is_in_force(failure) else None

    def take_set_aside(self, live: Mapping[str, OrderRecord]) -> List[OrderRecord]:
        """Return the orders that were set aside since the last call; forget those that ended."""
        if not self.newly_set_aside:
            return []
        order_ids, self.newly_set_aside = self.newly_set_aside, []
        self._orders = {key: failure for key, failure in self._orders.items() if key in live}
        return [live[order_id] for order_id in order_ids if order_id in live]

    @property
    def failures(self) -> List[Failure]:
        """Return the last recent failure of each part."""
        return list(filter(self._recent, self._parts.values()))

    def _is_in_force(self, failure: Failure) -> bool:
        return self.now_s < failure.at_s + failure.pause_s

    def _recent(self, failure: Optional[Failure]) -> Optional[Failure]:
        return failure if failure and self.now_s < failure.at_s + REMEMBERED_S else None
