# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The order of the measurements: blocks of ours and of etcd in turns, in one run.

So whatever else the machine does meets both alike. A block starts its group afresh, writes one
after another, then kills leaders; the first block also measures throughput. A group that stays
open (a fleet that takes a minute to start) is told so by `stays_open`.
"""

from dataclasses import dataclass, field
import time
from typing import Dict, List, Sequence

from robot_swarm_orch.evaluation.benchmarks.catalog import BenchOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, quantile, ratios, summary
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.subjects import Failover, Group
from robot_swarm_orch.evaluation.benchmarks.text import duration

WARM_UP = 20     # writes before the first that counts
SETTLE_S = 0.5   # after a member has come back, before the next kill
AT_ONCE = 32     # writes under way when throughput is measured
# Limits on ours over etcd's: (figure, quantile, ratio).
RATIOS_MAX = (('commit', 'p50', 1.5), ('failover', 'p50', 1.0), ('failover', 'max', 2.0))


@dataclass
class Samples:
    """What was measured of one group, block after block."""

    commits_s: List[float] = field(default_factory=list)
    failovers: List[Failover] = field(default_factory=list)
    writes_per_s: float = 0.0


def measure(groups: Sequence[Group], options: BenchOptions, rng) -> Dict[str, Samples]:
    """
    Measure all groups in turns and return their samples by name.

    rng: random.Random that spreads the kills over the heartbeat period. Raises BenchFailed;
    every group is closed then.
    """
    samples = {group.name: Samples() for group in groups}
    try:
        for done in range(0, max(1, options.trials), options.block):
            trials = min(options.trials - done, options.block)
            for group in groups:
                _block(group, samples[group.name], trials, options, rng, not done)
                tell(f'{group.name}: {done + trials} of {options.trials} trials, commit p50 '
                     f'{duration(quantile(samples[group.name].commits_s, 0.5))}')
    finally:
        for group in groups:
            group.close()
    return samples


def _block(group, samples, trials, options, rng, is_first):
    """Measure one block of one group."""
    group.open()
    for _ in range(WARM_UP):
        group.write()
    for _ in range(options.writes):
        started_s = time.perf_counter()
        group.write()
        samples.commits_s.append(time.perf_counter() - started_s)
    if is_first:
        started_s = time.perf_counter()
        group.write_many(options.burst, AT_ONCE)
        samples.writes_per_s = options.burst / (time.perf_counter() - started_s)
    for _ in range(trials):
        # A leader dies at any moment between two heartbeats, not at a chosen one.
        time.sleep(SETTLE_S + rng.uniform(0.0, 0.1))
        samples.failovers.append(group.fail_over())
        group.restore()
    if not getattr(group, 'stays_open', False):
        group.close()


def group_report(commits: Sequence[float], writes_per_s: float,
                 failovers: Sequence[Failover]) -> dict:
    """Return the figures of one group: summaries [s] and the trials themselves."""
    report = {'commit_s': summary(commits), 'writes_per_s': writes_per_s}
    if failovers:
        report.update(
            failover_s=summary([trial.write_s for trial in failovers]),
            lead_change_s=summary([trial.lead_s for trial in failovers]),
            trials_s=[[trial.write_s, trial.lead_s] for trial in failovers])
    return report


def time_ratios(ours: dict, theirs: dict) -> dict:
    """Return the ratios of the times in two group reports."""
    return {name: ratios(ours[f'{name}_s'], theirs[f'{name}_s'])
            for name in ('commit', 'failover', 'lead_change') if f'{name}_s' in ours}


def compare(ours: dict, theirs: dict) -> dict:
    """Return the ratios ours/etcd and which bounds broke, of two group reports."""
    result = time_ratios(ours, theirs)
    broken = [line for name, part, most in RATIOS_MAX if name in result
              for line in above(f"{name} {part} over etcd's", result[name][part], most)]
    return {**result, 'writes_per_s': ours['writes_per_s'] / theirs['writes_per_s'],
            'broken': broken}
