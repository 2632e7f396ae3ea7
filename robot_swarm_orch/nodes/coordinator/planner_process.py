# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the traffic planner in a process of its own, so that it cannot hold up consensus."""

from concurrent.futures import Future, ThreadPoolExecutor
from math import inf
from multiprocessing.connection import Connection
import pickle
import subprocess
from threading import Lock
from time import monotonic
from typing import Callable, Optional, Tuple, Union

from robot_swarm_orch.nodes.coordinator import planner_worker
from robot_swarm_orch.nodes.coordinator.child_process import exit_text, start_child
from robot_swarm_orch.routing.schedule.errands import Plan, Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves

_START_S, _ANSWER_S, _ANSWER_PER_ROBOT_S = 180.0, 10.0, 0.2
"""The process is replaced if its start, which may compile, or a plan takes this long [s]."""

_RETRY_S, _RETRY_MAX_S = 1.0, 60.0
"""The pause before a restart doubles from the first time to the second, until a plan comes [s]."""

_UNUSED_S = 5.0
"""A caller that has not polled for so long needs no planner, as when it no longer leads [s]."""

_Answer = Union[Plan, str, None]


class PlannerError(Exception):
    """The planner has raised an exception; the text is its traceback."""


class PlannerProcess:
    """A `PlanRunner` that starts its process when first needed; a thread does all the waiting."""

    def __init__(self, warn: Callable[[str], None], clock: Callable[[], float] = monotonic):
        """warn: is told why the process is replaced."""
        self._warn, self._clock = warn, clock
        self._failure, self._polled_s = '', -inf
        self._thread = ThreadPoolExecutor(1, 'planner')
        self._lock, self._is_closed = Lock(), False
        self._worker: Optional[Tuple[subprocess.Popen, Connection]] = None
        self._moves: Optional[TimedMoves] = None  # of the site that the process was sent
        self._call: Optional[Future[_Answer]] = None
        self._due_s, self._retry_s, self._pause_s = inf, -inf, _RETRY_S

    @property
    def failure(self) -> str:
        """Return the last warning; '' if a plan has come since, or none is needed."""
        return self._failure if self._clock() < self._polled_s + _UNUSED_S else ''

    def is_ready(self, open_moves: OpenMoves) -> bool:
        """Return whether a plan can begin; send the site first if the process lacks it."""
        if self._call is not None or self._clock() < self._retry_s:
            return False
        if self._moves is not open_moves.moves:
            self._send((open_moves.moves.site, open_moves.moves.robot), _START_S)
            self._moves = open_moves.moves
        return self._call is None

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        """Begin a plan."""
        self._send(snapshot, max(_ANSWER_S, _ANSWER_PER_ROBOT_S * len(snapshot.errands)))

    def take(self) -> Optional[Plan]:
        """Return the plan once it has come; raises PlannerError."""
        call, self._polled_s = self._call, self._clock()
        if call is None or not call.done() and self._clock() < self._due_s:
            return None
        self._call = None
        if not call.done() or call.exception():
            self._replace(f'has ended ({call.exception()})' if call.done() else 'does not answer')
            return None
        answer = call.result()
        if isinstance(answer, str):
            raise PlannerError(answer)
        if answer is not None:
            self._pause_s, self._failure = _RETRY_S, ''
        return answer

    def close(self) -> None:
        """End the process and the thread."""
        with self._lock:
            self._is_closed = True
            self._kill()
        self._thread.shutdown()
        self._reap()

    def _send(self, request: object, limit_s: float) -> None:
        # Not pickled in the thread: the caller goes on to fill the site's caches.
        self._call = self._thread.submit(self._exchange, pickle.dumps(request))
        self._due_s = self._clock() + limit_s

    def _replace(self, why: str) -> None:
        self._failure = (
            f'the traffic planner {why}; robots plan their own routes until it has restarted. If '
            'this repeats, check the free memory and CPU of this coordinator')
        self._warn(self._failure)
        self._kill()
        self._thread.submit(self._reap)
        self._moves, self._retry_s = None, self._clock() + self._pause_s
        self._pause_s = min(2.0 * self._pause_s, _RETRY_MAX_S)

    def _kill(self) -> None:
        if running := self._worker:
            running[0].kill()

    def _reap(self) -> None:
        if self._worker:
            (process, connection), self._worker = self._worker, None
            process.kill()
            process.wait()
            connection.close()

    def _exchange(self, request: bytes) -> _Answer:
        with self._lock:
            if self._is_closed:
                return None
            process, connection = self._worker = self._worker or _started()
        try:
            connection.send_bytes(request)
            answer: _Answer = connection.recv()
        except (EOFError, ConnectionError) as error:
            status = process.wait()  # if it hangs instead, `take` kills it
            raise ChildProcessError(exit_text(status)) from error
        return answer


def _started() -> Tuple[subprocess.Popen, Connection]:
    """Start a process that dies with this thread, and uses Numba even if this one does not."""
    process, (connection,) = start_child(planner_worker.__name__, NUMBA_DISABLE_JIT='0')
    return process, connection
