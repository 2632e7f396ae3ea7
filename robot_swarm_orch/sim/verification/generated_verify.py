# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --sites`: generated scenarios over many seeds, resumable, with a summary."""

from dataclasses import dataclass
from functools import partial
from pathlib import Path
import sys
from time import perf_counter
from typing import Callable, List, Optional, Sequence, TextIO

from robot_swarm_orch.about import commit
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.scenarios.loading import SEED_MAX
from robot_swarm_orch.sim.sites.combinations import extras_of, features_of
from robot_swarm_orch.sim.sites.generator import family_of
from robot_swarm_orch.sim.sites.ordinary_day import FEATURE as DAY, rate_of
from robot_swarm_orch.sim.sites.storage import has_storage, STORAGE
from robot_swarm_orch.sim.verification.breakdown_trial import run_breakdown_seed
from robot_swarm_orch.sim.verification.combination_trial import (
    coverage_table, missed_pairs, run_combination, shortfall)
from robot_swarm_orch.sim.verification.generated_trial import run_seed, SeedOutcome
from robot_swarm_orch.sim.verification.random_operator.surroundings import (
    SURROUNDINGS, surroundings_of)
from robot_swarm_orch.sim.verification.random_operator.trial import (
    requests_table, run_operator_seed)
from robot_swarm_orch.sim.verification.saving import save_scenario
from robot_swarm_orch.sim.verification.seed_records import (
    append_records, checkers_text, counts_table, figure_lines, read_records, SeedRecord,
    summary_table)
from robot_swarm_orch.sim.verification.storage_counts import storage_table
from robot_swarm_orch.sim.verification.vehicle_trial import run_vehicle_seed, vehicles_table
from robot_swarm_orch.sim.verification.verify import shared_out

_PROGRESS_PERIOD_S = 10.0


@dataclass(frozen=True)
class SitesOptions:
    """What `swarm verify --sites` was asked to do; the command line explains the fields."""

    seeds: int
    first_seed: int
    workers: int
    failures: Path
    family: str = ''
    results: Optional[Path] = None
    full_solo: bool = False
    ray: str = ''
    breakdowns: bool = False
    combinations: bool = False
    operator: bool = False
    shrink_runs: int = 0
    relays: bool = False
    ordinary_day: Optional[float] = None  # None: in some seeds
    storage: Optional[bool] = None        # likewise
    vehicles: bool = False


def verify_sites(options: SitesOptions, out: Optional[TextIO] = None) -> int:
    """Run the seeds that have no result yet and print a summary; return 1 if any failed."""
    show = partial(print, file=out or sys.stdout, flush=True)
    seeds = range(options.first_seed, options.first_seed + options.seeds)
    if seeds[0] < 0 or seeds[-1] > SEED_MAX:
        raise ConfigError(f'--first-seed is {seeds[0]}: seeds must be from 0 to {SEED_MAX}')
    records = _earlier_records(options, seeds)
    if records:
        show(f'{len(records)} of {len(seeds)} seeds are already in {options.results}')
    left = sorted(set(seeds) - {record.seed for record in records})
    started_s = shown_s = perf_counter()
    for outcome in shared_out(_mode(options), left, options.workers, options.ray) if left else ():
        if options.breakdowns and options.seeds == 1:
            show(outcome.explanation)
        if outcome.record.failure:
            show(_report_failure(outcome, options))
        records.append(outcome.record)
        if options.results:
            append_records(options.results, [outcome.record])
        if perf_counter() - shown_s >= _PROGRESS_PERIOD_S:
            shown_s = perf_counter()
            show(f'{len(records)} of {len(seeds)} seeds, {len(_failed(records))} failed, '
                 f'{shown_s - started_s:.0f} s')
    failed = _failed(records)
    show(*_table(options)(records), sep='\n')
    has_limit = not (options.combinations or options.operator or options.vehicles)
    at_limit = (f' {sum(one.is_at_limit for one in records)} at the limit of the progress '
                'guarantee,') * has_limit
    missed = missed_pairs(records) if options.combinations else {}
    if options.combinations:
        show(*coverage_table(records, missed), sep='\n')
    for line in (*storage_table(records), *figure_lines(records)):
        show(line)
    show(checkers_text(record.checkers for record in records))
    show(f'{len(seeds)} seeds from {seeds[0]},{at_limit} in '
         f'{perf_counter() - started_s:.0f} s: '
         + (f'{len(failed)} FAILED: {failed}' if failed else 'all passed') + shortfall(missed))
    return 1 if failed else 0


