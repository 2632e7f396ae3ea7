# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps an exception in policy code from ending the coordinator.

Replication does not help against a bug that every leader meets. So only the kernel (Raft, applying
the log, leases, stops) may end the process. Policy only reads the state and proposes events, so
its work can be dropped. The part that failed is then suspended, the order or robot that it was
working on is set aside, and both are tried again at doubling intervals.
"""

from dataclasses import dataclass, replace
from enum import Enum
from math import inf
from pathlib import Path
from traceback import walk_tb
from typing import (
    Any, Callable, Dict, FrozenSet, Iterable, List, Mapping, Optional, Tuple, TypeVar, Union)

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
            self.mark(error)

    def mark(self, error: BaseException) -> None:
        """Mark an exception, unless it has a subject already."""
        vars(error).setdefault('working_on', self._subject)


@dataclass(frozen=True)
class Failure:
    """A contained exception; cause: its type and source line. Times are of the steady clock."""

    part: str
    cause: str
    subject: Optional[str]
    at_s: float
    pause_s: float
    parts: FrozenSet[str] = frozenset()  # all that have failed on this subject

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
        self._orders: Dict[Tuple[str, bool], Failure] = {}  # a cancellation gets a new try
        self._running: Optional[str] = None  # the part that `run` has called
        self._robots: Dict[str, Failure] = {}
        self.newly_set_aside: List[str] = []  # order ids, until `take_set_aside`

    def contain(self, part: str, error: Exception, sets_aside: bool = True) -> Failure:
        """Record an exception that a part has raised; raise it again if it must not pass."""
        subject = vars(error).get('working_on')
        if self.on_failure is None or isinstance(subject, Kernel):
            raise error
        subject = subject if sets_aside else None
        frame, line = list(walk_tb(error.__traceback__))[-1]
        cause = f'{type(error).__name__} at {Path(frame.f_code.co_filename).name}:{line}'
        name = f'order {subject.order_id}' if isinstance(subject, OrderRecord) else subject

        def record(table: Dict[_T, Failure], key: _T, least_s: float, most_s: float) -> Failure:
            last = self._recent(table.get(key))
            new = Failure(part, cause, name, self.now_s, least_s,
                          frozenset([part]).union(last.parts if last else ()))
            if last and self._is_in_force(last):  # only a new try doubles the pause
                new = replace(new, at_s=last.at_s, pause_s=last.pause_s)
            elif last:
                new = replace(new, pause_s=min(2.0 * last.pause_s, most_s))
            table[key] = new
            return new
        if isinstance(subject, OrderRecord):
            record(self._orders, (subject.order_id, subject.is_cancelled), _SUBJECT_S,
                   _SUBJECT_MAX_S)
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
        if self.suspension(part):
            return None
        outer, self._running = self._running, part
        try:
            return work(*arguments)
        except Exception as error:
            self.contain(part, error)
        finally:
            self._running = outer
        self.call(part, None, rebuild)
        return None

    def each(self, subjects: Iterable[_S], work: Callable[[_S], Iterable[_T]]) -> List[_T]:
        """Return the results of work on each order or robot that this part has not failed on."""
        results: List[_T] = []
        for subject in subjects:
            failure = self.set_aside(subject) if self._orders or self._robots else None
            if not (failure and self._running in failure.parts):
                try:  # a context for each subject would cost as much as most work
                    results += work(subject)
                except Exception as error:
                    WorkingOn(subject).mark(error)
                    raise
        return results

    def suspension(self, part: str) -> Optional[Failure]:
        """Return the failure for which a part is not to be tried again yet."""
        failure = self._parts.get(part)
        return failure if failure and self._is_in_force(failure) else None

    def set_aside(self, subject: Union[OrderRecord, str]) -> Optional[Failure]:
        """Return the failure for which an order or robot is set aside now."""
        if not (self._orders or self._robots):
            return None
        failure = (self._robots.get(subject) if isinstance(subject, str)
                   else self._orders.get((subject.order_id, subject.is_cancelled)))
        return failure if failure and self._is_in_force(failure) else None

    def take_set_aside(self, live: Mapping[str, OrderRecord]) -> List[OrderRecord]:
        """Return the orders that were set aside since the last call; forget those that ended."""
        if not self.newly_set_aside:
            return []
        order_ids, self.newly_set_aside = self.newly_set_aside, []
        self._orders = {key: failure for key, failure in self._orders.items() if key[0] in live}
        return [live[order_id] for order_id in order_ids if order_id in live]

    @property
    def failures(self) -> List[Failure]:
        """Return the last recent failure of each part."""
        return list(filter(self._recent, self._parts.values()))

    def _is_in_force(self, failure: Failure) -> bool:
        return self.now_s < failure.at_s + failure.pause_s

    def _recent(self, failure: Optional[Failure]) -> Optional[Failure]:
        return failure if failure and self.now_s < failure.at_s + REMEMBERED_S else None
