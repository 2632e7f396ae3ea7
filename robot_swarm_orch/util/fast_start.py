# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Shortens the start of nodes, and of commands that contact a fleet.

Programs that only import this package are not affected.
"""

import gc
import os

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


def _shorten_imports() -> None:
    gc.set_threshold(200_000)  # imports leave no garbage to collect
