# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order's life is one trace, which a collector of OpenTelemetry understands."""

import json

import pytest
from robot_swarm_orch.domain.orders import Order, OrderEvent, OrderKind, OrderState
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.webhooks import backlog
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
from robot_swarm_orch.gateway.webhooks.traces import is_sampled, trace_of
from webhook_rig import LoggedFleet, Post, Receiver, webhooks_file

ORDER = Order('o1', 't1', OrderKind.MOVE, 'rack_1', 'desk')
STATES = (OrderState.ACCEPTED, OrderState.ASSIGNED, OrderState.PICKING, OrderState.ASSIGNED,
          OrderState.PICKING, OrderState.DONE)
LIFE = tuple(OrderEvent(10 + number, 100.0 + number, state, f'r{1 + number // 3}' * (number > 0),
                        'r1 was lost' if number == 3 else '')
             for number, state in enumerate(STATES))


@pytest.fixture
def fleet(tmp_path):
    made = LoggedFleet(tmp_path / 'log')
    yield made
    made.fold.chronicle.close()


def spans_of(told):
    """Return the spans of a request."""
    return told['resourceSpans'][0]['scopeSpans'][0]['spans']


def test_a_trace_is_valid_by_the_protocol_and_shows_each_try():
    json_format = pytest.importorskip('google.protobuf.json_format')
    service = pytest.importorskip('opentelemetry.proto.collector.trace.v1.trace_service_pb2',
                                  reason='opentelemetry-proto is not installed')
    told = trace_of(ORDER, LIFE)
    json_format.ParseDict(told, service.ExportTraceServiceRequest())
    root, *steps = spans_of(told)
    assert [step['name'] for step in steps] == [state.name.lower() for state in STATES[:-1]]
    assert {step['parentSpanId'] for step in steps} == {root['spanId']}
    assert len({span['spanId'] for span in (root, *steps)}) == len(LIFE)
    assert int(root['endTimeUnixNano']) - int(root['startTimeUnixNano']) == 5 * 10 ** 9
    assert trace_of(ORDER, LIFE) == told


def test_failed_and_urgent_orders_are_traced_always_and_of_the_others_a_share():
    failed = LIFE[:-1] + (OrderEvent(20, 110.0, OrderState.FAILED, '', 'no way'),)
    assert is_sampled(ORDER, failed, 0.0) and not is_sampled(ORDER, LIFE, 0.0)
    assert spans_of(trace_of(ORDER, failed))[0]['status'] == {'code': 2, 'message': 'no way'}
    sampled = sum(is_sampled(Order(f'o{number}', '', OrderKind.MOVE, 'a', 'b'), LIFE, 0.25)
                  for number in range(1000))
    assert 200 < sampled < 300


def test_each_order_that_ends_is_sent_as_a_trace(fleet, tmp_path):
    collector = Receiver()
    post = Post(fleet, tmp_path, traces={
        'url': f'otlp://127.0.0.1:{collector.port}', 'secret': None})
    post.until(lambda: (tmp_path / 'places' / 'traces.json').exists())
    fleet.go('a')
    fleet.go('b')
    post.until(lambda: len(collector.taken) == 2)
    names = [{one['key']: one['value'] for one in spans_of(json.loads(body))[0]['attributes']}
             ['order_id']['stringValue'] for _, body in collector.taken]
    assert names == ['a', 'b']
    post.close()
    collector.close()


@pytest.mark.parametrize('status, sent, dropped', [
    (400, 1, 1), (500, 1, 1), (429, 2, 0), (502, 2, 0), (503, 2, 0), (504, 2, 0)])
def test_only_a_retryable_status_holds_later_traces_up(
        fleet, tmp_path, monkeypatch, status, sent, dropped):
    monkeypatch.setattr(backlog, 'AGAIN_S', 0.01)
    collector = Receiver()
    collector.answers.append((status,))
    post = Post(fleet, tmp_path, traces={
        'url': f'otlp://127.0.0.1:{collector.port}', 'secret': None})
    post.until(lambda: (tmp_path / 'places' / 'traces.json').exists())
    fleet.go('a')
    fleet.go('b')
    post.until(lambda: post.standing_now().taken_upto == fleet.fold.state.index)
    assert (len(collector.taken), post.counts.get('gateway_traces_dropped', 0)) == (sent, dropped)
    post.close()
    collector.close()


def test_a_share_that_is_none_is_refused(tmp_path):
    with pytest.raises(ConfigError, match='sample 2 must be between 0 and 1'):
        load_receivers(webhooks_file(tmp_path, traces={
            'url': 'otlp://127.0.0.1:4318', 'secret': None, 'sample': 2}))
