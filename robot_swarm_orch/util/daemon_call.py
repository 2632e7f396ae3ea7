# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Calls that may wait for a disk without end, and must not keep the process from exiting."""

from concurrent.futures import Future
from threading import Thread
from typing import Callable, TypeVar

_Result = TypeVar('_Result')


def call_in_daemon(function: Callable[[], _Result]) -> 'Future[_Result]':
    """Call a function in a daemon thread of its own."""
    future: 'Future[_Result]' = Future()

    def run() -> None:
        try:
            future.set_result(function())
        except Exception as error:
            future.set_exception(error)
    future.set_running_or_notify_cancel()
    try:
        Thread(target=run, daemon=True).start()
    except RuntimeError as error:  # the system allows no more threads
        future.set_exception(error)
    return future
