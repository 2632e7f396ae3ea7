# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shrinks a failing scenario by delta debugging (Zeller and Hildebrandt, 2002)."""

from copy import deepcopy
from functools import partial
from math import ceil, inf
import re
import sys
from typing import Callable, Iterator, List, NamedTuple, Optional, Tuple, Union

from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.sim.scenarios import load_scenario, Result, run_scenario, Scenario
from robot_swarm_orch.sim.scenarios.result import FAILED
from robot_swarm_orch.util.documents import Document, Json

FailsAt = Callable[[Scenario], Optional[float]]
"""Runs a scenario; returns when it showed the failure in question [s], None if it did not."""

Progress = Callable[[int, int], None]
"""Takes the number of runs so far, and of the events and orders that are left."""

_Path = Tuple[Union[str, int], ...]
_SLACK_S = 10.0  # a smaller scenario may fail this much later
_KEPT = ('name', 'seed', 'duration_s', 'step_s', 'expect', 'site', 'events', 'at_s')
_LISTS = ('events', 'orders')
_PROGRESS_RUNS = 10
_CRASH = re.compile(r'\S+ crashed with \w+')
# What is in brackets, what has a digit, and the one-letter names of loads.
_NAMES = re.compile(r'\(.*?\)|\S*\d\S*|\b[A-Z]\b')


class Shrunk(NamedTuple):
    """The text of a scenario file, and a sentence on how much was removed from it."""

    yaml: str
    summary: str


def findings_of(result: Result) -> List[str]:
    """Return why a run has failed; the violations of invariants come first."""
    unmet = [f'{check.time_s:.2f} s: expected that {check.text}, but {check.found}'
             for check in result.checks if check.outcome == FAILED]
    return [*result.violations, *unmet, *result.plugin_failures]


def kind_of(finding: str) -> str:
    """Return what stays the same while a failure shrinks: where it crashes, or its sentence."""
    crash = _CRASH.search(finding)
    return crash[0] if crash else _NAMES.sub('_', re.split(';| since ', finding)[0])


def shrink_failure(result: Result, runs_max: int, scenario: Optional[Document] = None,
                   removes_settings: bool = False) -> Shrunk:
    """
    Return a short scenario that fails as a run did, whose scenario is the default.

    Without `removes_settings`, only whole events, orders and liberties go, and the time limit
    stays. What is left is then still within the conditions under which the fleet has to make
    progress.
    """
    whole = dict(scenario or result.scenario.to_dict())
    whole['duration_s'] = duration_s = result.scenario.duration_s
    fails_at = partial(_fails_at, kind_of(findings_of(result)[0]))
    small = whole
    if runs_max:
        small = shrink(whole, result.time_s, fails_at, runs_max,
                       partial(_show_progress, result.seed, runs_max), removes_settings)
        if not removes_settings or 'actors' in small:  # these need time once the fault is fixed
            small['duration_s'] = duration_s
        if fails_at(load_scenario(small)) is None:  # it depends on what came after it
            small = whole
    return Shrunk(load_scenario(small).to_yaml(),
                  f'{_size(small)} of {_size(whole)} events and orders are left after shrinking')


def _size(scenario: Document) -> int:
    return sum(len(scenario.get(key, ())) for key in _LISTS)


def _fails_at(kind: str, scenario: Scenario) -> Optional[float]:
    result = run_scenario(scenario)
    return result.time_s if kind in map(kind_of, findings_of(result)) else None


def _show_progress(seed: int, runs_max: int, runs: int, events: int) -> None:
    if runs % _PROGRESS_RUNS == 1:
        print(f'shrinking seed {seed}: {events} events and orders after run {runs} of at most '
              f'{runs_max}', file=sys.stderr, flush=True)


def shrink(scenario: Document, failed_s: float, fails_at: FailsAt, runs_max: int,
           progress: Progress = lambda runs, events: None,
           removes_settings: bool = True) -> Document:
    """Return the smallest scenario with the same failure that `runs_max` runs can find."""
    search = _Search(_cut_off(scenario, failed_s), fails_at, runs_max, progress)
    before = None
    while search.has_runs_left and search.best != before:
        before = search.best
        for key in filter(search.best.__contains__, _LISTS):
            search.remove_items(key)
        search.remove_liberties()
        if removes_settings:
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

    def remove_items(self, key: str) -> None:
        """Remove all events or orders of one kind, then ever shorter stretches of them."""
        kinds = [_kind_of(item) for item in self.best[key]]
        for kind in sorted(set(kinds), key=lambda kind: (-kinds.count(kind), kind)):
            self._try({**self.best, key: [one for one in self.best[key] if _kind_of(one) != kind]})
        size = len(self.best[key])
        while size > 1:
            size = ceil(min(size, len(self.best[key])) / 2) or 1
            for start in reversed(range(0, len(self.best[key]), size)):
                items = self.best[key]
                self._try({**self.best, key: items[:start] + items[start + size:]})

    def remove_liberties(self) -> None:
        """Remove the liberties of VDA 5050 vehicles one by one, except for their version."""
        robots = self.best.get('robots')
        for name, robot in robots.items() if isinstance(robots, dict) else ():
            for key in (robot or {}).get('liberties') or ():
                if key != 'version':
                    self._try(_without(self.best, ('robots', name, 'liberties', key)))

    def remove_keys(self) -> None:
        """Remove fields of events, then settings and robots, then sections of the site."""
        for path in (*_paths(self.best.get('events'), ('events',)), *_paths(self.best, ()),
                     *(('site', key) for key in self.best['site'] if key not in _KEPT)):
            self._try(_without(self.best, path))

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
        self._progress(self._runs, _size(self.best))


def _cut_off(scenario: Document, failed_s: float) -> Document:
    """Return a scenario that ends soon after its failure, without the events after that."""
    latest_s = max([failed_s, *(one.get('at_s', 0) for one in scenario.get('orders', ())),
                    *(one.get('by_s', 0) for one in scenario.get('expect', ()))])
    cut = {**scenario, 'events': [event for event in scenario.get('events', ())
                                  if event.get('at_s', 0) <= failed_s],
           'duration_s': min(scenario.get('duration_s', inf), ceil(latest_s + _SLACK_S))}
    try:
        load_scenario(cut)
    except (ConfigError, SiteError):  # an order needs a later change of the site
        return dict(scenario)
    return cut


def _kind_of(item: Document) -> str:
    """Return the kind of an order or fault, the command that an event sends, or its action."""
    return str(item.get('kind') or item.get('inject') or next(
        key for key in item.get('send', item) if key not in ('at_s', 'for_s')))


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
