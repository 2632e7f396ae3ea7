# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Shortens the start of nodes, and of commands that contact or simulate a fleet.

Programs that only import this package are not affected.
"""

from contextlib import contextmanager, suppress
import gc
import os
from typing import Iterator

_USUAL_THRESHOLDS = gc.get_threshold()
_program = ''


def prepare(program: str) -> None:
    """Call it before the slow imports, with the name of the program that this process runs."""
    global _program
    _program = program
    if program.endswith(('edge_node', 'sim_node')):
        os.environ.setdefault('NUMBA_DISABLE_JIT', '1')  # as the launch files do: `compiled.py`
    if program.endswith('_node'):
        _shorten_imports()  # the node sets its own thresholds once it is configured


def before_client_imports() -> None:
    """Call it before `swarm` imports ROS."""
    if _program == 'swarm':
        _shorten_imports()


def after_client_imports() -> None:
    """Collect garbage as usual again, but never search the modules, not even at exit."""
    if _program == 'swarm':
        gc.freeze()
        gc.set_threshold(*_USUAL_THRESHOLDS)


@contextmanager
def simulator_imports() -> Iterator[None]:
    """Wrap the imports of a `swarm` command that runs a fleet in virtual time."""
    if _program == 'swarm':
        _shorten_imports()
    yield
    if _program == 'swarm':
        gc.freeze()
        gc.set_threshold(50_000, 50, 100)  # as in the processes of a fleet


def start_method() -> str:
    """Return how to start workers: a fork needs no imports, but is safe only without threads."""
    with suppress(OSError):
        if _program == 'swarm' and len(os.listdir('/proc/self/task')) == 1:
            return 'fork'
    return 'spawn'


def _shorten_imports() -> None:
    gc.set_threshold(200_000)  # imports leave no garbage to collect
    os.environ.setdefault('OPENBLAS_NUM_THREADS', '1')  # more would only spin
