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

CLEANUP_S = 30  # from the request to stop until the node has closed its files and child processes
DESTRUCTORS_S = 5  # from then until the process is gone
_STDERR = 2
_SIGEV_THREAD = 2


class _Notification(ctypes.Structure):
    """Linux's `struct sigevent`, with room for its padding."""

    _fields_ = [('argument', ctypes.c_void_p), ('signal', ctypes.c_int), ('kind', ctypes.c_int),
                ('function', ctypes.c_void_p), ('rest', ctypes.c_byte * 64)]


def limit_cleanup() -> None:
    """Print all stacks and exit with status 1 if Python still runs after CLEANUP_S."""
    faulthandler.dump_traceback_later(CLEANUP_S, file=_STDERR, exit=True)


def limit_destructors(status: int) -> None:
    """Once this process begins to exit, end it with `status` if that takes over DESTRUCTORS_S."""
    atexit.unregister(_start_timer)
    atexit.register(_start_timer, status)


def _start_timer(status: int) -> None:
    """Have a POSIX timer call `_exit`. A signal would lose the status, which decides a restart."""
    libc, timer = ctypes.CDLL('librt.so.1', use_errno=True), ctypes.c_void_p()
    notification = _Notification(status, 0, _SIGEV_THREAD,
                                 ctypes.cast(libc['_exit'], ctypes.c_void_p))
    once = (ctypes.c_long * 4)(0, 0, DESTRUCTORS_S, 0)  # struct itimerspec
    if (libc.timer_create(time.CLOCK_MONOTONIC, ctypes.byref(notification), ctypes.byref(timer))
            or libc.timer_settime(timer, 0, once, None)):
        raise OSError(ctypes.get_errno(), 'cannot start the timer that limits the exit')
