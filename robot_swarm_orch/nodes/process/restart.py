# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Replaces this process by a new run of its command: same process id, no supervisor needed."""

import atexit
from contextlib import suppress
import os
import sys
from typing import Callable


def restart_at_exit(is_cancelled: Callable[[], bool]) -> None:
    """Run the command again once the program has cleaned up, unless it is asked to end by then."""
    def restart() -> None:
        # Fast DDS leaves its sockets open across exec, where they would hold its ports.
        for descriptor in map(int, os.listdir('/proc/self/fd')):
            if descriptor > 2:
                with suppress(OSError):
                    os.set_inheritable(descriptor, False)
        for stream in (sys.stdout, sys.stderr):
            with suppress(OSError, ValueError):
                stream.flush()
        if not is_cancelled():
            os.execv(sys.executable, [sys.executable, *sys.orig_argv[1:]])
    atexit.register(restart)
