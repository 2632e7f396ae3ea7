# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs `python -m MODULE` as a fork of a process that has done the imports.

Importing takes a node or a command more CPU time than most tests let it run. A fork is a process
like any other, with its own environment, signals and exit code, and it dies with the test process.
The server never initializes ROS. A fork skips the interpreter's teardown and C exit handlers: that
of the tracing library in ROS crashes, since it cancels threads that only the server has.
"""

import atexit
from contextlib import suppress
from functools import lru_cache
import gc
from importlib import import_module
import json
import os
import pkgutil
import runpy
import select
import signal
import socket
import subprocess
import sys
from threading import Thread
import traceback
from typing import IO, Mapping, NoReturn, Optional, Sequence

# What programs import only once they run; a package stands for all of its modules.
LATE_IMPORTS = {
    'robot_swarm_orch.cli': ('robot_swarm_orch.cli.verbs',),
    'robot_swarm_orch.nodes.gateway_node': ('robot_swarm_orch.gateway.app',
                                            'robot_swarm_orch.gateway.server'),
    'robot_swarm_orch.nodes.sim_node': ('robot_swarm_orch.sim.world',)}
_REQUEST_BYTES_MAX = 1 << 20


class ForkedProcess:
    """A running module, with the part of `subprocess.Popen` that tests use."""

    cpu_s = 0.0
    """CPU time of all forks that have ended; `os.times` misses it, since they are no children."""

    def __init__(self, module: str, arguments: Sequence[object], environment: Mapping[str, str],
                 stdout: IO[str], stderr: Optional[IO[str]] = None,
                 source: Optional[str] = None) -> None:
        """
        Start it; without `stderr`, both streams go to `stdout`.

        source: a program that runs in place of the module, such as one that plants a bug in it.
        """
        self.args = [module, *map(str, arguments)]
        self.returncode: Optional[int] = None
        self._link, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
        with theirs:
            request = json.dumps([self.args, dict(environment), os.getcwd(), source])
            socket.send_fds(_server(), [request.encode()],
                            [theirs.fileno(), stdout.fileno(), (stderr or stdout).fileno()])
        self.pid = int(self._link.recv(64))

    def poll(self, timeout: Optional[float] = 0.0) -> Optional[int]:
        """Return the exit code, None while it runs."""
        if self.returncode is None:
            ended = select.poll()
            ended.register(self._link, select.POLLIN)
            if ended.poll(None if timeout is None else 1e3 * timeout):
                with self._link:
                    self.returncode, cpu_s = json.loads(self._link.recv(64))
                ForkedProcess.cpu_s += cpu_s
        return self.returncode

    def wait(self, timeout: Optional[float] = None) -> int:
        """Return the exit code, or raise TimeoutExpired."""
        code = self.poll(timeout)
        if code is None:
            raise subprocess.TimeoutExpired(self.args, timeout or 0.0)
        return code

    def send_signal(self, number: int) -> None:
        """Send a signal, unless it has ended."""
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def kill(self) -> None:
        """Send SIGKILL."""
        self.send_signal(signal.SIGKILL)


@lru_cache(maxsize=None)
def _server() -> socket.socket:
    """Start the server of this process; it ends when its socket is closed."""
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with theirs:
        server = subprocess.Popen(
            [sys.executable, __file__, str(theirs.fileno())], pass_fds=[theirs.fileno()],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            env={**os.environ, 'NUMBA_DISABLE_JIT': '1'})  # as bring-up starts the nodes
    atexit.register(server.wait)
    atexit.register(ours.shutdown, socket.SHUT_RDWR)
    return ours


def _preload(module: str) -> None:
    """Import what a program needs. One that cannot be imported says so itself, in its fork."""
    gc.disable()
    with suppress(Exception):
        for name in (module, *LATE_IMPORTS.get(module, ())):
            path = getattr(import_module(name), '__path__', ()) if name != module else ()
            for found in pkgutil.iter_modules(path, f'{name}.'):
                import_module(found.name)
    gc.freeze()
    gc.enable()


def _watch(pid: int, link: socket.socket) -> None:
    """Tell the test the id of a fork and how it ends; kill it if the test is gone first."""
    def kill_orphan() -> None:
        with suppress(OSError):
            link.recv(1)
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)

    signal.signal(signal.SIGINT, signal.SIG_IGN)
    link.send(str(pid).encode())
    Thread(target=kill_orphan, daemon=True).start()
    _, status, usage = os.wait4(pid, 0)
    link.send(json.dumps([os.waitstatus_to_exitcode(status),
                          usage.ru_utime + usage.ru_stime]).encode())


def _serve(requests: socket.socket) -> None:
    """Fork for each request, until the test process is gone."""
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    while True:
        request, descriptors, _, _ = socket.recv_fds(requests, _REQUEST_BYTES_MAX, 3)
        if not request:
            os._exit(0)
        arguments, environment, folder, source = json.loads(request)
        _preload(arguments[0])
        if not os.fork():
            break
        for descriptor in descriptors:
            os.close(descriptor)
    requests.close()
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    link, stdout, stderr = descriptors
    pid = os.fork()
    if pid:
        try:
            _watch(pid, socket.socket(fileno=link))
        finally:
            os._exit(0)
    os.dup2(stdout, 1)
    os.dup2(stderr, 2)
    for descriptor in descriptors:
        os.close(descriptor)
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.argv = arguments
    if not hasattr(sys.modules.get(arguments[0]), '__path__'):
        sys.modules.pop(arguments[0], None)  # else runpy warns
    _run(arguments[0], source)


def _run(module: str, source: Optional[str]) -> NoReturn:
    """Run a module, and exit with the code that the interpreter would."""
    code: object = 0
    try:
        if source is None:
            runpy.run_module(module, run_name='__main__', alter_sys=True)
        else:
            exec(source, {'__name__': '__main__'})
    except SystemExit as request:
        code = request.code or 0
    except BaseException:
        code = traceback.format_exc()
    if not isinstance(code, int):
        print(code, file=sys.stderr)
        code = 1
    atexit._run_exitfuncs()
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code)


if __name__ == '__main__':
    _serve(socket.socket(fileno=int(sys.argv[1])))
