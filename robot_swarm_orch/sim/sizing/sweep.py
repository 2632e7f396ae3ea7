# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Executes the runs of a study and reports its progress."""

from concurrent.futures import BrokenExecutor, FIRST_COMPLETED, wait
from typing import Iterator, List

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.sizing.executors import Submit
from robot_swarm_orch.sim.sizing.measurement import COARSE, FINE, Measurement, PACED, SCARCE
from robot_swarm_orch.sim.sizing.search import next_runs
from robot_swarm_orch.sim.sizing.study import Study
from robot_swarm_orch.sim.sizing.summary import rows_of, summary
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import counted

_REPORT_S = 2.0
# What each kind of run is called, and the part of the progress bar that it usually takes.
_STAGES = {COARSE: ('Exploring fleet sizes', 0.0, 0.25), FINE: ('Measuring throughput', 0.25, 0.6),
           PACED: ('Measuring waiting times', 0.6, 0.9),
           SCARCE: ("Trying the site's own chargers", 0.9, 0.95)}


def sweep(study: Study, submit: Submit) -> Iterator[Document]:
    """
    Yield the progress after each run and every few seconds, and at last the `summary`.

    Progress has `stage` (text), `share` (0 to 1, an estimate), `runs` (completed), `target` and
    the `rows` so far. Raises ConfigError.
    """
    done: List[Measurement] = []
    share = 0.0
    while runs := next_runs(study, done):
        title, low, high = _STAGES[runs[0].kind]
        *smaller, largest = sorted(run.robots for run in runs)
        sizes = ', '.join((*map(str, smaller), counted(largest, 'robot')))
        low = share = max(low, share)
        high = low + 0.6 * (max(high, low) - low)  # another round of this kind may follow
        pending = {submit(study, run) for run in runs}
        while pending:
            yield {'stage': f'{title} with {sizes}', 'share': round(share, 3),
                   'runs': len(done), 'target': study.demand.rate, 'rows': rows_of(done)}
            ended, pending = wait(pending, _REPORT_S, FIRST_COMPLETED)
            try:
                done += [one.result() for one in ended]
            except BrokenExecutor as error:
                raise ConfigError('a simulation process was killed, probably for lack of memory: '
                                  'use fewer workers or a smaller largest fleet') from error
            done.sort(key=lambda one: one.run)
            share = high - (high - low) * len(pending) / len(runs)
    yield summary(study, done)
