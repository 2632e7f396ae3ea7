# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A gateway over a virtual fleet on a real socket of this machine."""

import socket
import time

from robot_swarm_orch.gateway.server import WebServer
from robot_swarm_orch.gateway.settings import GatewayConfig


class Served:
    """A gateway's server on a free port, over the fleet of a rig."""

    def __init__(self, rig, **options):
        """Serve."""
        self.rig = rig
        self.server = WebServer(lambda loop: rig.gateway, GatewayConfig(
            keys_file='none.json', port=0, **options))
        self.server.start()
        _wait_until(lambda: getattr(self.server._server, 'started', False)
                    or not self.server.is_alive, 'start')

    def stop(self):
        """End as a planned stop does; the rig's gateway may be served again."""
        self.server.stop()
        _wait_until(lambda: not self.server.is_alive, 'end')
        self.rig.gateway.hub.closing = self.rig.gateway.asgi.closing = False

    def connect(self):
        """Return a connection."""
        return socket.create_connection(('127.0.0.1', self.server.port), 10.0)

    def say(self, *pieces, pause_s=0.0):
        """Return what is answered to bytes, until the server closes."""
        with self.connect() as one:
            for piece in pieces:
                one.sendall(piece)
                time.sleep(pause_s)
            return read_all(one)


def _wait_until(holds, what):
    """Wait for longer than the server's `start` and `stop` do, as a busy machine may need."""
    until_s = time.monotonic() + 120.0
    while not holds():
        assert time.monotonic() < until_s, f'the server does not {what}'
        time.sleep(0.01)


def read_all(one):
    """Return all bytes until the other side closes."""
    parts = []
    try:
        while part := one.recv(65_536):
            parts.append(part)
    except ConnectionResetError:
        pass
    return b''.join(parts)
