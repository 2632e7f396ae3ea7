# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench offload`: offloaded inference with a failing, slow or faulty perception node."""

import os
from pathlib import Path
import shutil
from typing import Callable, Dict, List, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import OffloadOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.fleet.offload_rig import EDGE, OffloadRig, PERCEPTION
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.metrics import Metrics

TICK_S_MAX, TRIP_S_MAX = 0.010, 0.030
_START_S = 120.0
_TOLD_S = 1.5  # processes tell their figures once a second
_RESULTS = ('asked', 'answered', 'missed', 'late', 'refused')

Figures = Dict[str, Dict[str, float]]


def build_report(options: OffloadOptions, folder: Path) -> Document:
    """Measure a span after each fault."""
    shutil.rmtree(folder / 'run', ignore_errors=True)
    with OffloadRig(folder / 'run', int(os.environ.get('ROS_DOMAIN_ID', 0)), dict(os.environ),
                    ray=options.ray, ray_cpu_workers=options.workers) as rig:
        if not rig.start(_START_S):
            raise BenchFailed(f'no offload request was answered within {_START_S:g} s')
        figures = {name: _span(rig, change, options.span_s) for name, change in _spans(rig)}
    return {'spans': figures, 'broken': _broken(figures)}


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
    return [line for name, span in figures.items() for line in (
        *above(f'{name}, p99 of ticks', span['tick_p99_s'], TICK_S_MAX, ' s'),
        *above(f'{name}, p99 of answers', span['answer_p99_s'], TRIP_S_MAX, ' s'),
        *above(f'{name}, invalid responses that the robot acted on', span['lanes blocked']))]
