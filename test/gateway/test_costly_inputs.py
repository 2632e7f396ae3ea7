# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Small inputs that would take minutes or gigabytes are rejected, and stops are served."""

import asyncio
import json
import threading

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.coordinator.site_changes import proposal
from robot_swarm_orch.domain.operator_commands import SiteChange
from robot_swarm_orch.evaluation.benchmarks.services import costly_inputs as costly
from robot_swarm_orch.gateway.middleware import large_bodies, shield
from robot_swarm_orch.gateway.middleware.strict_json import BadJson, parse
from robot_swarm_orch.gateway.site_workers import Refused, SiteWorkers
from robot_swarm_orch.operations.bringup.site_worker_protocol import plan_question, why_not_change
from robot_swarm_orch.site import versions
from virtual_fleet import SITE

NOW = versions.first_drawing(SITE)
GO = {'kind': 'go', 'drop': SITE.stations[0]}
JSON = {'Content-Type': 'application/json'}


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a fleet."""
    made = GatewayRig(tmp_path_factory.mktemp('gateway'), keys=(), local_role='admin')
    made.run = lambda awaitable: made.loop.run_until_complete(asyncio.wait_for(awaitable, 120.0))
    yield made
    made.close()


@pytest.mark.parametrize('path, kind', [('/site/plan', 'invalid'), ('/site/apply', 'conflict')])
def test_a_site_file_of_nested_aliases_is_rejected(rig, path, kind):
    answer = rig.call('POST', path, json={'site': costly.aliases()})
    assert problem_of(answer) == kind and 'aliases such as *v' in answer.json()['detail']


def test_a_site_is_planned_outside_of_the_gateway(rig, monkeypatch):
    monkeypatch.setattr(versions, 'site_in', lambda *_: pytest.fail('parsed in the gateway'))
    site = json.dumps({'warehouse': {'columns': 10, 'blocks': 1, 'block_cells': 6}})
    plan = rig.call('POST', '/site/plan', json={'site': site + ' ' * 5000}).json()
    assert plan['version'] == 1 and any(line.startswith('new nodes') for line in plan['changes'])


def test_a_worker_that_exceeds_its_memory_leaves_the_gateway_serving(rig):
    answer = rig.call('POST', '/drafts/check', json={'site': costly.crossings(2000)})
    assert problem_of(answer) == 'invalid' and 'memory' in answer.json()['detail']
    small = {'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']]}
    assert rig.call('POST', '/drafts/check', json={'site': small}).json()['flaws'] == []


def test_a_worker_that_exceeds_its_time_is_killed():
    async def plan():
        await SiteWorkers(answer_s=0.5).ask(**plan_question(NOW, json.dumps(costly.curves(2000))))
    with pytest.raises(Refused, match='more than 0.5 s'):
        asyncio.run(plan())


def test_a_leader_does_not_load_a_site_that_exceeds_the_limits_of_its_worker():
    act = SiteChange(json.dumps(costly.curves(2000)))
    event, why_not = proposal(act, NOW, lambda now, text: why_not_change(now, text, within_s=0.5))
    assert event is None and 'more than 0.5 s' in why_not
    assert why_not_change(NOW, costly.SMALL) == ''


def test_a_stop_is_answered_while_a_large_body_is_being_parsed(rig, monkeypatch):
    begun, stopped = threading.Event(), threading.Event()

    def slow_parse(body):
        begun.set()
        assert stopped.wait(60.0)
        return parse(body)
    monkeypatch.setattr(large_bodies, 'parse', slow_parse)

    async def both():
        batch = asyncio.ensure_future(rig._call('POST', '/orders', {}, {
            'json': costly.batch(60, 'slow', **GO)}))
        await asyncio.to_thread(begun.wait, 60.0)
        stop = await rig._call('POST', '/emergency-stop', {}, {'json': {'robot': rig.robots[0]}})
        assert not batch.done()
        stopped.set()
        return stop, await batch
    stop, batch = rig.run(both())
    assert stop.status_code == 200 and batch.json()['accepted'] == 60


def test_errors_of_a_large_batch_are_named_as_those_of_a_small_one(rig):
    small, large = (costly.batch(count, **GO) for count in (2, 200))
    small['orders'][1]['prio'] = large['orders'][1]['prio'] = 1
    answers = [rig.call('POST', '/orders', json=one).json() for one in (small, large)]
    assert answers[0] == answers[1] and answers[0]['errors'][0]['where'] == 'body/orders/1/prio'


@pytest.mark.parametrize('value, words', [
    (costly.batch(200, legs=[{}] * 32), 'send a small part'),
    ({f'k{key}': 0 for key in range(5000)}, '5000 fields')], ids=['errors', 'members'])
def test_a_body_with_thousands_of_errors_gets_a_short_answer(rig, value, words):
    assert words in rig.call('POST', '/orders', json=value).json()['detail']


def test_a_long_circle_of_orders_is_not_written_out_for_each_of_them(rig):
    batch = costly.batch(300, 'ring', **GO)
    for number, order in enumerate(batch['orders']):
        order['after'] = [f'ring{(number + 1) % 300}']
    answer = rig.call('POST', '/orders', json=batch)
    assert answer.json()['refused'] == 300 and len(answer.content) < 300 * 1000


@pytest.mark.parametrize('body, words', [
    (costly.repeated_key(90_000), 'duplicate key'), (costly.open_string(500_000), 'Unterminated'),
    (b'["\\\\",' + b'[' * 9, 'nested deeper')], ids=['key', 'string', 'backslash'])
def test_json_that_took_quadratic_time_is_rejected(body, words):
    with pytest.raises(BadJson, match=words):
        parse(body)


def test_bodies_beyond_the_budget_are_turned_away_until_there_is_room(rig):
    size = rig.config.body_max_bytes
    count = shield.BUFFERED_BYTES_MAX // 2 // size
    headers = [(b'content-length', b'%d' % size), (b'content-type', b'application/json')]

    async def crowd():
        waiting = [asyncio.ensure_future(rig._raw({
            'type': 'http', 'http_version': '1.1', 'method': 'POST', 'path': '/orders',
            'query_string': b'', 'headers': [(b'host', b'127.0.0.1'), *headers],
            'client': ('127.0.0.1', 1)}, [3600.0], None)) for _ in range(count)]
        await asyncio.sleep(0)
        more = {'content': b' ' * size}
        turned_away = await rig._call('POST', '/orders', JSON, more)
        stop = await rig._call('POST', '/emergency-stop', {}, {'json': {'robot': rig.robots[0]}})
        for one in waiting:
            one.cancel()
        await asyncio.wait(waiting)
        return turned_away, stop, await rig._call('POST', '/orders', JSON, more)
    assert [answer.status_code for answer in rig.run(crowd())] == [429, 200, 400]
