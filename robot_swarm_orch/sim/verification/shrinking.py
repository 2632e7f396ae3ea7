# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shrinks a failing scenario by delta debugging (Zeller and Hildebrandt, 2002)."""

from copy import deepcopy
from math import ceil
from typing import Callable, Iterator, List, Optional, Tuple, Union

from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.sim.scenarios import load_scenario, Scenario
from robot_swarm_orch.util.documents import Document, Json

FailsAt = Callable[[Scenario], Optional[float]]
"""Runs a scenario; returns when it showed the failure in question [s], None if it did not."""

Progress = Callable[[int, int], None]
"""Takes the number of runs so far, and of events left."""

_Path = Tuple[Union[str, int], ...]
_SLACK_S = 10.0  # a smaller scenario may fail this much later
_KEPT = ('name', 'seed', 'duration_s', 'step_s', 'expect', 'site', 'events', 'at_s')


def shrink(scenario: Document, failed_s: float, fails_at: FailsAt, runs_max: int,
           progress: Progress = lambda runs, events: None) -> Document:
    """Return the smallest scenario with the same failure that `runs_max` runs can find."""
    search = _Search(_cut_off(scenario, failed_s), fails_at, runs_max, progress)
    before = None
    while search.has_runs_left and search.best != before:
        before = search.best
        search.remove_events()
        search.remove_keys()
    return search.best


class _Search:
    """`best` is the smallest scenario that is known to fail."""

    def __init__(self, scenario: Document, fails_at: FailsAt, runs_max: int, progress: Progress):
        self.best, self._fails_at, self._progress = scenario, fails_at, progress
        self._runs, self._runs_max = 0, runs_max

    @property
    def has_runs_left(self) -> bool:
        return self._runs < self._runs_max

    def remove_events(self) -> None:
        """Remove all events of one kind, then ever shorter stretches of events."""
        kinds = [_kind_of(event) for event in self.best['events']]
        for kind in sorted(set(kinds), key=lambda kind: (-kinds.count(kind), kind)):
            self._try_events([one for one in self.best['events'] if _kind_of(one) != kind])
        size = len(self.best['events'])
        while size > 1:
            size = ceil(min(size, len(self.best['events'])) / 2) or 1
            for start in reversed(range(0, len(self.best['events']), size)):
                events = self.best['events']
                self._try_events(events[:start] + events[start + size:])

    def remove_keys(self) -> None:
        """Remove fields of events, then settings and robots, then sections of the site."""
        for path in (*_paths(self.best['events'], ('events',)), *_paths(self.best, ()),
                     *(('site', key) for key in self.best['site'] if key not in _KEPT)):
            self._try(_without(self.best, path))

    def _try_events(self, events: List[Document]) -> None:
        self._try({**self.best, 'events': events})

    def _try(self, candidate: Document) -> None:
        if not self.has_runs_left or candidate == self.best:
            return
        try:
            scenario = load_scenario(candidate)
        except (ConfigError, SiteError):  # something that it needs was removed
            return
        self._runs += 1
        failed_s = self._fails_at(scenario)
        if failed_s is not None:
            self.best = _cut_off(candidate, failed_s)
        self._progress(self._runs, len(self.best['events']))


def _cut_off(scenario: Document, failed_s: float) -> Document:
    return {**scenario, 'duration_s': min(scenario['duration_s'], ceil(failed_s + _SLACK_S)),
            'events': [event for event in scenario['events'] if event['at_s'] <= failed_s]}


def _kind_of(event: Document) -> str:
    """Return the action of an event, or the command that it sends."""
    return next(key for key in event.get('send', event) if key not in ('at_s', 'for_s'))


def _paths(value: Json, path: _Path) -> Iterator[_Path]:
    """Yield the keys that may be removed, the outer ones first."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _paths(item, (*path, index))
    elif isinstance(value, dict):
        for key in value:
            if key not in _KEPT:
                yield (*path, key)
                yield from _paths(value[key], (*path, key))


def _without(scenario: Document, path: _Path) -> Document:
    copy: Json = deepcopy(scenario)
    inner = copy
    try:
        for key in path[:-1]:
            inner = inner[key]
        del inner[path[-1]]
    except LookupError:  # it was removed with something else
        return scenario
    return copy
