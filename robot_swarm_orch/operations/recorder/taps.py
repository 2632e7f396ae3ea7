# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Observes what reaches an agent without being part of its `Inputs`.

Its host changes parts of it between ticks, and robots in one process share tables. During a tick
it gets answers from its journal and its motion driver plugin.
"""

from typing import Any, Callable, List, Optional, Tuple

from robot_swarm_orch.domain.stops.stop_set import Latch

HOST_CALLS = (
    'peers.update', 'peers.forget', 'company.hear', 'company.hear_view', 'company.know',
    'notes.answer', 'notes.board.hear', 'latch.hear', 'latch.saved', 'latch.failed',
    'reckoner.published')
"""The methods by which others change an agent, as paths from it."""

HOST_SETTINGS = ('charts', 'limiter.config')
"""The attributes of an agent that its host replaces."""

READ, RETURNED, RAISED = 'read', 'returned', 'raised'

Change = Tuple[int, str, tuple, dict]
"""Before which phase of the tick, a path from the two lists above, and the arguments."""

Answer = Tuple[str, str, Any]
"""The attribute of the journal or driver; READ, RETURNED or RAISED; and the value or message."""


def owner_of(agent: Any, path: str) -> Tuple[Any, str]:
    """Return the part of an agent that has the last name of a path, and that name."""
    *parts, name = path.split('.')
    for part in parts:
        agent = getattr(agent, part)
    return agent, name


class Tap(staticmethod):
    """A function that hides one method of one object. Checkpoints leave it out."""


class Taps:
    """Collects the changes and answers of one agent's current tick."""

    def __init__(self, agent: Any, journal: Any):
        """Begin to observe."""
        self.changes: List[Change] = []
        self.answers: List[Answer] = []
        self.phase: Optional[int] = 0  # the next one; None while the agent runs
        self.outside: List[Tuple[str, object]] = [('journal', journal)]
        for path in HOST_CALLS:
            owner, name = owner_of(agent, path)
            setattr(owner, name, Tap(self._changing(path, getattr(owner, name))))
        write, recorded = journal.write, self.answering('journal.write', journal.write)
        # Only the host writes the latch, from threads of its own.
        journal.write = lambda record: (write if isinstance(record, Latch) else recorded)(record)
        journal.load = self.answering('journal.load', journal.load)
        if agent.guide is not None:
            driver = agent.guide.driver
            agent.guide.driver = _ObservedDriver(driver, self)
            self.outside += ('driver', driver), ('driver', agent.guide.driver)

    def _changing(self, path: str, method: Callable[..., Any]) -> Callable[..., Any]:
        def call(*arguments: Any, **keywords: Any) -> Any:
            if self.phase is not None:
                self.changes.append((self.phase, path, arguments, keywords))
            return method(*arguments, **keywords)
        return call

    def answering(self, name: str, method: Callable[..., Any]) -> Callable[..., Any]:
        """Return a function that calls a method and notes its result."""
        def call(*arguments: Any) -> Any:
            try:
                return self.note(name, RETURNED, method(*arguments))
            except Exception as error:
                self.note(name, RAISED, str(error))
                raise
        return call

    def note(self, name: str, kind: str, value: Any) -> Any:
        """Keep an answer if it is to the agent; return its value."""
        if self.phase is None:
            self.answers.append((name, kind, value[:] if type(value) is list else value))
        return value


class _ObservedDriver:
    """Stands between an agent and its motion driver plugin."""

    def __init__(self, driver: object, taps: Taps):
        self._driver, self._taps = driver, taps

    def __getattr__(self, name: str) -> Any:
        value, name = getattr(self._driver, name), f'driver.{name}'
        return (self._taps.answering(name, value) if callable(value)
                else self._taps.note(name, READ, value))
