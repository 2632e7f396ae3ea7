# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm verify`: many seeds of a fleet under faults, on several processes, with a summary.

A seed that fails is printed with its faults and the commit, and saved as a short scenario.
`docs/concepts/verification.md` says what is simulated and checked, and what this cannot show.
"""

from collections import Counter
from dataclasses import dataclass, fields
import multiprocessing
import os
from pathlib import Path
from statistics import median
import sys
from textwrap import fill
from time import perf_counter
from typing import Optional

from robot_swarm_orch.about import commit
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.feature_counts import FEATURES
from robot_swarm_orch.sim.injection.console import COMMANDS
from robot_swarm_orch.sim.verification import features
from robot_swarm_orch.sim.verification.profiles import FaultOptions, KINDS
from robot_swarm_orch.sim.verification.saving import FAILURES, save_scenario
from robot_swarm_orch.sim.verification.seed_records import checkers_text
from robot_swarm_orch.sim.verification.trial import Outcome, run_trial, summary_fields, Trial
from robot_swarm_orch.util import ray_pool
from robot_swarm_orch.util.yaml_files import read_yaml

_PROGRESS_EVERY = 50
_LABELS = {item.name: item.metadata.get('label') for item in fields(Outcome)}


@dataclass(frozen=True)
class VerifyOptions:
    """What `swarm verify` was asked to do; `faults_file` may hold fields of `FaultOptions`."""

    seeds: int = 100
    first_seed: int = 1
    robots: int = 10
    workers: int = 2
    profile: str = ''
    faults_file: str = ''
    ray: str = ''  # cluster whose processes share the seeds; empty: this machine
    ordinary_day: float = 0.0
    failures: Path = FAILURES
    shrink_runs: int = 0


def read_faults(path: str, profile: str) -> FaultOptions:
    """Return the options in a YAML file (empty: the defaults); ConfigError names what is wrong."""
    values = {}
    if path:
        values = read_yaml(path, 'faults file') or {}
        known = {item.name for item in fields(FaultOptions)}
        if not isinstance(values, dict) or not known.issuperset(values):
            unknown = sorted(set(values) - known) if isinstance(values, dict) else values
            raise ConfigError(f'{path}: unknown fault options {unknown}; valid options: '
                              f'{", ".join(sorted(known))}')
        values = {name: tuple(value) if isinstance(value, list) else value
                  for name, value in values.items()}
    if profile:
        values['profile'] = profile
    try:
        return FaultOptions(**values)
    except (TypeError, ValueError) as error:
        raise ConfigError(f'{path}: each range must be a list of two numbers ({error})') from error


def replay_command(seed: int, options: VerifyOptions) -> str:
    """Return the command that runs one seed again."""
    words = [f'swarm verify --seeds 1 --first-seed {seed} --robots {options.robots}']
    if options.profile:
        words.append(f'--profile {options.profile}')
    if options.faults_file:
        words.append(f'--faults {options.faults_file}')
    if options.ordinary_day:
        words.append(f'--ordinary-day {options.ordinary_day:g}')
    return ' '.join(words)


def run_verify(options: VerifyOptions, out=None) -> int:
    """Run the seeds, print what came of them; return 0 if all passed, else 1."""
    out = out or sys.stdout
    faults = read_faults(options.faults_file, options.profile)
    trials = [Trial(seed, options.robots, faults, options.ordinary_day, options.shrink_runs)
              for seed in range(options.first_seed, options.first_seed + options.seeds)]
    started, outcomes, failed = perf_counter(), [], 0
    for outcome in shared_out(run_trial, trials, options.workers, options.ray):
        outcomes.append(outcome)
        if outcome.violations:
            failed += 1
            replay = save_scenario(options.failures / f'{outcome.profile}_{outcome.seed}.yaml',
                                   outcome.scenario_yaml)
            print(failure_text(outcome, options), f'  {outcome.shrinking}', f'  {replay}',
                  sep='\n', file=out, flush=True)
        elif options.seeds == 1:
            print(*outcome.log, sep='\n', file=out)
        if len(outcomes) % _PROGRESS_EVERY == 0:
            print(f'{len(outcomes)} seeds, {failed} failed, {perf_counter() - started:.0f} s',
                  file=out, flush=True)
    print(summary_text(outcomes, options, perf_counter() - started), file=out, flush=True)
    return 1 if failed else 0


def shared_out(run, jobs, workers: int, ray: str = ''):
    """Yield `run(job)` of each job, in their order; several processes share them, or Ray's."""
    if ray:
        yield from ray_pool.shared_out(ray, run, jobs, min(workers, len(jobs)))
        return
    if workers == 1 or len(jobs) == 1:
        yield from map(run, jobs)
        return
    # Fresh interpreters: no state of this process, and another hash seed, leaks into a run.
    with multiprocessing.get_context('spawn').Pool(min(workers, len(jobs))) as pool:
        yield from pool.imap(run, jobs)


