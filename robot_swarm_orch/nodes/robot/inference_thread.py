# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs inference on a thread of its own, so that a model that hangs cannot hold up a control tick.

A model's buffers are shared by the robots of a process, so they share its thread, too.
"""

from concurrent.futures import Future
from queue import SimpleQueue
from threading import Thread
from typing import Any, Callable, Optional, Tuple
import weakref

_Job = Tuple['Future[Any]', Callable[[], Any]]
_THREADS: 'weakref.WeakKeyDictionary[Any, InferenceThread]' = weakref.WeakKeyDictionary()


class InferenceThread:
    """Runs functions one after the other. Unlike an executor, it never delays the exit."""

    def __init__(self, name: str = 'inference') -> None:
        """Start the thread; it ends when this object is collected."""
        self._jobs: 'SimpleQueue[Optional[_Job]]' = SimpleQueue()
        self._last: Optional['Future[Any]'] = None
        Thread(target=_run, args=(self._jobs,), name=name, daemon=True).start()
        weakref.finalize(self, self._jobs.put, None)

    @property
    def is_idle(self) -> bool:
        """Return whether a function that is submitted now starts at once."""
        return self._last is None or self._last.done()

    def submit(self, function: Callable[[], Any]) -> 'Future[Any]':
        """Return the future result of a function."""
        future: 'Future[Any]' = Future()
        self._last = future
        self._jobs.put((future, function))
        return future


def thread_of(model: Any) -> InferenceThread:
    """Return the thread of all who use a model."""
    if model not in _THREADS:
        _THREADS[model] = InferenceThread()
    return _THREADS[model]


def _run(jobs: 'SimpleQueue[Optional[_Job]]') -> None:
    while (job := jobs.get()) is not None:
        try:
            job[0].set_result(job[1]())
        except Exception as error:  # those of ONNX Runtime have no class in common
            job[0].set_exception(error.with_traceback(None))
        del job  # it refers to the model
