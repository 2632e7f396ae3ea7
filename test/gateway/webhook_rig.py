# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet's real event log as a port to read from, and a receiver of webhooks on a real socket."""

import asyncio
import base64
from collections import deque
import hashlib
import hmac
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import json
import os
import socket
import ssl
from threading import Event, Thread
import time

from chronicle_rig import Fold
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.gateway.webhooks.delivery import Deliveries
from robot_swarm_orch.network.client.port import GetGroup, GetLog, GroupPage, LogPage, OrderPage
from robot_swarm_orch.network.client.replica_reads import ANY_REPLICA
from robot_swarm_orch.types import FleetView, Mode, Pose, Report

SECRET = base64.b64encode(bytes(range(32))).decode()


class LoggedFleet:
    """What couriers need of a `client.port.FleetPort`: the log that a coordinator keeps."""

    def __init__(self, folder, group_id=7):
        self.fold, self.group_id = Fold(folder).begin(), group_id
        self.listeners, self.asked, self.is_led = [], [], True
        self.wanted, self.way_m = 0, 0.0
        self.fold.write()

    def go(self, order_id):
        """Let an order be handed in and carried out, and tell who listens."""
        self.fold.go(order_id)
        self.fold.write()
        state = self.fold.state
        for status in self.fold.notes.details.news(
                (state.status_of(state.order(order_id), 1),), state):
            for listener in self.listeners:
                listener.hear_status(status)

    def listen(self, listener):
        self.listeners.append(listener)

    def view(self):
        if not self.is_led:
            return None
        return FleetView(1, 'c1', self.fold.state.index, 7, ('c1',), ('r0',),
                         (Mode.AUTOMATIC,), (), 0, 0, 0,
                         group_id=self.group_id)

    last_view = view

    def time_s(self):
        return 1_700_000_000.0 + time.monotonic()

    def want_reports(self, wanted):
        self.wanted += 1 if wanted else -1

    async def reports(self):
        """Return where the one robot is, which goes on by a metre each time that it is asked."""
        self.way_m += 1.0
        return {'r0': (Report('r0', 1, 1, Mode.AUTOMATIC, 7, (3,), (), Pose(self.way_m, 0.0, 0.0),
                              battery=0.5), 0.1)}

    async def ask(self, question):
        self.asked.append(question)
        chronicle, state = self.fold.chronicle, self.fold.state
        if isinstance(question, GetLog):
            lines, upto = chronicle.lines(question.after, question.limit & ~ANY_REPLICA)
            return LogPage(tuple(lines), upto, chronicle.reach()[0])
        if isinstance(question, GetGroup):
            return GroupPage(terms={'group': state.order(question.order_id).group})
        order = state.order(question.order_id)
        return OrderPage(order_asked(order), state.status_of(order, 1),
                         tuple(chronicle.order_history(question.order_id)))


class Receiver:
    """A web server of this machine that keeps what it takes; `answers` are given first."""

    def __init__(self, port=0, certificate=None):
        self.tried, self.taken, self.answers = [], [], deque()
        self.holds = None  # an Event that answers wait for
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = 'HTTP/1.1'

            def do_POST(self):  # noqa: N802 - so http.server calls it
                body = self.rfile.read(int(self.headers['Content-Length']))
                receiver.tried.append((dict(self.headers), body))
                if receiver.holds is not None:
                    receiver.holds.wait(20.0)
                status, *headers = receiver.answers.popleft() if receiver.answers else (200,)
                if status == 200:
                    receiver.taken.append((dict(self.headers), body))
                self.send_response(status)
                for name, value in headers:
                    self.send_header(name, value)
                self.send_header('Content-Length', '2')
                self.end_headers()
                self.wfile.write(b'ok')

            def log_message(self, *_):
                """Say nothing."""
        self._server = ThreadingHTTPServer(('127.0.0.1', port), Handler)
        self._server.daemon_threads = True
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate)
            self._server.socket = context.wrap_socket(self._server.socket, server_side=True)
        self.port = self._server.server_port
        Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()

    def hold(self):
        """Let answers wait from now on; return what lets them go."""
        self.holds = Event()
        return self.holds.set

    def letters(self):
        """Return the content of all that was taken."""
        return [json.loads(body) for _, body in self.taken]

    def told(self):
        """Return (order, state) of all that was taken."""
        return [(letter['data']['order_id'], letter['data']['state']) for letter in self.letters()]

    def close(self):
        self._server.shutdown()
        self._server.server_close()


def is_signed(headers, body, secret=SECRET, name='webhook-signature'):
    """Check a signature as a receiver does that knows the specification alone."""
    words = {key.lower(): value for key, value in headers.items()}
    assert abs(int(words['webhook-timestamp']) - time.time()) < 300
    content = b'.'.join((words['webhook-id'].encode(), words['webhook-timestamp'].encode(), body))
    wanted = hmac.new(base64.b64decode(secret), content, hashlib.sha256).digest()
    return f'v1,{base64.b64encode(wanted).decode()}' in words[name].split(' ')


def free_port():
    """Return a port that nobody has."""
    with socket.socket() as one:
        one.bind(('127.0.0.1', 0))
        return one.getsockname()[1]


def webhooks_file(folder, **receivers):
    """Write a file of receivers; each a port, or its fields, None for one to leave out."""
    path = folder / 'webhooks.yaml'
    written = {name: {
        'url': f'http://127.0.0.1:{given.pop("port", 9)}/events', 'secret': f'whsec_{SECRET}',
        **given} for name, given in receivers.items()}
    path.write_text(json.dumps({name: {key: value for key, value in fields.items()
                                       if value is not None} for name, fields in written.items()}))
    os.chmod(path, 0o600)
    return str(path)


class Post:
    """The couriers of one gateway, from its start to its end."""

    def __init__(self, fleet, folder, loop=None, **receivers):
        self.counts = {}
        self.loop = loop or asyncio.new_event_loop()
        self.couriers = Deliveries(fleet, webhooks_file(folder, **receivers),
                                   str(folder / 'places'),
                                   time.time, self._count)
        self.run(self._start())

    def _count(self, name):
        self.counts[name] = self.counts.get(name, 0) + 1

    async def _start(self):
        self.couriers.start()

    def run(self, awaitable):
        return self.loop.run_until_complete(awaitable)

    def until(self, holds, patience_s=20.0):
        """Serve until something holds."""
        async def wait():
            end_s = time.monotonic() + patience_s
            while not holds():
                assert time.monotonic() < end_s, self.couriers.standings()
                await asyncio.sleep(0.005)
        self.run(wait())

    def standing_now(self):
        """Return how the first receiver does; for conditions of `until`."""
        return self.couriers.standings()[0]

    def standing(self):
        async def ask():
            return self.standing_now()
        return self.run(ask())

    def close(self):
        """End as a planned stop does."""
        self.run(self.couriers.close())
        self.loop.close()

    def die(self):
        """End as a killed process does: nothing is written down any more."""
        for courier in self.couriers._couriers:
            courier._file.write = lambda *place: None
        self.close()
