# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order joins its client's trace, and retries, conflicts and batches mean what they did."""

import asyncio
from dataclasses import replace
import json

from gateway_rig import GatewayRig, problem_of
import httpx
import pytest
from robot_swarm_orch.api import Client, new_order
from robot_swarm_orch.domain.trace_ids import of_traceparent, Trace
from robot_swarm_orch.gateway.webhooks.traces import trace_of
from robot_swarm_orch.operations.telemetry.event_log import EventLog
from test_traces import LIFE, ORDER, spans_of
from virtual_fleet import SITE

TRACE, SPAN = '5a' * 16, '7b' * 8
HEADER = f'00-{TRACE}-{SPAN}-01'
GO = {'kind': 'go', 'drop': SITE.stations[0]}


@pytest.fixture
def rig(tmp_path):
    made = GatewayRig(tmp_path)
    yield made
    made.close()


def test_an_order_with_a_trace_id_is_placed_once(rig):
    first, again = (rig.order('o1', trace_id=TRACE) for _ in range(2))
    assert (first.status_code, again.status_code) == (201, 200)
    assert first.json()['trace_id'] == again.json()['trace_id'] == TRACE
    assert '~' not in rig.call('GET', '/orders/o1').text
    assert problem_of(rig.order('o1', trace_id=TRACE, priority=1)) == 'key-reused'
    assert problem_of(rig.order('o2', trace_id='no~id')) == 'invalid'


def test_a_batch_joins_the_trace_of_its_request_unless_an_order_names_its_own(rig):
    orders = [{**GO, 'order_id': 'a'}, {**GO, 'order_id': 'b', 'drop': 'nowhere'},
              {**GO, 'order_id': 'c', 'trace_id': 'own'}]
    told = rig.call('POST', '/orders', json={'orders': orders},
                    headers={'traceparent': HEADER}).json()['orders']
    assert [(one['status'], one['order'] and one['order']['trace_id']) for one in told] == [
        (201, TRACE), (422, None), (201, 'own')]


def test_the_span_of_an_order_is_a_child_of_the_traceparent(rig):
    rig.call('POST', '/orders', json={**GO, 'order_id': 'a'}, headers={'traceparent': HEADER})
    _, sent = rig.fleet.sent[0]
    root, *_ = spans_of(trace_of(replace(ORDER, trace_id=sent.trace_id), LIFE))
    assert (root['traceId'], root['parentSpanId']) == (TRACE, SPAN)


def test_logs_show_the_trace_as_the_client_knows_it(capfd):
    log = EventLog('c1', 'json')
    log.event('order_accepted', trace_id=Trace(TRACE, SPAN).stored('12ab.0'))
    log.close()
    assert json.loads(capfd.readouterr().err)['trace_id'] == TRACE


@pytest.mark.parametrize('header, is_valid', [
    (HEADER, True), (f'01-{TRACE}-{SPAN}-00-more', True), (f'{HEADER}-more', False), ('', False),
    (f'ff-{TRACE}-{SPAN}-01', False), (f'00-{"0" * 32}-{SPAN}-01', False),
    (f'00-{TRACE}-{"0" * 16}-01', False), (HEADER.upper(), False)])
def test_an_invalid_traceparent_is_ignored(header, is_valid):
    assert of_traceparent(header) == (Trace(TRACE, SPAN) if is_valid else Trace())


@pytest.mark.parametrize('given, shown', [(TRACE, True), ('not accepted', False)])
def test_the_python_client_passes_its_trace_on_or_submits_without_it(
        rig, monkeypatch, given, shown):
    async def send(self, request):
        answer = await asyncio.to_thread(rig.call, request.method, '/orders',
                                         json=json.loads(request.content))
        return httpx.Response(answer.status_code, json=answer.json())
    monkeypatch.setattr(httpx.AsyncHTTPTransport, 'handle_async_request', send)
    with Client('http://127.0.0.1:1') as client:
        status = client.submit(new_order(drop=GO['drop'], trace_id=given))
    assert (status.trace_id == given) == shown
