# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which fleets a run of `swarm bench network` needs, with their sites and releases."""

from dataclasses import dataclass, fields, replace
import json
from math import inf, sqrt
from pathlib import Path
import shutil
import subprocess
from typing import Dict, List

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import check, check_choice
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import NetworkOptions
from robot_swarm_orch.evaluation.benchmarks.network.wifi import Conditions
from robot_swarm_orch.operations.bringup import PACKAGE
from robot_swarm_orch.site import load_site, read_site, Site

DURATIONS_S = {'traffic': 60.0, 'leader': 10.0, 'outage': 30.0, 'unreachable': 600.0, 'late': 12.0,
               'address': 5.0, 'interface': 5.0, 'loss': 600.0, 'upgrade': 5.0}
"""The scenarios, and their default durations."""
LOSSY = Conditions(loss=0.1, jitter_s=0.05)
DEMO_ROBOTS = 100
# See docs/project/formats.md; of the two commits of 0.2.0, this is the earlier one.
RELEASE_COMMITS = {'0.1': '6f2e686', '0.2.0': 'eb45212d', '0.3.0': 'b482f904', '0.4.0': 'a911a777'}


@dataclass(frozen=True)
class Trial:
    """One fleet, and the scenarios that run on it with their durations [s]."""

    series: str
    robots: int
    real: int
    scenarios: Dict[str, float]
    conditions: Conditions
    direct: bool
    signed: bool
    warm_up_s: float
    seed: int
    release: str = ''  # the folder with the sources that it starts on; empty: this version
    is_judged: bool = True
    variant: str = ''

    @property
    def name(self) -> str:
        """Return what the report and its folder call it."""
        return '-'.join(filter(None, (self.series, str(self.robots), self.variant)))


def trials_of(options: NetworkOptions, folder: Path) -> List[Trial]:
    """Return the fleets to run, and unpack earlier releases in a folder; raises ConfigError."""
    scenarios = _scenarios(options)
    conditions = Conditions(**{one.name: getattr(options, one.name) for one in fields(Conditions)})
    loss_s, upgrade_s = scenarios.pop('loss', 0.0), scenarios.pop('upgrade', 0.0)
    fleets = [Trial('direct' if options.direct else 'relays', size,
                    size if options.direct else min(size, options.real), scenarios, conditions,
                    options.direct, options.signed, options.warm_up_s, options.seed)
              for size in sorted(set(options.robots))]
    if options.against:
        release = _unpack(options.against, folder)
        fleets += [replace(fleets[0], series=release.name, robots=size, real=size, direct=True,
                           release=str(release), is_judged=False)
                   for size in sorted(set(options.against_robots))]
    trials = list(fleets) if scenarios else []
    if loss_s:
        variants = {'clean': Conditions(),
                    'lossy': LOSSY if conditions == Conditions() else conditions}
        trials += [replace(fleet, scenarios={'loss': loss_s}, signed=True, warm_up_s=0.0,
                           variant=variant, conditions=variants[variant])
                   for fleet in fleets for variant in variants]
    if upgrade_s:
        check(options.real >= 3, 'upgrade needs --real 3 or more: one robot is stopped, one is '
              'being upgraded, and the others work')
        trials.append(replace(fleets[0], series='upgrade', robots=options.real, real=options.real,
                              scenarios={'upgrade': upgrade_s}, direct=True,
                              release=str(_unpack(options.upgrade_from, folder))))
    return trials


def _scenarios(options: NetworkOptions) -> Dict[str, float]:
    found: Dict[str, float] = {}
    for text in options.scenarios:
        name, _, seconds = text.partition(':')
        check_choice('scenario', name, tuple(DURATIONS_S))
        check(name not in found, f'scenario {name} is given twice')
        try:
            found[name] = float(seconds or DURATIONS_S[name])
        except ValueError:
            found[name] = 0.0
        check(0.0 < found[name] < inf, f'{text}: the duration must be a positive number of '
              f'seconds, as in {name}:30')
        if name in ('late', 'address', 'interface'):
            check(options.real > 0 or options.direct, f'{name} needs --real 1 or more')
    return found


def _unpack(commit: str, folder: Path) -> Path:
    """Return a folder with the sources of a release or commit, for our built messages."""
    check(shutil.which('git') is not None, f'running commit {commit} needs git: install it')
    archive = subprocess.run(
        ['git', 'archive', '--end-of-options', RELEASE_COMMITS.get(commit, commit), PACKAGE,
         'config', 'package.xml'],
        cwd=Path(__file__).resolve().parents[4], capture_output=True, check=False)
    if archive.returncode:
        raise ConfigError(f'cannot read commit {commit}: {archive.stderr.decode().strip()}. Run '
                          'this from a Git checkout whose history has it')
    target = folder / 'releases' / commit.replace('/', '-')
    shutil.rmtree(target, ignore_errors=True)
    target.mkdir(parents=True)
    subprocess.run(['tar', '-x', '-C', str(target)], input=archive.stdout, check=True)
    return target


def area_m2(site: Site) -> float:
    """Return the floor area of a site."""
    west, south, east, north = site.bounds
    return float((east - west) * (north - south))


def write_site(robots: int, path: Path) -> Site:
    """Write a warehouse with about the demo's floor area per robot; tiny fleets get more."""
    drawing, share = read_site(default_site_file()), robots / DEMO_ROBOTS
    measures = drawing['warehouse']

    def written() -> Site:
        path.write_text(json.dumps(drawing), encoding='utf-8')
        return load_site(str(path))
    wanted_m2 = share * area_m2(written())
    measures['blocks'] = max(1, int(measures['blocks'] * sqrt(share) + 0.4))
    aisles = (measures['columns'] - 1) * wanted_m2 / area_m2(written()) + 1
    measures['columns'] = max(6, 2 * round(aisles / 2))
    return written()
