# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What probes, browsers, proxies and HTTP libraries expect of a gateway, by RFC 9110 and kin."""

from concurrent.futures import ThreadPoolExecutor
import json
import time

from gateway_rig import GatewayRig, problem_of
import httpx
import pytest
from served_gateway import read_all, Served
from virtual_fleet import SITE
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

PAGE = 'https://wms.example'
EVENTS = {'Accept': 'text/event-stream'}
PATIENCE_S = 60.0


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway that a web page may call, over a fleet with an order."""
    made = GatewayRig(tmp_path_factory.mktemp('others'), origins=[PAGE], body_max_bytes=500)
    made.order('wms-1', group='W1')
    made.order('wms-2', kind='move', pick=SITE.storage[0], load_id='PAL-7')
    yield made
    made.close()


@pytest.fixture
def served(rig):
    """Return the gateway on a socket."""
    made = Served(rig)
    yield made
    made.stop()


def test_what_can_be_had_with_get_can_be_asked_for_with_head(rig, served):
    """Uptime probes do: RFC 9110, section 9.3.2."""
    document = rig.call('GET', '/openapi.json').json()
    paths = [path.format(order_id='wms-1', robot=rig.robots[0], group='W1', load_id='PAL-7')
             for path, methods in document['paths'].items()
             if 'get' in methods and not path.startswith(('/demo/', '/simulation'))  # is neither
             and not any(one['required'] for one in methods['get'].get('parameters', ())
                         if one['in'] == 'query')]
    assert len(paths) >= 10
    with httpx.Client(base_url=served.server.url, headers={
            'Authorization': f'Bearer {rig.token("admin")}'}) as client:
        for path in [*paths, '/', '/docs', '/openapi.json']:
            answer = client.head(path)
            assert answer.status_code in (200, 307), path
            assert answer.content == b''
        assert client.head('/robots/r999').status_code == 404
        assert int(client.head('/places').headers['Content-Length']) == len(
            client.get('/places').content)


def test_a_load_balancer_that_asks_for_options_without_a_host_finds_it_alive(served):
    """As HAProxy does unless it is told otherwise."""
    head = served.say(b'OPTIONS / HTTP/1.0\r\n\r\n').decode().lower()
    assert head.startswith('http/1.1 204 ') and '\r\nallow: get, head, options\r\n' in head


def test_a_method_that_a_path_does_not_know_is_answered_with_those_it_knows(rig):
    answer = rig.call('PUT', '/orders/wms-1')
    assert (answer.status_code, problem_of(answer)) == (405, 'wrong-method')
    assert answer.headers['Allow'] == 'DELETE, GET, HEAD, OPTIONS, PATCH'


@pytest.mark.parametrize('path, meant', [
    ('/orders/', '/orders'), ('/orders/wms-1/', '/orders/wms-1'), ('/order', '/orders'),
    ('/health/read', '/health/ready')])
def test_a_path_that_there_is_not_is_answered_with_what_may_be_meant(rig, path, meant):
    answer = rig.call('GET', path)
    assert answer.status_code == 404 and f"did you mean '{meant}'" in answer.json()['detail']


def test_what_a_probe_adds_to_keep_caches_away_does_not_make_a_gateway_ill(rig):
    assert rig.call('GET', '/health/ready?t=1766077200', '').status_code == 200


def test_bodies_are_read_as_libraries_of_many_languages_write_them(rig):
    """Null for what is not given, whole numbers with a point, a mark before the text."""
    members = rig.call('GET', '/openapi.json').json()['components']['schemas']['GivenOrder'][
        'properties']
    order = {**dict.fromkeys(members), 'order_id': 'csharp-1', 'kind': 'go',
             'drop': SITE.stations[0], 'priority': 7.0}
    answer = rig.call('POST', '/orders', content=json.dumps(order).encode('utf-8-sig'),
                      headers={'Content-Type': 'application/json; charset=utf8'})
    assert (answer.status_code, answer.json().get('priority')) == (201, 7), answer.text
    path = '/orders/csharp-1'
    due = '2036-01-31T18:00:00.000Z'
    for change, deadline in (({'priority': None, 'deadline': due}, due),
                             ({'priority': 9}, due), ({'deadline': None}, None)):
        assert rig.call('PATCH', path, json=change).status_code == 200
        assert rig.call('GET', path).json()['status']['deadline'] == deadline
    assert rig.call('GET', path).json()['status']['priority'] == 9


@pytest.mark.parametrize('status, more', [
    (400, {'path': '/orders/a%2Fb'}), (401, {'role': ''}), (404, {'path': '/orders/none'}),
    (405, {'method': 'POST'}), (412, {'method': 'DELETE', 'headers': {'If-Match': '"1"'}}),
    (413, {'method': 'PATCH', 'content': b' ' * 501}), (414, {'path': '/' + 'a' * 600}),
    (415, {'method': 'PATCH', 'content': b'x'}), (422, {'method': 'PATCH', 'json': {'a': 1}})])
def test_a_page_that_may_call_can_read_each_refusal(rig, status, more):
    """Without the headers of CORS its script learns that something failed, but not what."""
    options = {'method': 'GET', 'path': '/orders/wms-1', **more}
    answer = rig.call(**{**options, 'headers': {'Origin': PAGE, **options.get('headers', {})}})
    assert answer.status_code == status and problem_of(answer)
    assert answer.headers['Access-Control-Allow-Origin'] == PAGE


def test_a_page_may_ask_first_and_a_strange_one_in_vain(rig):
    path, ask = '/orders/wms-1', {
        'Access-Control-Request-Method': 'PATCH',
        'Access-Control-Request-Headers': 'authorization,content-type,idempotency-key'}
    allowed = rig.call('OPTIONS', path, '', headers={'Origin': PAGE, **ask})
    assert allowed.status_code == 200
    assert 'PATCH' in allowed.headers['Access-Control-Allow-Methods']
    strange = rig.call('OPTIONS', path, '', headers={'Origin': 'https://x.example', **ask})
    assert strange.status_code == 403
    assert 'Access-Control-Allow-Origin' not in strange.headers


@pytest.mark.parametrize('status', [429, 503])
def test_an_event_source_that_is_to_come_back_is_told_so_in_a_way_that_it_understands(
        rig, status):
    """It gives up for good on any status but 200; others get the status itself."""
    hub, streams = rig.gateway.hub, rig.gateway.gate.streams
    hub.closing = status == 503
    taken = 0
    while status == 429 and streams.take('wms'):
        taken += 1
    try:
        plain = rig.call('GET', '/events')
        told = rig.call('GET', '/events', headers=EVENTS)
    finally:
        hub.closing = False
        for _ in range(taken):
            streams.give_back('wms')
    assert plain.status_code == status and plain.headers['Retry-After']
    assert told.status_code == 200
    assert told.headers['Content-Type'].startswith('text/event-stream')
    fields = dict(line.split(': ', 1) for line in told.text.splitlines() if line)
    least_ms = 1000 * int(plain.headers['Retry-After'])
    assert least_ms <= int(fields['retry']) <= 2 * least_ms
    assert json.loads(fields['data']) == plain.json() and 'id' not in fields


def test_an_event_source_that_may_not_listen_is_not_asked_to_come_back(rig):
    assert rig.call('GET', '/events', '', headers=EVENTS).status_code == 401


def test_names_of_a_path_may_be_escaped_as_libraries_do(rig):
    for name, escaped in (('Halle 3', 'Halle%203'), ('Süd', 'S%C3%BCd'), ('a:b', 'a%3Ab')):
        answer = rig.call('POST', f'/areas/{escaped}/pause')
        assert answer.status_code == 404 and repr(name) in answer.json()['detail']
    plain = SITE.storage[1]
    escaped = ''.join(f'%{ord(letter):02X}' for letter in plain)
    assert rig.call('POST', f'/places/{escaped}/slot', json={'is_occupied': True}
                    ).status_code == 200


def test_a_change_may_be_sent_as_the_merge_patch_that_it_is(rig):
    """RFC 7396; what else there may be is told (RFC 5789, section 2.2)."""
    patch = {'Content-Type': 'application/merge-patch+json'}
    answer = rig.call('PATCH', '/orders/wms-1', headers=patch, content=b'{"priority": 7}')
    assert answer.status_code == 200, answer.text
    assert rig.call('POST', '/orders', headers=patch, content=b'{}').status_code == 415
    wrong = rig.call('PATCH', '/orders/wms-1', headers={'Content-Type': 'application/xml'},
                     content=b'<a/>')
    assert 'application/merge-patch+json' in wrong.headers['Accept-Patch']


def test_an_empty_object_is_no_body_for_delete_either(rig):
    assert rig.call('DELETE', '/orders/none', json={}).status_code == 404
    assert rig.call('DELETE', '/orders/none', json={'reason': 'late'}).status_code == 422


def test_a_change_on_a_condition_that_cannot_hold_is_not_made(rig):
    """RFC 9110, section 13.1.1; a star only asks that the order exists."""
    priority = rig.call('GET', '/orders/wms-1').json()['status']['priority']
    refused = rig.call('PATCH', '/orders/wms-1', json={'priority': priority + 1},
                       headers={'If-Match': '"17"'})
    assert (refused.status_code, problem_of(refused)) == (412, 'no-versions')
    assert rig.call('GET', '/orders/wms-1').json()['status']['priority'] == priority
    assert rig.call('PATCH', '/orders/wms-1', json={'priority': priority + 1},
                    headers={'If-Match': '*'}).status_code == 200


def test_all_that_should_be_repeated_says_when():
    from robot_swarm_orch.gateway.problems import KINDS, Problem
    for kind, (status, _) in KINDS.items():
        assert ('Retry-After' in Problem(kind, 'why').headers) == (status in (429, 503)), kind


def test_a_planned_stop_answers_who_waits_and_closes_streams(tmp_path):
    # No request may time out while a busy machine is still starting the others.
    rig = GatewayRig(tmp_path, keys=(), answer_s=PATIENCE_S, body_s=PATIENCE_S)
    served = Served(rig, header_s=PATIENCE_S)
    url = served.server.url
    rig.fleet.call = rig.fleet.send_order = lambda *said: None  # nobody answers

    def listen():
        with httpx.stream('GET', f'{url}/events', timeout=PATIENCE_S) as stream:
            return stream.status_code, ''.join(stream.iter_text())

    def listen_to_socket():
        with connect(f'{url.replace("http", "ws")}/ws?topics=orders',
                     open_timeout=PATIENCE_S) as socket:
            try:
                while True:
                    socket.recv(PATIENCE_S)
            except ConnectionClosed as closed:
                return closed.rcvd.code

    def half_a_body():
        with served.connect() as one:
            one.settimeout(PATIENCE_S)
            one.sendall(b'POST /fleet/pause HTTP/1.1\r\nHost: localhost\r\n'
                        b'Content-Length: 2\r\n\r\n{')
            return read_all(one).split(b' ')[1]
    with ThreadPoolExecutor(5) as pool:
        waiting = [
            pool.submit(httpx.get, f'{url}/orders', timeout=PATIENCE_S),
            pool.submit(httpx.post, f'{url}/orders', timeout=PATIENCE_S, json={
                'order_id': 'wms-1', 'kind': 'go', 'drop': SITE.stations[0]})]
        streams = [pool.submit(one) for one in (listen, listen_to_socket, half_a_body)]
        until_s = time.monotonic() + PATIENCE_S
        try:
            while not (len(rig.gateway.hub.readers) == 2 and rig.desk.pending
                       and len(rig.gateway.asgi._waiting) == 3):
                assert time.monotonic() < until_s, 'they never all waited'
                time.sleep(0.01)
        finally:
            served.stop()  # else the pool waits for the streams for ever
        for one in waiting:
            answer = one.result()
            assert (answer.status_code, problem_of(answer)) == (503, 'closing')
            assert answer.headers['Retry-After']
        (status, text), code, half = (one.result() for one in streams)
    assert (status, text[:6], code, half) == (200, 'retry:', 1001, b'503')
    rig.close()
