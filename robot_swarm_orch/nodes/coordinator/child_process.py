# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Starts the helper processes of a coordinator."""

from contextlib import ExitStack
from multiprocessing.connection import Connection, Pipe
import os
import subprocess
import sys
from typing import List, Tuple

from robot_swarm_orch.util import tether


def start_child(module: str, connections: int = 1,
                **environment: str) -> Tuple[subprocess.Popen, List[Connection]]:
    """Run `python -m MODULE FD ...`, which dies with the calling thread."""
    pipes = [Pipe() for _ in range(connections)]
    with ExitStack() as stack:
        theirs = [stack.enter_context(end).fileno() for _, end in pipes]
        return subprocess.Popen(
            [sys.executable, tether.__file__, str(os.getpid()), sys.executable, '-m', module,
             *map(str, theirs)], stdin=subprocess.DEVNULL, stdout=2, pass_fds=theirs,
            env={**os.environ, 'OPENBLAS_NUM_THREADS': '1', **environment}
        ), [end for end, _ in pipes]


def exit_text(status: int) -> str:
    """Return how a process has ended, given its `returncode`."""
    return f'killed by signal {-status}' if status < 0 else f'exit status {status}'
