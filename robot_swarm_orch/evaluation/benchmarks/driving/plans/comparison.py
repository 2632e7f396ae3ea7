# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs each workload under each dispatcher, and reports the means over the seeds."""

from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path
from statistics import fmean, geometric_mean
from typing import Dict, List, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import DispatchOptions
from robot_swarm_orch.evaluation.benchmarks.driving.plans import offline
from robot_swarm_orch.evaluation.benchmarks.driving.plans.drive import drive
from robot_swarm_orch.evaluation.benchmarks.driving.plans.insertion import by_insertion
from robot_swarm_orch.evaluation.benchmarks.driving.plans.layouts import LAYOUTS
from robot_swarm_orch.evaluation.benchmarks.driving.plans.workload import Workload
from robot_swarm_orch.evaluation.benchmarks.driving.throughput import read_map
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.other_python import checkout_root, with_package_of
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.missing_packages import pip_install

_FLEET = 'this version'
_RATIOS = {'last_order': 'last_order_s', 'mean_order': 'mean_order_s', 'empty_travel': 'empty_m'}
_Runs = Dict[str, Document]  # the figures of one seed, by dispatcher


def compare_seed(drawing: Document, robots: int, kind: str, seed: int, against: str) -> _Runs:
    """Return the figures of one workload under each dispatcher."""
    workload = Workload(drawing, robots, kind, seed)
    runs = {_FLEET: drive(workload.scenario())}
    if against:
        runs['baseline'] = with_package_of(against, drive, workload.scenario())
    plan = by_insertion(workload)
    runs['insertion'] = drive(workload.scenario(plan))
    if offline.is_installed():
        runs['offline'] = drive(workload.scenario(offline.offline(workload, plan)))
    return runs


def compare_plans(options: DispatchOptions) -> Document:
    """Return each dispatcher's figures, and those of this version divided by them."""
    if options.against:
        checkout_root(options.against)
    if not offline.is_installed():
        tell(f'The offline plan is left out, since it needs PyVRP: {pip_install("pyvrp")}')
    cases: Dict[str, Tuple[Document, int, str]] = {}
    for site, robots, kind in product(options.plans or LAYOUTS, options.robots, options.kinds):
        drawing = LAYOUTS[site](robots) if site in LAYOUTS else read_map(site)
        Workload(drawing, robots, kind, 0)  # refuse an unfit site before any long run
        cases[f'{Path(site).stem}, {robots} robots, {kind}'] = drawing, robots, kind
    report: Document = {'means': {}, 'this_version_divided_by': {}, 'broken': []}
    with ProcessPoolExecutor(options.workers) as pool:
        futures = {name: [pool.submit(compare_seed, *case, seed, options.against)
                          for seed in options.seeds] for name, case in cases.items()}
        for number, (name, of_seeds) in enumerate(futures.items(), 1):
            tell(f'{number} of {len(cases)}: {name}')
            _add_case(report, name, dict(zip(options.seeds, (one.result() for one in of_seeds))))
    return report


def _add_case(report: Document, name: str, by_seed: Dict[int, _Runs]) -> None:
    """Add the figures of the seeds in which every dispatcher has finished all orders."""
    whole: List[_Runs] = []
    for seed, runs in by_seed.items():
        failures = [f'{name}, seed {seed}, {who}: {run["failure"]}'
                    for who, run in runs.items() if 'failure' in run]
        report['broken'] += failures
        if not failures:
            whole.append(runs)
    for who, figures in whole[0].items() if whole else ():
        report['means'][f'{name}, {who}'] = {
            key: fmean(runs[who][key] for runs in whole) for key in figures}
        if who != _FLEET:
            report['this_version_divided_by'][f'{name}, {who}'] = {
                ratio: geometric_mean(runs[_FLEET][key] / runs[who][key] for runs in whole)
                for ratio, key in _RATIOS.items()}
