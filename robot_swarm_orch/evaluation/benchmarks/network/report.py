# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the laboratory's fleets, compares them with each other and the limits, and plots them."""

from dataclasses import replace
from functools import partial
import json
from multiprocessing.pool import ThreadPool
import os
from pathlib import Path
import pickle
import shutil
import subprocess
import sys
from typing import Dict, List, Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.evaluation.benchmarks.catalog import NetworkOptions
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.network.limits import AT_MOST, checks
from robot_swarm_orch.evaluation.benchmarks.network.plan import Trial, trials_of
from robot_swarm_orch.evaluation.benchmarks.network.wifi import TUN_DEVICE
from robot_swarm_orch.evaluation.benchmarks.text import number
from robot_swarm_orch.evaluation.demo import namespaces
from robot_swarm_orch.operations.bringup.supervisor import TETHER
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.plotting import pyplot

GROWTH_FROM = 25  # in a smaller fleet, a robot has fewer neighbours at any density
_RATES = {'bytes': 'kB', 'packets': 'packets'}


def why_not() -> str:
    """Return why the laboratory cannot run on this machine, '' if it can."""
    return namespaces.why_not() or (
        '' if os.access(TUN_DEVICE, os.R_OK | os.W_OK) else f'no access to {TUN_DEVICE}')


def build_report(options: NetworkOptions, folder: Path) -> Document:
    """Run all fleets."""
    trials = trials_of(options, folder)
    reason = why_not()
    check(not reason, f'the laboratory needs network namespaces and tap interfaces: {reason}. '
          'See docs/how_to/network_lab.md')
    for name in ('report.json', 'report.txt', 'traffic.png'):
        (folder / name).unlink(missing_ok=True)
    with ThreadPool(options.jobs) as pool:
        results = dict(zip((trial.name for trial in trials),
                           pool.map(partial(_run, folder), trials, chunksize=1)))
    report = judge(trials, results)
    if series := _traffic_series(trials, results):
        try:
            _plot(series, folder / 'traffic.png')
        except ImportError as error:
            tell(f'no plot: {error}')
    return report


def _run(parent: Path, trial: Trial) -> Document:
    folder = parent / trial.name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    status = subprocess.run(
        [sys.executable, '-I', '-S', TETHER, str(os.getpid()), sys.executable, '-m',
         str(__package__), str(folder)], input=pickle.dumps(trial), stdout=2, check=False
        ).returncode
    if status:
        return {'failure': f'its process ended with status {status}'}
    return json.loads((folder / 'result.json').read_text(encoding='utf-8'))


def judge(trials: List[Trial], results: Dict[str, Document]) -> Document:
    """Return the report on the results of some fleets, to which it adds their comparisons."""
    for by_size in _traffic_series(trials, results).values():
        large = [result for size, result in by_size.items() if size >= GROWTH_FROM]
        for result in large[1:]:
            result['growth'] = {
                f'{robot}_{name}': _ratio(result, large[0], 'traffic', f'{robot}_{unit}_per_s')
                for robot in ('mean', 'worst') for name, unit in _RATES.items()}
    limits, broken = {}, []
    for trial in trials:
        result = results[trial.name]
        if trial.variant == 'lossy':
            clean = results[replace(trial, variant='clean').name]
            result['against_clean'] = {'orders': _ratio(result, clean, 'loss', 'orders_done'),
                                       'distance': _ratio(result, clean, 'loss', 'driven_m')}
        if not trial.is_judged:
            continue
        if 'failure' in result:
            broken.append(f'{trial.name}: {result["failure"]}')
        for name, value, limit, is_met in checks(result):
            label = f'{trial.name} {name}'
            limits[f'{label}:'] = {'value': value, 'limit': limit, 'met': is_met}
            if not is_met:
                shown = 'not reached' if value is None else number(value)
                broken.append(f'{label}: {shown}, must be {limit}')
    return {'fleets': results, 'limits': limits, 'broken': broken}


def _ratio(result: Document, base: Document, part: str, key: str) -> Optional[float]:
    is_known = part in result and base.get(part, {}).get(key)
    return result[part][key] / base[part][key] if is_known else None


def _traffic_series(trials: List[Trial], results: Dict[str, Document]
                    ) -> Dict[str, Dict[int, Document]]:
    """Return the results that have traffic figures, by series and fleet size."""
    series: Dict[str, Dict[int, Document]] = {}
    for trial in trials:
        if 'traffic' in results[trial.name]:
            series.setdefault(trial.series, {})[trial.robots] = results[trial.name]
    return series


def _plot(series: Dict[str, Dict[int, Document]], path: Path) -> None:
    plots = pyplot()
    figure, rows = plots.subplots(2, 2, figsize=(10, 7), sharex=True, layout='constrained')
    for unit, (wireless, wired) in zip(_RATES.values(), rows):
        for index, (name, by_size) in enumerate(series.items()):
            for axes, link, style in ((wireless, 'mean', 'o-'), (wireless, 'worst', '^:'),
                                      (wired, 'wired', 'o-')):
                axes.plot(list(by_size),
                          [one['traffic'][f'{link}_{unit}_per_s'] for one in by_size.values()],
                          style, color=f'C{index}', label=f'{name}, {link}')
        wireless.axhline(AT_MOST['traffic'][f'worst_{unit}_per_s'], color='gray', label='limit')
        for axes, title in ((wireless, "One robot's link"), (wired, "Busiest coordinator's link")):
            axes.set(title=title, xlabel='robots', ylabel=f'{unit}/s, both directions',
                     ylim=(0, 1.1 * axes.get_ylim()[1]))
            axes.legend(frameon=False)
    figure.savefig(path, dpi=110)
    plots.close(figure)
    tell(f'wrote {path}')
