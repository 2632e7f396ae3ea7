# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Webhook receivers that accept every event, in a separate process on this machine."""

import base64
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import json
from multiprocessing.connection import Connection
from pathlib import Path
import shutil
from threading import Thread
from typing import Dict

from robot_swarm_orch.evaluation.benchmarks.harness import Child, HOST
from robot_swarm_orch.util.documents import Document

_SECRET = base64.b64encode(bytes(32)).decode()


class WebhookReceivers(Child):
    """The process; `parameters` are those of a gateway that sends to it. End it after use."""

    def __init__(self, folder: Path, receivers: int):
        """Start it, and write who the receivers are into a folder."""
        super().__init__('webhook receiver', _take)
        port = self.receive()
        self.parameters = receiver_parameters(folder, {f'receiver_{number}': {
            'url': f'http://{HOST}:{port}/{number}', 'secret': f'whsec_{_SECRET}'}
            for number in range(receivers)})

    def taken(self) -> int:
        """Return how many events it has taken."""
        return self.ask(None)


def receiver_parameters(folder: Path, receivers: Document) -> Document:
    """Write a file of receivers; return the parameters of a gateway that sends to them."""
    shutil.rmtree(folder / 'places', ignore_errors=True)
    (folder / 'places').mkdir(parents=True)
    names = folder / 'webhooks.yaml'
    names.write_text(json.dumps(receivers), encoding='utf-8')
    names.chmod(0o600)
    return {'webhooks_file': str(names), 'webhooks_dir': str(folder / 'places')}


def _take(pipe: Connection) -> None:
    """Be the process."""
    taken: Dict[str, int] = {}

    class Handler(BaseHTTPRequestHandler):
        protocol_version = 'HTTP/1.1'

        def do_POST(self) -> None:  # noqa: N802 - so http.server calls it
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
