# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The server on real sockets: heads that are slow, endless or no HTTP, too many connections."""

import json
import ssl
import threading
import time

from certificates import certificate
from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.server import BoundedHeads, WebServer
from robot_swarm_orch.gateway.settings import GatewayConfig
from served_gateway import read_all, Served


def refusal(data):
    """Return (status, kind) of the last answer, which must be a problem document."""
    head, _, body = data.rpartition(b'\r\n\r\n')
    assert b'application/problem+json' in head, data
    document = json.loads(body)
    assert f'HTTP/1.1 {document["status"]} '.encode() in head
    return document['status'], document['type'].removeprefix('/docs#')


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a virtual fleet."""
    made = GatewayRig(tmp_path_factory.mktemp('served'), body_s=0.3)
    yield made
    made.close()


@pytest.fixture
def served(rig, request):
    """Return a server that is short of patience."""
    made = Served(rig, header_s=getattr(request, 'param', 0.3), connections_per_address_max=5)
    yield made
    made.stop()


HOST = b'Host: 127.0.0.1\r\n'


def test_health_is_told_over_a_socket(served):
    data = served.say(b'GET /health/live HTTP/1.1\r\n' + HOST + b'Connection: close\r\n\r\n')
    assert data.startswith(b'HTTP/1.1 200 ')


@pytest.mark.parametrize('pieces, status, kind', [
    ([b''], 408, 'too-slow'),
    ([b'GET /health/live HTTP/1.1\r\n', HOST], 408, 'too-slow'),
    ([b'GET / HTTP/1.1\r\n' + HOST + b'X: ' + b'a' * 200_000], 431, 'head-too-large'),
    ([b'GET / HTTP/1.1\r\n' + HOST, *[b'X-%d: y\r\n' % number * 1000 for number in range(5)]],
     431, 'head-too-large'),
    ([b'hello\r\n\r\n'], 400, 'malformed'),
    ([b'GET /health/live HTTP/1.1\r\nHost: a\r\nX: a\rb\r\n\r\n'], 400, 'malformed'),
    ([b'GET /a b HTTP/1.1\r\n' + HOST + b'\r\n'], 400, 'malformed'),
    ([b'POST /orders HTTP/1.1\r\n' + HOST + b'Content-Length: 4\r\nTransfer-Encoding: chunked\r\n'
      b'\r\n0\r\n\r\n'], 400, 'malformed'),
    ([b'POST /orders HTTP/1.1\r\n' + HOST + b'Content-Length: 4\r\nContent-Length: 5\r\n\r\n'],
     400, 'malformed'),
    ([b'POST /orders HTTP/1.1\r\n' + HOST + b'Content-Length: 50\r\n\r\n{'], 408, 'too-slow'),
    ([b'POST /orders HTTP/1.1\r\n' + HOST + b'Transfer-Encoding: chunked\r\n\r\nzz\r\n'],
     400, 'malformed'),
])
def test_what_is_slow_endless_or_no_http_is_refused_and_closed(served, pieces, status, kind):
    answer = served.say(*pieces)  # returns once the server has closed the connection
    assert refusal(answer) == (status, kind)
    assert b'connection: close' in answer.lower()
    assert status != 408 or b' 0.3 s' in answer


def test_a_head_that_comes_drop_by_drop_does_not_hold_a_connection(served):
    drops = [bytes([byte]) for byte in b'GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\n']
    with served.connect() as one, pytest.raises((BrokenPipeError, ConnectionResetError)):
        for drop in drops + [b'x'] * 200:  # a header name that never ends
            one.sendall(drop)
            time.sleep(0.02)


@pytest.mark.parametrize('served', [5.0], indirect=True)  # held connections must not time out
def test_one_address_gets_only_so_many_connections_and_gets_them_back(served):
    many = [served.connect() for _ in range(5)]
    time.sleep(0.05)
    assert refusal(served.say(b''))[0] == 429
    for one in many:
        one.close()
    until_s = time.monotonic() + 60.0
    ask = b'GET /health/live HTTP/1.1\r\n' + HOST + b'Connection: close\r\n\r\n'
    while not served.say(ask).startswith(b'HTTP/1.1 200'):
        assert time.monotonic() < until_s
        time.sleep(0.02)


def test_a_port_that_is_taken_is_named(served):
    with pytest.raises(ConfigError, match=str(served.server.port)):
        WebServer(lambda loop: None, GatewayConfig(port=served.server.port))


def test_with_mutual_tls_a_client_without_a_certificate_hears_nothing(rig, tmp_path):
    authority, _, issuer = certificate(tmp_path, 'authority')
    own, own_key, _ = certificate(tmp_path, 'gateway', issuer)
    client, client_key, _ = certificate(tmp_path, 'client', issuer)
    stranger, stranger_key, _ = certificate(tmp_path, 'stranger')
    served = Served(rig, tls_cert_file=own, tls_key_file=own_key, tls_client_ca_file=authority)

    def ask(*shown):
        context = ssl.create_default_context(cafile=authority)
        if shown:
            context.load_cert_chain(*shown)
        try:
            with context.wrap_socket(served.connect(), server_hostname='127.0.0.1') as one:
                one.sendall(b'GET /health/live HTTP/1.1\r\n' + HOST
                            + b'Connection: close\r\n\r\n')
                return read_all(one)
        except (ssl.SSLError, ConnectionError):
            return b''
    try:
        assert ask(client, client_key).startswith(b'HTTP/1.1 200 ')
        assert ask() == b'' and ask(stranger, stranger_key) == b''
    finally:
        served.stop()


def test_a_certificate_that_is_none_is_refused_at_the_start(tmp_path):
    (tmp_path / 'c.pem').write_text('nonsense')
    with pytest.raises(ConfigError, match='c.pem'):
        WebServer(lambda loop: None, GatewayConfig(
            port=0, tls_cert_file=str(tmp_path / 'c.pem'), tls_key_file=str(tmp_path / 'c.pem')))


def test_waiting_connections_are_accepted_in_one_turn_of_the_loop(served, monkeypatch):
    loop, count, turns = served.server.loop, 4, []
    blocked, connected, accepted = (threading.Event() for _ in range(3))
    connection_made, turn = BoundedHeads.connection_made, 0

    def count_turns():
        nonlocal turn
        turn += 1
        if not accepted.is_set():
            loop.call_soon(count_turns)

    def note_turn(connection, transport):
        connection_made(connection, transport)
        turns.append(turn)
        if len(turns) == count:
            accepted.set()
    monkeypatch.setattr(BoundedHeads, 'connection_made', note_turn)
    loop.call_soon_threadsafe(lambda: (blocked.set(), connected.wait(60.0), count_turns()))
    assert blocked.wait(60.0)
    connections = [served.connect() for _ in range(count)]
    connected.set()
    assert accepted.wait(60.0)
    for one in connections:
        one.close()
    assert len(set(turns)) == 1
