# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moves the event log and the stop record of a large fleet out of the coordinator's process.

Writing and querying them is Python code, which competes with consensus for the interpreter lock.
A process of their own costs memory and time to start, so a small fleet gets none.

Whenever no process is ready, the calling threads do the work themselves. A call during which the
process ends is repeated there. So nothing is lost or left waiting, provided that the calls may be
repeated and that the objects keep all that matters in their files.
"""

from contextlib import suppress
from io import BytesIO
from math import inf
from multiprocessing.connection import Connection
import pickle
import subprocess
from threading import Event, Lock, Thread
from time import monotonic
from typing import Any, Callable, Generic, List, NamedTuple, Optional, Protocol, TypeVar

from robot_swarm_orch.about import version
from robot_swarm_orch.nodes.coordinator.child_process import exit_text, start_child

ROBOTS_MIN = 200
"""A fleet of so many enrolled robots gets the process."""

_MODULE = 'robot_swarm_orch.nodes.coordinator.record_worker'
_VERSION = version()  # read once: an upgrade replaces the files while this code runs

_START_S, _CALL_S, _END_S = 180.0, 30.0, 2.0
"""The process is killed if its start, a call, or its end takes this long [s]."""

_RETRY_S, _RETRY_MAX_S = 1.0, 60.0
"""The pause before a restart doubles from the first time to the second [s]."""

_WATCH_PERIOD_S = 0.25


class _Closable(Protocol):

    def close(self) -> None:
        """Close the files."""


_Object = TypeVar('_Object', bound=_Closable)
_Result = TypeVar('_Result')


class _Worker(NamedTuple):
    """A process that is ready, with a connection for each object."""

    process: subprocess.Popen
    connections: List[Connection]


class RecordProcess:
    """Starts, watches and restarts the process; `failure` says why none runs, or is ''."""

    def __init__(self, clock: Callable[[], float] = monotonic):
        """Start nothing yet."""
        self.failure, self.clock = '', clock
        self.worker: Optional[_Worker] = None
        self._hosted: List['Hosted[Any]'] = []
        self._thread: Optional[Thread] = None
        self._lock, self._closed = Lock(), Event()
        self._process: Optional[subprocess.Popen] = None
        self._why_killed = ''

    def add(self, hosted: 'Hosted[Any]') -> int:
        """Return the number of an object's connection; all are added before the first `note`."""
        self._hosted.append(hosted)
        return len(self._hosted) - 1

    def note_fleet(self, robots: int) -> None:
        """Start the process once the fleet is large enough; it then stays."""
        if robots >= ROBOTS_MIN and self._thread is None:
            self._thread = Thread(target=self._supervise, name='record process', daemon=True)
            self._thread.start()

    def close(self) -> None:
        """Let the process finish its calls and close its files; callers go on without it."""
        self._closed.set()
        if self._thread is not None:
            self._thread.join(2.0 * _END_S)

    def kill(self, process: subprocess.Popen, why: str) -> None:
        """End a process, and wait until it can no longer write."""
        with self._lock:
            if process is self._process and process.poll() is None:
                self._why_killed = self._why_killed or why
        process.kill()
        process.wait()

    def _supervise(self) -> None:
        """Run one process after another; each dies with this thread."""
        pause_s = _RETRY_S
        while True:
            began_s = self.clock()
            try:
                why = self._run_once()
            except OSError as error:
                why = f'cannot be started ({error})'
            if self.clock() - began_s > _RETRY_MAX_S:
                pause_s = _RETRY_S
            if self._closed.is_set():
                return
            self.failure = (
                f'the process of the event log and the stop record {why}; the coordinator does '
                'its work until it has restarted. If this repeats, check the free memory and the '
                'disk of this coordinator')
            if self._closed.wait(pause_s):
                return
            pause_s = min(2.0 * pause_s, _RETRY_MAX_S)

    def _run_once(self) -> str:
        """Start a process, and return what has become of it."""
        process, connections = start_child(_MODULE, len(self._hosted))
        with self._lock:
            self._process, self._why_killed = process, ''
        try:
            if self._becomes_ready(process, connections[0]):
                self.failure, self.worker = '', _Worker(process, connections)
                self._watch(process)
        finally:
            self.kill(process, '')
            self.worker = None
        return self._why_killed or f'has ended ({exit_text(process.returncode)})'

    def _becomes_ready(self, process: subprocess.Popen, connection: Connection) -> bool:
        until_s = self.clock() + _START_S
        while not connection.poll(_WATCH_PERIOD_S):
            if self._closed.is_set() or self.clock() > until_s:
                self.kill(process, 'does not start')
                return False
        with suppress(EOFError, ConnectionError):
            if (theirs := connection.recv()) == _VERSION:
                return True
            self.kill(process, f'is of version {theirs}: restart the coordinator after an upgrade')
        _await_end(process)
        return False

    def _watch(self, process: subprocess.Popen) -> None:
        while process.poll() is None:
            if self._closed.wait(_WATCH_PERIOD_S):
                process.terminate()
                _await_end(process)
                return
            if self.clock() - min(one.calling_since_s for one in self._hosted) > _CALL_S:
                self.kill(process, 'does not answer')


def _await_end(process: subprocess.Popen) -> None:
    with suppress(subprocess.TimeoutExpired):
        process.wait(_END_S)


class Hosted(Generic[_Object]):
    """An object that lives in the process while one is ready, else here. One thread calls it."""

    def __init__(self, host: Optional[RecordProcess], make: Callable[[], _Object]):
        """make: is pickled and called anew wherever the object moves to."""
        self.calling_since_s = inf
        self._host, self._make = host, make
        self._here: Optional[_Object] = None
        self._made_in: Optional[_Worker] = None
        self._number = host.add(self) if host else 0

    def call(self, function: Callable[..., _Result], *arguments: object) -> _Result:
        """Return `function(the object, *arguments)`; it may be called twice."""
        host = self._host
        if host and (worker := host.worker) and worker.process.poll() is None:
            self.close()
            self.calling_since_s = host.clock()
            try:
                result: _Result = self._call_there(worker, function, arguments)
                return result
            except (EOFError, OSError):  # it is ending, and may be closing its files
                _await_end(worker.process)
                host.kill(worker.process, 'does not answer')
            except Exception as error:
                host.kill(worker.process, f'cannot be used (internal error: {error!r})')
            finally:
                self.calling_since_s = inf
        if self._here is None:
            self._here = self._make()
        return function(self._here, *arguments)

    def close(self) -> None:
        """Close the object if it is here; the process closes its own."""
        here, self._here = self._here, None
        if here is not None:
            here.close()

    def _call_there(self, worker: _Worker, function: Callable[..., object],
                    arguments: tuple) -> Any:
        connection = worker.connections[self._number]
        if self._made_in is not worker:
            connection.send_bytes(_pickled(self._make))
            self._made_in = worker
        connection.send_bytes(_pickled((function, arguments)))
        return connection.recv()


class _Buffer(BytesIO):

    def write(self, data: Any) -> int:
        """Run as Python code, so that other threads get their turn during a long pickling."""
        return super().write(data)


def _pickled(value: object) -> bytes:
    buffer = _Buffer()
    pickle.dump(value, buffer)
    return buffer.getvalue()