def failure_text(outcome: Outcome, options: VerifyOptions,
                 version: Optional[str] = None) -> str:
    """Return what a person needs who looks into a seed that failed."""
    version = commit() if version is None else version
    lines = [f'seed {outcome.seed} FAILED (profile {outcome.profile}, commit '
             f'{version or "unknown"}, history {outcome.digest})']
    lines += [f'  {text}' for text in outcome.violations[:10]]
    if len(outcome.violations) > 10:
        lines.append(f'  and {len(outcome.violations) - 10} more')
    lines += ['  faults:', *(f'    {line}' for line in outcome.log[-40:]),
              f'  the whole seed: {replay_command(outcome.seed, options)}']
    return '\n'.join(lines)


def _counts_text(outcomes) -> list:
    """Return how often each fault and each operator command happened, zeros included."""
    faults, accepted, rejected = (
        sum((Counter(getattr(outcome, name)) for outcome in outcomes), Counter())
        for name in ('fault_counts', 'accepted', 'rejected'))
    return [fill(f'{title}: {", ".join(counts)}', 99, subsequent_indent='  ').replace('=', ' ')
            for title, counts in (
                ('faults', [f'{kind}={faults[kind]}' for kind in sorted(KINDS)]),
                ('operator commands (accepted/rejected)',
                 [f'{name}={accepted[name]}/{rejected[name]}' for name in COMMANDS]))]


def _features_text(outcomes) -> list:
    """Return in how many seeds each feature was present, and which ones other modes have."""
    seeds = Counter(name for outcome in outcomes for name in outcome.scenario_features)
    return [fill('seeds with: ' + '; '.join(f'{name}={seeds[name]}' for name in features.FEATURES),
                 99, subsequent_indent='  ').replace('=', ' '),
            'not exercised in this mode:',
            *(f'  {names} (see {flag})' for flag, names in features.ELSEWHERE.items())]


def _restores_text(outcomes) -> list:
    """Return how many orders were sent again after a restore, if any was."""
    resent = [outcome.resent for outcome in outcomes if outcome.resent]
    executed = [outcome.resent_executed for outcome in outcomes if outcome.resent_executed]
    return [f'orders resent after a restore: {sum(resent)} in {len(resent)} seeds; begun, and '
            f'missing in the backup: {sum(executed)} in {len(executed)} seeds'] * bool(resent)


def summary_text(outcomes, options: VerifyOptions, wall_s: float) -> str:
    """Return the table of medians."""
    failed = [outcome.seed for outcome in outcomes if outcome.violations]
    lines = [f'{"over all seeds":36}{"median":>10}{"min":>10}{"max":>10}']
    for name in summary_fields():
        values = [getattr(outcome, name) for outcome in outcomes]
        lines.append(f'{_LABELS[name]:36}{median(values):10.4g}{min(values):10.4g}'
                     f'{max(values):10.4g}')
    bounds = outcomes[0].bounds
    profiles = Counter(outcome.profile for outcome in outcomes)
    lines += [
        f'limits: a leader within {bounds.leader_s:.1f} s and all orders ended within '
        f'{max(outcome.bounds.orders_s for outcome in outcomes):.0f} s of the last fault; robots '
        f'stopped within {bounds.rest_s:.2f} s of losing quorum',
        fill('exercised: ' + ', '.join(
            f'{label} {sum(outcome.features.get(name, 0) for outcome in outcomes)}'
            for name, label in FEATURES.items())
            + f', plugin failures {sum(outcome.plugin_faults for outcome in outcomes)}',
            99, subsequent_indent='  '),
        *_restores_text(outcomes), *_features_text(outcomes), *_counts_text(outcomes),
        checkers_text(outcome.checkers for outcome in outcomes),
        'profiles: ' + ', '.join(f'{name} {count}' for name, count in sorted(profiles.items())),
        f'{len(outcomes)} seeds from {options.first_seed} with {options.robots} robots in '
        f'{wall_s:.0f} s on {options.workers} '
        + (f'Ray workers ({options.ray}): ' if options.ray else f'of {os.cpu_count()} cores: ')
        + (f'{len(failed)} FAILED: {failed}' if failed else 'all passed')]
    return '\n'.join(lines)
