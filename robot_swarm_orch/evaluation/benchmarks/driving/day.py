# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Safety and throughput on ordinary days, against perfect knowledge and the empty floor."""

from dataclasses import asdict, replace
import json
import multiprocessing
from pathlib import Path
from typing import Dict, Iterator, List, Optional, Sequence

from robot_swarm_orch.about import commit
from robot_swarm_orch.evaluation.benchmarks.catalog import DayOptions
from robot_swarm_orch.evaluation.benchmarks.driving.day_run import DayRun, measure, scenario_of
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import explained, file_errors
from robot_swarm_orch.util.text_files import read_text

CALLS_PER_HOUR_MAX = 1.0
_Results = Dict[DayRun, Document]
_RATIOS = {'passing_of_reference': ('passing', 'passing_reference'),
           'passing_of_empty': ('passing', 'empty'),
           'narrow_of_reference': ('narrow', 'narrow_reference'),
           'narrow_of_empty': ('narrow', 'empty')}


def build_report(options: DayOptions) -> Document:
    """Do the runs that have no result yet, and sum up all that were asked for."""
    runs = list(dict.fromkeys(
        DayRun(site, variant, seed, options.minutes, options.robots, options.ordinary_day,
               options.loss, options.late, options.is_mixed)
        for seed in options.seeds for site in options.sites for variant in options.runs))
    for site in options.sites:  # a mistake shows now, not after the other sites
        scenario_of(replace(runs[0], site=site, variant='passing', minutes=1))
    path = Path(options.results) if options.results else None
    results = {} if path is None else _read(path, runs)
    left = [] if options.summary else [run for run in runs if run not in results]
    tell(f'{len(results)} of {len(runs)} runs have a result, {len(left)} to run')
    for result in _run_all(left, options.jobs):
        run = DayRun(**result['run'])
        results[run] = result
        if path is not None:
            _append(path, json.dumps(result) + '\n')
        tell(f'[{len(results)}/{len(runs)}] {_name(run)}: {result["orders"]} orders, '
             f'{result["passes"]} passes, {len(result["violations"])} violations, '
             f'{result["cpu_s"]:.0f} CPU s')
    return summarize({run: results[run] for run in runs if run in results})


def _run_all(runs: Sequence[DayRun], jobs: int) -> Iterator[Document]:
    if min(jobs, len(runs)) <= 1:
        yield from map(_result_of, runs)
        return
    with multiprocessing.get_context('spawn').Pool(min(jobs, len(runs))) as pool:
        yield from pool.imap_unordered(_result_of, runs)


def _result_of(run: DayRun) -> Document:
    return {'run': asdict(run), 'commit': commit(), **measure(run)}


def _append(path: Path, text: str) -> None:
    with file_errors(f'--results {path} cannot be written'), path.open('a') as file:
        file.write(text)


def _read(path: Path, runs: Sequence[DayRun]) -> _Results:
    """Return the latest result of each run in a file; a longer run stands for a shorter one."""
    _append(path, '')
    results = {}
    for number, line in enumerate(read_text(path, 'results file').splitlines(), 1):
        with explained(f'{path}, line {number} is no result of `swarm bench day`: delete it, or '
                       'name another file', KeyError, TypeError, ValueError):
            result = json.loads(line)
            run = DayRun(**result['run'])
            results[replace(run, minutes=min(run.minutes, runs[0].minutes))] = result
    return {run: results[run] for run in runs if run in results}


def _name(run: DayRun) -> str:
    return f'{run.site}, {run.variant}, seed {run.seed}'


def summarize(results: _Results) -> Document:
    """Return the totals of each variant, the throughput of each site, and the limits exceeded."""
    variants = dict.fromkeys(run.variant for run in results)
    totals = {variant: _totals([one for run, one in results.items() if run.variant == variant])
              for variant in variants}
    report: Document = {'totals': totals, 'orders_per_hour': {}, 'ratios': {}}
    for site in dict.fromkeys(run.site for run in results):
        here = {run: one for run, one in results.items() if run.site == site}
        report['orders_per_hour'][site] = {variant: _per_hour(
            [one for run, one in here.items() if run.variant == variant], 'orders')
            for variant in variants}
        report['ratios'][site] = {name: _ratio(here, *pair) for name, pair in _RATIOS.items()}
    report['ratios']['all'] = {name: _ratio(results, *pair) for name, pair in _RATIOS.items()}
    judged = [variant for variant in variants if not variant.endswith('reference')]
    report['broken'] = [
        f'{_name(run)}: {text}' for run, one in results.items()
        for text in (*one['violations'], *one['late_reopenings'] * (run.variant in judged),
                     *[f'{one["orders_failed"]} orders failed'] * bool(one['orders_failed']))]
    report['broken'] += [
        f'{variant}: {calls:.1f} needless calls per hour, above {CALLS_PER_HOUR_MAX:g}'
        for variant in judged
        if (calls := totals[variant]['needless_calls_per_hour']) > CALLS_PER_HOUR_MAX]
    return report


def _total(results: List[Document], key: str) -> float:
    return sum(len(one[key]) if isinstance(one[key], list) else one[key] for one in results)


def _per_hour(results: List[Document], key: str) -> Optional[float]:
    minutes = sum(one['run']['minutes'] for one in results)
    return 60.0 * _total(results, key) / minutes if minutes else None


def _totals(results: List[Document]) -> Document:
    return {
        'runs': len(results),
        **{key: _total(results, key) for key in (
            'robot_seconds', 'orders', 'passes', 'lost_messages', 'late_ticks', 'violations',
            'reopenings', 'late_reopenings', 'needless_calls', 'pending_calls')},
        'needless_calls_per_hour': _per_hour(results, 'needless_calls'),
        'worst_reopening_s': max(one['worst_reopening_s'] for one in results),
        'late_reactions': _total(results, 'late_reactions'),
        'worst_reaction_s': max(one['worst_reaction_s'] for one in results),
        'nearest_obstacle_m': min(one['nearest_obstacle_m'] for one in results),
        'cpu_per_robot_second_ms':
            1e3 * _total(results, 'cpu_s') / max(1, _total(results, 'robot_seconds'))}


def _ratio(results: _Results, variant: str, base: str) -> Optional[float]:
    """Compare the orders of two variants, over the seeds and minutes that both have."""
    pairs = [list(zip(one['orders_by_minute'], other['orders_by_minute']))[-1]
             for run, one in results.items()
             if run.variant == variant and (other := results.get(replace(run, variant=base)))]
    below = sum(orders for _, orders in pairs)
    return sum(orders for orders, _ in pairs) / below if below else None
