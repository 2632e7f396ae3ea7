# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Time limits for the end of a process.

A DDS participant that outlives Python is deleted by a static destructor. That tells its peers and
frees its shared memory, so it should run, but in Fast DDS it can spin for ever. No Python code
runs by then, so both limits are kept by threads of C code.
"""

import atexit
import ctypes
import faulthandler
import time
from typing import Optional

# From the start of a shutdown until the process is gone. The systemd units in deploy/ send SIGKILL
# after 10 s, as Docker does by default.
SHUTDOWN_S = 9.0
DESTRUCTORS_S = 5.0  # of that, after the node has closed its files and child processes
EXIT_HUNG = 1
_STACKS_S = 0.5  # the stacks are printed this long before the end
_STDERR = 2
_TIMER_ABSTIME = 1
_SIGEV_THREAD = 2


class _Notification(ctypes.Structure):
    """Linux's `struct sigevent`, with room for its padding."""

    _fields_ = [('argument', ctypes.c_void_p), ('signal', ctypes.c_int), ('kind', ctypes.c_int),
                ('function', ctypes.c_void_p), ('rest', ctypes.c_byte * 64)]


class ExitDeadline:
    """Ends this process if its shutdown hangs."""

    def __init__(self) -> None:
        """Set no limit yet."""
        self._libc = ctypes.CDLL('librt.so.1')
        self._end_s: Optional[float] = None
        self._timer: Optional[ctypes.c_void_p] = None

    def start(self, status: int = EXIT_HUNG) -> float:
        """Print all stacks and exit with `status` SHUTDOWN_S after the first call; return when."""
        if self._end_s is None:
            self._end_s = time.monotonic() + SHUTDOWN_S
            has_timer = self._exit_at(self._end_s, status)
            faulthandler.dump_traceback_later(SHUTDOWN_S - _STACKS_S, file=_STDERR,
                                              exit=not has_timer)
        return self._end_s

    def limit_destructors(self, status: int) -> None:
        """Once Python begins to exit, end with `status` after DESTRUCTORS_S at the latest."""
        end_s = self.start()
        atexit.register(
            lambda: self._exit_at(min(end_s, time.monotonic() + DESTRUCTORS_S), status))

    def _exit_at(self, end_s: float, status: int) -> bool:
        """
        Replace the POSIX timer that calls `_exit`; return whether the system allowed that.

        A signal would lose the status, which decides a restart.
        """
        libc, timer = self._libc, ctypes.c_void_p()
        event = _Notification(status, 0, _SIGEV_THREAD,
                              ctypes.cast(libc['_exit'], ctypes.c_void_p))
        once = (ctypes.c_long * 4)(0, 0, *divmod(int(1e9 * end_s), 10**9))  # struct itimerspec
        if (libc.timer_create(time.CLOCK_MONOTONIC, ctypes.byref(event), ctypes.byref(timer))
                or libc.timer_settime(timer, _TIMER_ABSTIME, once, None)):
            return False
        if self._timer is not None:
            libc.timer_delete(self._timer)
        self._timer = timer
        return True
