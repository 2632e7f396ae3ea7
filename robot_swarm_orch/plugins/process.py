# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Calls a plugin in a process of its own, so that it cannot block or crash the coordinator."""

import json
import os
import pickle
import socket
import subprocess
import sys
from time import monotonic
from typing import Callable, Optional, Protocol
from weakref import finalize

from robot_swarm_orch.util import tether
from robot_swarm_orch.util.documents import Document

_REPLY_MAX = 1 << 20


class PluginGone(Exception):
    """The process has ended, or cannot be used any more."""


class Runner(Protocol):
    """What runs one plugin: a `PluginProcess`, or its stand-in in `swarm verify`."""

    def send(self, arguments: tuple) -> None:
        """Queue a call."""

    def receive(self, timeout_s: float) -> Optional[Document]:
        """Return the next reply, or None if it does not come in time; raises PluginGone."""

    def kill(self) -> None:
        """End the plugin without waiting for it."""

    @property
    def close(self) -> Callable[[], object]:
        """Return the function that ends the plugin and waits for it."""


class PluginProcess:
    """One `worker.py`; its first reply says whether the plugin was loaded."""

    def __init__(self, target: str):
        """Start the process for `module:name`; it dies with this one."""
        self._socket, theirs = socket.socketpair()
        with theirs:
            # What a plugin prints goes to stderr, since stdout may carry a command's JSON.
            self._process = subprocess.Popen(
                [sys.executable, tether.__file__, str(os.getpid()), sys.executable, '-u', '-m',
                 'robot_swarm_orch.plugins.worker', str(theirs.fileno()), target],
                stdin=subprocess.DEVNULL, stdout=2, pass_fds=[theirs.fileno()])
        self._unsent, self._received = memoryview(b''), b''
        self.close = finalize(self, _end, self._process, self._socket)
        """Ends the process and waits for it; also when this object is dropped."""

    def send(self, arguments: tuple) -> None:
        """Queue a call; `receive` transmits it."""
        self._unsent = memoryview(pickle.dumps(arguments))

    def receive(self, timeout_s: float) -> Optional[Document]:
        """Return the next reply, or None if it does not come in time; raises PluginGone."""
        end_s = monotonic() + timeout_s
        try:
            while not self._received.endswith(b'\n'):
                self._socket.settimeout(max(0.0, end_s - monotonic()))
                if self._unsent:
                    self._unsent = self._unsent[self._socket.send(self._unsent):]
                    continue
                more = self._socket.recv(_REPLY_MAX)
                if not more:
                    raise PluginGone('its process ended')
                self._received += more
                if len(self._received) > _REPLY_MAX:
                    raise PluginGone('its answer is larger than 1 MiB')
        except (TimeoutError, BlockingIOError):
            return None
        except OSError as error:
            raise PluginGone('its process ended') from error
        line, self._received = self._received, b''
        reply: Document = json.loads(line)
        return reply

    def kill(self) -> None:
        """End the process without waiting for it."""
        self._process.kill()


def _end(process: subprocess.Popen, connection: socket.socket) -> None:
    process.kill()
    process.wait()
    connection.close()
