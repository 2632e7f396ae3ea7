# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A process that ends by a fault leaves a report: where it was, what it said last, no secrets."""

from http.server import BaseHTTPRequestHandler, HTTPServer
import json
import subprocess
import sys
from threading import Thread
import time

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.telemetry import crashes
from robot_swarm_orch.operations.telemetry.black_box import BlackBox, Left, left_behind
from robot_swarm_orch.operations.telemetry.sentry import send_new, service_of

PROGRAM = """
import os, signal, sys
from pathlib import Path
from robot_swarm_orch.operations.telemetry.black_box import BlackBox
box = BlackBox(Path(sys.argv[1]), {'node': 'edge_1', 'build': '0.1.0'})
for number in range(3000):
    box.note(f'line {number}')
box.tell({'term': 7})
def deep_inside():
    os.kill(os.getpid(), getattr(signal, sys.argv[2]))
deep_inside()
"""


def dead(folder, number):
    """Let a process die by a signal, and return the path of its box."""
    path = folder / 'edge_1.running'
    done = subprocess.run([sys.executable, '-c', PROGRAM, str(path), number], timeout=60.0,
                          check=False)
    assert done.returncode < 0
    return path


def report_with(text):
    """Return the report of a process that such an error ended."""
    try:
        raise ValueError(text)
    except ValueError as error:
        return crashes.report_of(Left({'node': 'edge_1', 'build': '0.1.0'}, {'note': text},
                                      [text], ''), time.time(), error)


@pytest.mark.parametrize('number', ['SIGABRT', 'SIGSEGV'])
def test_a_process_that_dies_by_itself_leaves_where_it_was_and_its_last_lines(tmp_path, number):
    dead(tmp_path, number)
    seen, = crashes.found_in(tmp_path)  # before anybody has started again
    crashes.gather(tmp_path)
    kept, = crashes.found_in(tmp_path)
    report = json.loads((tmp_path / kept.path).read_text())
    assert kept[1:] == seen[1:] and kept.node == 'edge_1' and 'Fatal Python error' in kept.what
    assert 'deep_inside' in report['trace'] and report['state'] == {'term': 7}
    assert report['log'] == [f'line {number}' for number in range(2900, 3000)]
    assert report['build'] == '0.1.0' and list(tmp_path.glob('*')) == [tmp_path / kept.path]


def test_who_was_killed_by_others_has_not_crashed(tmp_path):
    path = dead(tmp_path, 'SIGKILL')
    assert left_behind(path).lines[-1] == 'line 2999'
    crashes.gather(tmp_path)
    assert not list(tmp_path.iterdir())


def test_a_living_process_is_left_alone(tmp_path):
    box = BlackBox(tmp_path / 'a.running', {'node': 'a'})
    try:
        with pytest.raises(BlockingIOError):
            BlackBox(tmp_path / 'a.running', {'node': 'b'})
        crashes.gather(tmp_path)
        assert left_behind(box.path) is None and box.left().who == {'node': 'a'}
        box.note('one')
        assert box.left().lines == ['one']
    finally:
        box.close()
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize('secret, text', [
    ('hunter2', 'cannot log in with password=hunter2, sorry'),
    ('hunter2', "{'user': 'me', 'password': 'hunter2'}"),
    ('hunter2', 'amqp://fleet:hunter2@10.0.0.5/events'),
    ('MfKQ9r8GKY', 'secret whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw is wrong'),
    ('eyJhbGciOi', 'Authorization: Bearer eyJhbGciOiJFZERTQSJ9.eyJzdWIi.abc'),
    ('MC4CAQAwBQ', '-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2Vw\n-----END PRIVATE KEY-----')])
def test_secrets_do_not_go_into_a_report(secret, text):
    report = json.dumps(report_with(text))
    assert secret not in report and report.count('[hidden]') >= 3
    assert 'test_crashes.py' in report  # and the rest does


def test_the_oldest_reports_give_way(tmp_path):
    for number in range(crashes.REPORTS_MAX + 5):
        crashes.write(tmp_path, {**report_with('x'), 'time': f'2026-12-24T10:00:{number:02}Z'})
    assert len(crashes.found_in(tmp_path)) == crashes.REPORTS_MAX
    assert crashes.found_in(tmp_path)[0].time.endswith(':05Z')
    assert crashes.write(tmp_path, {**report_with('x'), 'time': '1970-01-01T00:00:09Z'}).exists()
    assert len(crashes.found_in(tmp_path)) == crashes.REPORTS_MAX


class Sentry:
    """A service of this machine that takes envelopes as Sentry's documentation has them."""

    def __init__(self):
        self.events, self.status, service = [], 200, self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):  # noqa: N802 - so http.server calls it
                body = self.rfile.read(int(self.headers['Content-Length']))
                head, item, rest = body.split(b'\n', 2)
                event = json.loads(rest[:json.loads(item)['length']])
                assert json.loads(item)['type'] == 'event'
                assert json.loads(head)['event_id'] == event['event_id']
                service.events.append((self.path, self.headers['X-Sentry-Auth'], event))
                self.send_response(service.status)
                self.end_headers()

            def log_message(self, *_):
                pass
        self._server = HTTPServer(('127.0.0.1', 0), Handler)
        self.dsn = f'http://abc@127.0.0.1:{self._server.server_port}/42'
        Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()

    def close(self):
        self._server.shutdown()
        self._server.server_close()


def test_a_report_goes_to_sentry_once_and_again_while_it_is_not_taken(tmp_path):
    sentry = Sentry()
    try:
        service = service_of(sentry.dsn)
        crashes.write(tmp_path, report_with('a wheel fell off'))
        sentry.status = 503
        with pytest.raises(OSError):
            send_new(tmp_path, service)
        sentry.status = 200
        assert [send_new(tmp_path, service) for _ in range(2)] == [1, 0]
    finally:
        sentry.close()
    (path, auth, event), (_, _, again) = sentry.events
    assert path == '/api/42/envelope/' and 'sentry_key=abc' in auth and event == again
    error, = event['exception']['values']
    assert (error['type'], error['value']) == ('ValueError', 'a wheel fell off')
    assert error['stacktrace']['frames'][-1]['function'] == 'report_with'
    assert event['release'] == '0.1.0' and event['breadcrumbs']['values']


@pytest.mark.parametrize('dsn', ['sentry.example', 'https://sentry.example/42', 'https://k@h/',
                                 'ftp://k@h/1', 'https://k@h:port/1'])
def test_a_wrong_address_of_sentry_is_refused(dsn):
    with pytest.raises(ConfigError, match='crash_dsn'):
        service_of(dsn)
