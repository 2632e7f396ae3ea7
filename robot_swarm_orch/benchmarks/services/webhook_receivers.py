# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Webhook receivers that accept every event, in a separate process on this machine."""

import base64
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import json
import multiprocessing
from multiprocessing.connection import Connection
import os
from pathlib import Path
from threading import Thread
from typing import Dict

_SECRET = base64.b64encode(bytes(32)).decode()


class WebhookReceivers:
    """The process; `parameters` are those of a gateway that sends to it. End it after use."""

    def __init__(self, folder: Path, receivers: int):
        """Start it, and write who the receivers are into a folder."""
        spawn = multiprocessing.get_context('spawn')
        self._pipe, theirs = spawn.Pipe()
        self._process = spawn.Process(target=_take, args=(theirs,), daemon=True)
        self._process.start()
        port = self._pipe.recv()
        (folder / 'places').mkdir(parents=True, exist_ok=True)
        names = folder / 'webhooks.yaml'
        names.write_text(json.dumps({f'receiver_{number}': {
            'url': f'http://127.0.0.1:{port}/{number}', 'secret': f'whsec_{_SECRET}'}
            for number in range(receivers)}), encoding='utf-8')
        os.chmod(names, 0o600)
        self.parameters = {'webhooks_file': str(names), 'webhooks_dir': str(folder / 'places')}

    def taken(self) -> int:
        """Return how many events it has taken."""
        self._pipe.send(None)
        count: int = self._pipe.recv()
        return count

    def end(self) -> None:
        """End the process."""
        self._process.terminate()
        self._process.join()


def _take(pipe: Connection) -> None:
    """Be the process."""
    taken: Dict[str, int] = {}

    class Handler(BaseHTTPRequestHandler):
        protocol_version = 'HTTP/1.1'

        def do_POST(self) -> None:  # noqa: N802: so http.server calls it
            self.rfile.read(int(self.headers['Content-Length']))
            taken[self.path] = taken.get(self.path, 0) + 1  # one connection for each receiver
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            pass

    server = ThreadingHTTPServer(('127.0.0.1', 0), Handler)
    Thread(target=server.serve_forever, daemon=True).start()
    pipe.send(server.server_address[1])
    while True:
        pipe.recv()
        pipe.send(sum(taken.values()))
