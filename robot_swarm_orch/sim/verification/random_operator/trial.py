# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the random operator for one seed, and shrinks the recorded scenario if it fails."""

from collections import Counter
from dataclasses import replace
from functools import partial
from random import Random
import re
import sys
from time import process_time
from typing import Dict, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.sim.checkers.liveness_checks import STALL
from robot_swarm_orch.sim.scenarios import load_scenario, Result, run_scenario, Scenario
from robot_swarm_orch.sim.scenarios.parse_events import EVENT_KEYS, Names, parse_event
from robot_swarm_orch.sim.scenarios.parse_sites import Sites
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.storage import has_storage, STORAGE
from robot_swarm_orch.sim.verification.generated_trial import SeedOutcome
from robot_swarm_orch.sim.verification.random_operator.behavior import RandomOperator
from robot_swarm_orch.sim.verification.random_operator.setups import draw_setup, LOADS
from robot_swarm_orch.sim.verification.random_operator.stall_check import Ending, ENDING_MAX_S
from robot_swarm_orch.sim.verification.random_operator.values import Values
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.shrinking import shrink
from robot_swarm_orch.sim.verification.storage_counts import StorageCounts
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.sections import Section

_PROGRESS_RUNS = 25
_CRASH = re.compile(r'\S+ crashed with \w+')
_NAMES = re.compile(rf'\(.*?\)|\S*\d\S*|\b(?:{"|".join(LOADS)})\b')
_REJECTED = ' rejected'


class Recording(NamedTuple):
    """A run: the scenario that replays it, and what happened how often."""

    scenario: Document
    result: Result
    features: Tuple[str, ...]
    counts: Dict[str, int]
    storage: Optional[Dict[str, int]] = None


def record(seed: int, storage: bool = False, checks_stalls: bool = False) -> Recording:
    """Let the operator of a seed work until the time is up, then the fleet if `checks_stalls`."""
    setup = draw_setup(seed, storage)
    work_s = setup['duration_s']
    scenario = load_scenario({**setup, 'duration_s': work_s + ENDING_MAX_S * checks_stalls})
    run = Run(scenario)
    fleet, client = run.fleet, run.director.client
    assert client is not None
    operator = RandomOperator(
        Values(Random(f'operator {seed}'), fleet, client.log.state, setup['site']), client)
    names = Names(Sites(scenario.site, ()), tuple(fleet.robots), tuple(fleet.hosts), {}, {})
    events: List[Document] = []
    stored = StorageCounts(fleet, fleet.judges)
    ending = Ending(fleet, work_s)

    def operate() -> bool:
        for event in (operator if round(fleet.now_s, 1) <= work_s else ending).events():
            events.append(event)
            run.director.add(parse_event(Section(event, 'event', EVENT_KEYS), names,
                                         scenario.duration_s))
        return ending.is_over
    result = run.finish(until=operate)
    if checks_stalls:
        setup['duration_s'] = max(work_s, round(result.time_s) + 1)
        result = replace(result, violations=result.violations or ending.findings())
    counts = Counter(f'order {status.state.name}' for status in fleet.statuses.values())
    for event in result.events:
        words = event.text.split()
        counts[' '.join(words[:2 if words[0] in ('send', 'ask') else 1])
               + _REJECTED * bool(event.rejection)] += 1
    return Recording({**setup, 'events': events}, result, operator.features + (STORAGE,) * storage,
                     dict(counts), stored.result())


def run_operator_seed(seed: int, shrink_runs: int, storage: Optional[bool] = False) -> SeedOutcome:
    """Run a seed; shrink_runs: the most runs to spend on shrinking its scenario if it fails."""
    started_s = process_time()
    scenario, result, features, counts, stored = record(seed, has_storage(seed, storage), True)
    seed_record = SeedRecord(
        seed, result.scenario.site.name, features, len(result.robots), counts.get('submit', 0),
        True, False, next(iter(result.violations), ''), result.time_s, None, False, 0.0,
        round(min(robot.battery_min for robot in result.robots), 3), 0.0,
        round(process_time() - started_s, 2), requests=counts, storage=stored)
    if not result.violations:
        return SeedOutcome(seed_record)
    if STALL in seed_record.failure:  # without the events that clean up, any run would stall
        return SeedOutcome(seed_record, seed_record.failure, load_scenario(scenario).to_yaml())
    small = shrink(scenario, result.time_s, partial(_fails_at, kind_of(seed_record.failure)),
                   shrink_runs, partial(_show_progress, seed, shrink_runs))
    return SeedOutcome(
        seed_record, f'{seed_record.failure}\n{len(small["events"])} of '
        f'{len(scenario["events"])} events are left after shrinking',
        load_scenario(small).to_yaml())


def kind_of(finding: str) -> str:
    """Return what stays the same while a failure shrinks: where it crashes, or its sentence."""
    crash = _CRASH.search(finding)
    return crash[0] if crash else _NAMES.sub('_', finding)


def _fails_at(kind: str, scenario: Scenario) -> Optional[float]:
    result = run_scenario(scenario)
    return result.time_s if kind in map(kind_of, result.violations) else None


def _show_progress(seed: int, runs_max: int, runs: int, events: int) -> None:
    if runs % _PROGRESS_RUNS == 1:
        print(f'shrinking seed {seed}: {events} events after run {runs} of at most {runs_max}',
              file=sys.stderr, flush=True)


def requests_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return how often each request and fault took place, and the last states of the orders."""
    totals: Counter[str] = Counter()
    for one in records:
        totals.update(one.requests)
    names = sorted({name.removesuffix(_REJECTED) for name in totals},
                   key=lambda name: (name.startswith('order '), ' ' in name, name))
    return [f'{"":24}{"count":>8}{"rejected":>10}',
            *(f'{name:24}{totals[name] + totals[name + _REJECTED]:8}'
              f'{totals[name + _REJECTED] or "":>10}'.rstrip() for name in names),
            f'{sum(one.cpu_s for one in records) / len(records):.2f} CPU seconds per seed']
