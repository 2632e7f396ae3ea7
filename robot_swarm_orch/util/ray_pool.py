# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs work on a Ray cluster; the only module that connects to one."""

from collections import deque
from contextlib import contextmanager
import logging
import os
from pathlib import Path
from typing import Any, Callable, Deque, Dict, Iterable, Iterator, List, TypeVar

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.missing_packages import pip_install

LOCAL = 'local'
"""In place of an address: a cluster on this machine, for as long as it is needed."""
# Keeps a local cluster on this machine. Ray reads the first when it is imported, and then uses
# loopback. Even with usage statistics off, it asks the metadata services of three clouds where it
# runs, and has no switch for that: a proxy without a host fails those requests before they leave.
# Ray's workers run at nice 15 by default, where they miss every deadline on a busy machine.
_LOCAL_ENVIRONMENT = {'RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER': '0', 'RAY_USAGE_STATS_ENABLED': '0',
                      'http_proxy': 'http://', 'no_proxy': 'localhost,127.0.0.1',
                      'RAY_worker_niceness': '0'}

_Job = TypeVar('_Job')
_Result = TypeVar('_Result')


def connect(address: str) -> Any:
    """Return Ray, connected to a cluster, whose machines get this package; ConfigError if not."""
    with _environment(_LOCAL_ENVIRONMENT if address == LOCAL else {}):
        return _connect(address)


@contextmanager
def _environment(variables: Dict[str, str]) -> Iterator[None]:
    """Set environment variables for the processes that are started in the block."""
    before = {name: os.environ[name] for name in variables if name in os.environ}
    os.environ.update(variables)
    try:
        yield
    finally:
        for name in variables:
            os.environ.pop(name, None)
        os.environ.update(before)


def _connect(address: str) -> Any:
    """Import Ray and start or join the cluster."""
    try:
        import ray
    except ImportError as error:
        raise ConfigError(f'a Ray cluster is configured, but Ray cannot be imported ({error}): '
                          f'{pip_install("ray")}') from error
    package = str(Path(__file__).resolve().parents[1])
    options: Dict[str, Any] = ({'include_dashboard': False} if address == LOCAL else
                               {'address': address, 'runtime_env': {'py_modules': [package]}})
    try:
        ray.init(log_to_driver=False, logging_level=logging.ERROR, **options)
    except Exception as error:  # its errors have no common class but this
        raise ConfigError(f'the Ray cluster {address} cannot be reached, or does not start: '
                          f'{" ".join(str(error).split())[:200]}') from error
    return ray


def shared_out(address: str, run: Callable[[_Job], _Result], jobs: Iterable[_Job],
               workers: int) -> Iterator[_Result]:
    """
    Yield `run(job)` of each job, in their order; processes of a cluster share them.

    So many are under way at a time, or fewer if the cluster has no core for each.
    """
    ray = connect(address)
    begin = ray.remote(num_cpus=1)(_do).remote
    under_way: List[Any] = []
    results: Deque[Any] = deque()
    try:
        for job in jobs:
            if len(under_way) == workers:
                _, under_way = ray.wait(under_way)
                while results and results[0] not in under_way:
                    yield ray.get(results.popleft())
            results.append(begin(run, job))
            under_way.append(results[-1])
        while results:
            yield ray.get(results.popleft())
    finally:
        ray.shutdown()


def _do(run: Callable[[_Job], _Result], job: _Job) -> _Result:
    """Do one job, in a process of the cluster."""
    return run(job)
