# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench consensus`: measure three coordinators and, if installed, a three-node etcd."""

import os
from pathlib import Path
import platform
import random
from typing import List

from robot_swarm_orch.evaluation.benchmarks.catalog import BenchOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.swarm_group import SwarmGroup
from robot_swarm_orch.evaluation.benchmarks.harness import quiet_collector
from robot_swarm_orch.evaluation.benchmarks.services.consensus import (
    AT_ONCE, compare, group_report, measure, time_ratios)
from robot_swarm_orch.evaluation.benchmarks.services.etcd import EtcdGroup, find_etcd
from robot_swarm_orch.evaluation.benchmarks.subjects import Group, Timers
from robot_swarm_orch.evaluation.benchmarks.text import histogram
from robot_swarm_orch.util.documents import Document

_ALONE = ('etcd is not installed, so there is nothing to compare with (Debian: apt-get install '
          'etcd-server)')


def build_report(options: BenchOptions, folder: Path) -> Document:
    """Measure all groups in turns."""
    timers, robots, executable = Timers(), options.robots, find_etcd()
    groups: List[Group] = [SwarmGroup(folder / 'swarm', timers, robots, options.seed)]
    if options.signed:
        groups.append(SwarmGroup(folder / 'signed', timers, robots, options.seed, signed=True))
    if executable:
        groups.append(EtcdGroup(executable, folder / 'etcd', timers))
    quiet_collector()
    found = {name: group_report(one.commits_s, one.writes_per_s, one.failovers)
             for name, one in measure(groups, options, random.Random(options.seed)).items()}
    report: Document = {'setting': setting(timers, robots), 'robots': robots, 'seed': options.seed,
                        'at_once': AT_ONCE, 'groups': found}
    if options.signed:
        report['signing'] = time_ratios(found['signed'], found['swarm'])
    if not executable:
        return {**report, 'alone': _ALONE}
    compared = compare(found['swarm'], found['etcd'])
    return {**report, 'compared': compared, 'broken': compared['broken']}


def appendix(report: Document) -> List[str]:
    """Return a histogram of the failover times."""
    trials = {name: [write_s for write_s, _ in group['trials_s']]
              for name, group in report['groups'].items() if 'trials_s' in group}
    return histogram(trials) if trials else []


def setting(timers: Timers, robots: int) -> List[str]:
    """Return under which circumstances was measured."""
    fleet = f', {robots} simulated robots running alongside both' if robots else ''
    shortest, longest = 1000 * timers.election_s, 2000 * timers.election_s
    return [
        f'{os.cpu_count()} cores, Linux {platform.release()}, Python '
        f'{platform.python_version()}{fleet}',
        f'heartbeat {1000 * timers.heartbeat_s:g} ms, election timeout drawn from '
        f'{shortest:g} to {longest:g} ms; logs on disk, synced',
        'a write: swarm: an order, from the order topic to the status ACCEPTED; etcd: a put of '
        '100 bytes at the leader over its HTTP gateway']
