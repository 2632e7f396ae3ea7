# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The process of `record_process.py`: `python -m ...nodes.coordinator.record_worker FD ...`.

It sends its version on the first connection once it is ready. Each connection has a thread, which
receives what makes an object, and then calls of functions on it. All of that is pickled. SIGTERM
lets the calls under way finish, and closes the objects.
"""

from contextlib import closing, suppress
import gc
from multiprocessing.connection import Connection
import os
import signal
import socket
import sys
from threading import Thread
from traceback import print_exc
from typing import Sequence

from robot_swarm_orch.about import version
# Imported now, so that no call waits for it.
from robot_swarm_orch.coordinator.event_log import files, lookups  # noqa: F401
from robot_swarm_orch.nodes.coordinator import stop_recorder  # noqa: F401


def _serve(connection: Connection) -> None:
    try:
        with suppress(EOFError, ConnectionError), closing(connection.recv()()) as hosted:
            while True:
                function, arguments = connection.recv()
                connection.send(function(hosted, *arguments))
    except BaseException:  # the coordinator repeats the call itself
        with suppress(OSError):
            print_exc()
        os._exit(1)


def _stop_receiving(connections: Sequence[Connection]) -> None:
    for connection in connections:
        with suppress(OSError), socket.socket(fileno=os.dup(connection.fileno())) as end:
            end.shutdown(socket.SHUT_RD)


def main() -> None:
    """Serve the connections until they end."""
    connections = [Connection(int(number)) for number in sys.argv[1:]]
    threads = [Thread(target=_serve, args=(one,)) for one in connections]
    gc.freeze()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])  # the threads inherit this
    for thread in threads:
        thread.start()
    signal.signal(signal.SIGTERM, lambda *_: _stop_receiving(connections))
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])
    with suppress(ConnectionError):
        connections[0].send(version())
    for thread in threads:
        thread.join()


if __name__ == '__main__':
    main()
