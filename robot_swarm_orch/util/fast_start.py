# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shortens the start of an edge node. Programs that only import this package are not affected."""

import gc
import os

# SciPy does `from numpy import *`, which would load a Fortran wrapper generator and unittest.
_UNUSED_IN_NUMPY = ('f2py', 'testing', 'ma', 'polynomial', 'ctypeslib')


def prepare(program: str) -> None:
    """Call it before the slow imports, with the name of the program that this process runs."""
    if not program.endswith('edge_node'):
        return
    # Imports leave no garbage to collect. The node sets its own thresholds once it is configured.
    gc.set_threshold(200_000)
    os.environ.setdefault('NUMBA_DISABLE_JIT', '1')  # as the launch files do: `compiled.py`
    import numpy
    numpy.__all__[:] = [name for name in numpy.__all__ if name not in _UNUSED_IN_NUMPY]
