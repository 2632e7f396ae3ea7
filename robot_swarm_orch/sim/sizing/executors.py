# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where the runs of a sweep execute: in a thread, in local processes, or on a Ray cluster."""

from concurrent.futures import Future, ProcessPoolExecutor, ThreadPoolExecutor
from contextlib import contextmanager
import gc
import multiprocessing
import os
import signal
import threading
from typing import Callable, Iterator

from robot_swarm_orch.coordinator.assignment.strategies import warm_up
from robot_swarm_orch.sim.sizing.measurement import measure, Measurement, Run
from robot_swarm_orch.sim.sizing.study import Study
from robot_swarm_orch.util import ray_pool
from robot_swarm_orch.util.fast_start import start_method

Submit = Callable[[Study, Run], 'Future[Measurement]']


@contextmanager
def executor(workers: int, ray: str = '') -> Iterator[Submit]:
    """
    Provide a function that starts a run.

    workers: local processes; 0 uses a thread, which needs less memory but cannot be interrupted.
    ray: the address of a cluster to use instead.
    """
    if ray:
        cluster = ray_pool.connect(ray)
        try:
            remote = cluster.remote(num_cpus=1)(_measure).remote
            yield lambda study, run: remote(study, run).future()
        finally:
            cluster.shutdown()
        return
    others = set(multiprocessing.active_children())
    if start_method() == 'fork':
        warm_up()  # Numba starts once, not in each worker
        gc.freeze()  # and workers never search its objects
    pool = ProcessPoolExecutor(workers, multiprocessing.get_context(start_method()),
                               _follow_parent) if workers else ThreadPoolExecutor(1)
    try:
        yield lambda study, run: pool.submit(_measure, study, run)
    except BaseException:
        for process in set(multiprocessing.active_children()) - others:
            process.kill()
        raise
    finally:
        pool.shutdown(wait=bool(workers), cancel_futures=True)


def _measure(study: Study, run: Run) -> Measurement:
    gc.collect()  # the fleet of the previous run
    gc.set_threshold(50_000, 50, 100)  # as in the processes of a fleet
    return measure(study, run)


def _follow_parent() -> None:
    """Leave Ctrl-C to the parent, and exit when it is gone, even if it was killed."""
    def watch() -> None:
        parent = multiprocessing.parent_process()
        assert parent is not None
        parent.join()
        os._exit(1)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=watch, daemon=True).start()