def _table(options: SitesOptions) -> Callable[[Sequence[SeedRecord]], List[str]]:
    if options.vehicles:
        return vehicles_table
    if options.operator:
        return requests_table
    return counts_table if options.breakdowns else summary_table


def _mode(options: SitesOptions) -> Callable[[int], SeedOutcome]:
    """Return the function that generates and runs a seed."""
    runs, day = options.shrink_runs, options.ordinary_day
    if options.vehicles:
        return partial(run_vehicle_seed, shrink_runs=runs)
    if options.combinations or options.operator:
        return partial(run_combination if options.combinations else run_operator_seed,
                       relays=options.relays, ordinary_day=day, storage=options.storage,
                       shrink_runs=runs)
    if options.breakdowns:
        return partial(run_breakdown_seed, family=options.family, shrink_runs=runs)
    return partial(run_seed, family=options.family, full_solo=options.full_solo, ordinary_day=day,
                   shrink_runs=runs, energy_conflicts=True)


def _earlier_records(options: SitesOptions, seeds: range) -> List[SeedRecord]:
    """Return the latest record of each seed that the results file has."""
    if options.results is None:
        return []
    records = read_records(options.results)
    append_records(options.results, [])  # fails now rather than after the first seed
    return list({one.seed: one for one in records
                 if one.seed in seeds and _is_of(one, options)}.values())


def _is_of(record: SeedRecord, options: SitesOptions) -> bool:
    """Return whether these options give a seed the scenario that its record is of."""
    seed, features = record.seed, set(record.features)
    if options.vehicles or record.vehicles is not None:
        return options.vehicles and record.vehicles is not None
    mode = bool(record.counts), record.covered is not None, record.requests is not None
    if mode != (options.breakdowns, options.combinations, options.operator):
        return False
    may_store = options.combinations or options.operator
    if (STORAGE in features) != (may_store and has_storage(seed, options.storage)):
        return False
    if options.operator:
        return features.intersection(SURROUNDINGS) == set(
            surroundings_of(seed, options.relays, options.ordinary_day))
    if not options.breakdowns and (DAY in features) != bool(rate_of(seed, options.ordinary_day)):
        return False
    if options.combinations:
        return features - {DAY, STORAGE} == {*features_of(seed, options.relays),
                                             *extras_of(seed, options.relays)}
    return record.family == family_of(seed, options.family)


def _failed(records: List[SeedRecord]) -> List[int]:
    return sorted(record.seed for record in records if record.failure)


def _report_failure(outcome: SeedOutcome, options: SitesOptions) -> str:
    """Save the scenario of a failed seed; return the explanation and how to replay it."""
    record = outcome.record
    if not outcome.scenario_yaml:
        return f'seed {record.seed} REFUSED ({", ".join(record.features)}): {record.failure}'
    prefix = ('breakdowns_' * options.breakdowns + 'combinations_' * options.combinations
              + 'operator_' * options.operator)
    path = options.failures / f'{prefix}{record.family}_{record.seed}.yaml'
    files = dict(outcome.files)
    if options.breakdowns:
        files[f'{path.stem}.txt'] = f'{outcome.explanation}\n{record.failure}\n'.encode()
    replay = save_scenario(path, outcome.scenario_yaml, files)
    if options.breakdowns:
        return f'seed {record.seed} FAILED at {record.failure} ({replay})'
    features = ([one for one in record.features if one in (*SURROUNDINGS, STORAGE)]
                if options.operator else [*record.features, *['faults'] * record.has_faults])
    traits = (record.family, f'{record.robots} robots', *features,
              f'commit {commit() or "unknown"}')
    return '\n  '.join((f'seed {record.seed} FAILED ({", ".join(traits)})',
                        *outcome.explanation.splitlines(), replay))
