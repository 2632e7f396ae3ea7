# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench offload`: offloaded inference with a failing, slow or faulty perception node.

Needs an environment that keeps DDS on this machine (`bringup.one_host_environment`).
"""

import os
from pathlib import Path
import shutil
from typing import Callable, Dict, List, Tuple

from robot_swarm_orch.benchmarks.fleet.offload_rig import EDGE, OffloadRig, PERCEPTION
from robot_swarm_orch.benchmarks.subjects import BenchFailed
from robot_swarm_orch.benchmarks.text import publish
from robot_swarm_orch.util.metrics import Metrics

TICK_S_MAX, TRIP_S_MAX = 0.010, 0.030
_START_S = 120.0
_TOLD_S = 1.5  # processes tell their figures once a second
_RESULTS = ('asked', 'answered', 'missed', 'late', 'refused')

Figures = Dict[str, Dict[str, float]]


def run_bench(span_s: float, out: str, ray: str = '', workers: int = 1,
              as_json: bool = False) -> int:
    """Measure, write report.json into `out`, print it; 0 if the bounds held, else 1."""
    folder = Path(out).resolve()
    shutil.rmtree(folder / 'run', ignore_errors=True)
    rig = OffloadRig(folder / 'run', int(os.environ.get('ROS_DOMAIN_ID', 0)), dict(os.environ),
                     ray=ray, ray_cpu_workers=workers)
    try:
        if not rig.start(_START_S):
            raise BenchFailed(f'no offload request was answered within {_START_S:g} s')
        figures = {name: _span(rig, change, span_s) for name, change in _spans(rig)}
    finally:
        rig.close()
    report = {'spans': figures, 'broken': _broken(figures)}
    return publish(report, _lines(figures), folder, as_json)


def _spans(rig: OffloadRig) -> List[Tuple[str, Callable[[], object]]]:
    """Return what is done to the perception node, in turn."""
    supervisor = rig.supervisor

    def instead(how: str) -> Callable[[], None]:
        def answer() -> None:
            supervisor.kill(PERCEPTION)
            rig.answers = how
        return answer
    return [('well', lambda: None), ('killed', instead('none')),
            ('started again', lambda: supervisor.start(PERCEPTION)),
            ('200 ms late', instead('slow')), ('nonsense', instead('garbage'))]


def _span(rig: OffloadRig, change: Callable[[], object], span_s: float) -> Dict[str, float]:
    """Return the figures of the robot's process from a change on; before, all was well."""
    if not rig.supervisor.runs(PERCEPTION) and rig.answers != 'none':
        rig.answers = 'none'
        rig.supervisor.start(PERCEPTION)
        if not rig.go_on(_START_S, lambda: rig.figure('offload_open') == 0):
            raise BenchFailed(f'the robot did not resume offloading within {_START_S:g} s')
    rig.go_on(_TOLD_S)
    before = rig.told[EDGE]
    change()
    rig.go_on(span_s + _TOLD_S)
    since = rig.told[EDGE].since(before)
    return {**{name: since.counters.get(f'offloads.{name}', 0) for name in _RESULTS},
            'paused': rig.figure('offload_open'),
            'lanes blocked': since.counters.get('lanes_blocked', 0),
            'tick_p99_s': _quantile(since, 'tick_s', 0.99),
            **{f'answer_p{percent}_s': _quantile(since, 'offload_s', percent / 100.0)
               for percent in (50, 99)}}


def _quantile(metrics: Metrics, name: str, share: float) -> float:
    return metrics.histogram(name).quantile(share) or 0.0


def _broken(figures: Figures) -> List[str]:
    """Return which bounds broke."""
    broken = [f'{name}: p99 of {what} is {1e3 * span[key]:.1f} ms'
              for what, key, most_s in (('ticks', 'tick_p99_s', TICK_S_MAX),
                                        ('answers', 'answer_p99_s', TRIP_S_MAX))
              for name, span in figures.items() if span[key] > most_s]
    return broken + [f'{name}: the robot acted on an invalid response'
                     for name, span in figures.items() if span['lanes blocked']]


def _lines(figures: Figures) -> List[str]:
    """Return the report for people."""
    heads = (*_RESULTS, 'paused', 'lanes blocked')
    lines = [f'{"perception node":16}' + ''.join(f'{head:>{len(head) + 2}}' for head in heads)
             + '  tick p99  answer p50     p99 [ms]']
    for name, span in figures.items():
        lines.append(f'{name:16}' + ''.join(f'{span[head]:{len(head) + 2}.0f}' for head in heads)
                     + f'{1e3 * span["tick_p99_s"]:10.2f}{1e3 * span["answer_p50_s"]:12.2f}'
                     f'{1e3 * span["answer_p99_s"]:8.2f}')
    return lines + [f'BROKEN: {text}' for text in _broken(figures)]
