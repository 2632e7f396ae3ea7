# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gazebo's window for the duration of a demo, which goes on if the window closes."""

from contextlib import contextmanager, suppress
import os
from pathlib import Path
import signal
import subprocess
import sys
import threading
from typing import Iterator

from robot_swarm_orch.operations.bringup.supervisor import TETHER
from robot_swarm_orch.sim.gazebo.gui import window_command


@contextmanager
def gazebo_window(log: Path) -> Iterator[None]:
    """Start the window, which waits for the server; ConfigError if it cannot open."""
    command, variables = window_command('--gazebo-window', '--physics gazebo')
    with open(log, 'wb') as output:
        window = subprocess.Popen(
            [sys.executable, '-I', '-S', TETHER, str(os.getpid()), *command],
            env={**os.environ, **variables}, stdin=subprocess.DEVNULL, stdout=output,
            stderr=subprocess.STDOUT)
    ending = threading.Event()

    def report_exit() -> None:
        window.wait()
        if not ending.is_set():
            print(f"Gazebo's window has closed, and the demo continues; its output is in {log}",
                  flush=True)

    watcher = threading.Thread(target=report_exit, daemon=True)
    watcher.start()
    try:
        yield
    finally:
        ending.set()
        if window.returncode is None:
            window.kill()  # it may not lead its group yet
            with suppress(ProcessLookupError):
                os.killpg(window.pid, signal.SIGKILL)  # gz runs the window as its child
        watcher.join()
