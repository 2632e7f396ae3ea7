# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Shortens the start of nodes, and of commands that contact or simulate a fleet.

Programs that only import this package are not affected.
"""

from contextlib import contextmanager, suppress
import gc
from importlib import import_module
import os
import sys
from typing import Any, Dict, Iterator

_USUAL_THRESHOLDS = gc.get_threshold()
_MESSAGE_GENERATOR = 'rosidl_generator_py.generate_py_impl'
_NUMPY_TOOLS = ('f2py', 'testing')
_program = ''


def prepare(program: str) -> None:
    """Call it before the slow imports, with the name of the program that this process runs."""
    global _program
    _program = program
    if program.endswith(('edge_node', 'sim_node')):
        os.environ.setdefault('NUMBA_DISABLE_JIT', '1')  # as the launch files do: `compiled.py`
    if program.endswith('_node'):
        _shorten_imports()  # the node sets its own thresholds once it is configured


def skip_unused_imports() -> None:
    """Keep a node's libraries from importing their development tools; call it after `prepare`."""
    if not _program.endswith('_node'):
        return
    # Message types import this package, which does without its code generator if that fails.
    modules: Dict[str, Any] = sys.modules
    modules[_MESSAGE_GENERATOR] = None
    with suppress(ImportError):
        import_module('rosidl_generator_py')
    del modules[_MESSAGE_GENERATOR]
    # SciPy runs `from numpy import *`. These modules still load when they are used.
    with suppress(ImportError):  # the node's own import reports it
        numpy: Any = import_module('numpy')
        numpy.__all__ = [name for name in numpy.__all__ if name not in _NUMPY_TOOLS]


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
