# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Events into real message brokers: each is stored, in turn, though the broker is killed."""

from collections import Counter
import json

import pytest
from robot_swarm_orch.domain.orders import OrderState, OrderStatus
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
from robot_swarm_orch.network.client.port import NoConsensus
from webhook_rig import LoggedFleet, Post, webhooks_file

pytest.importorskip('nats', reason='nats-py is not installed')
pytest.importorskip('aio_pika', reason='aio-pika is not installed')
pytest.importorskip('paho.mqtt.client', reason='paho-mqtt is not installed')
from broker_rig import up  # noqa: E402,I100
from robot_swarm_orch.evaluation.benchmarks.services.brokers import BROKERS  # noqa: E402

pytestmark = pytest.mark.tier('commit')

WHOLE = ['order.accepted', 'order.assigned', 'order.done']


@pytest.fixture(params=BROKERS.values(), ids=lambda kind: kind.__name__)
def server(request, tmp_path):
    if not request.param.program:
        pytest.skip(f'the server for {request.param.__name__.lower()} is not installed')
    (tmp_path / 'server').mkdir()
    made = request.param(tmp_path / 'server')
    yield made
    made.close()


@pytest.fixture
def fleet(tmp_path):
    made = LoggedFleet(tmp_path / 'log')
    yield made
    made.fold.chronicle.close()


@pytest.mark.tier('rotation', only='Amqp')
def test_a_broker_that_is_killed_misses_nothing_and_gets_each_event_in_turn(
        server, fleet, tmp_path):
    post = Post(fleet, tmp_path, wms={
        'url': server.address, 'secret': None, 'timeout_s': 5.0, 'telemetry_s': 0.5})
    post.until(lambda: (tmp_path / 'places' / 'wms.json').exists())
    fleet.go('a')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))  # nobody would get it
    up(post, server, server.prepare)
    post.until(lambda: post.counts.get('gateway_webhook_letters', 0) >= 3, 60.0)
    up(post, server, server.take)
    server.kill()
    fleet.go('b')
    before = post.counts['gateway_webhook_failures']
    post.until(lambda: post.counts['gateway_webhook_failures'] > before)
    server.start()
    up(post, server, server.prepare)
    post.until(lambda: post.counts['gateway_webhook_letters'] >= 6, 120.0)
    up(post, server, server.take)
    post.until(lambda: len(server.heard) >= 6)
    told = list(dict.fromkeys(server.heard))  # equal ids once
    assert [(order, kind) for _, kind, order in told] == [
        (order, kind) for order in 'ab' for kind in WHOLE]
    assert len({name for name, _, _ in told}) == 6
    assert server.robots  # beside the events
    post.close()


class Taking(LoggedFleet):
    """A fleet that carries orders out at once, and does not lead for a while."""

    deaf = 2

    def time_s(self):
        return 1_700_000_000.0

    async def submit(self, order):
        if self.deaf:
            self.deaf -= 1
            raise NoConsensus('nobody leads', {}, 0.01)
        if self.fold.state.order(order.order_id) is None:
            self.go(order.order_id)
        return OrderStatus(order.order_id, order.trace_id, 1, 1, OrderState.ACCEPTED)


def test_orders_are_taken_out_of_a_broker_once_and_refusals_are_told(server, tmp_path):
    fleet = Taking(tmp_path / 'log')
    post = Post(fleet, tmp_path, wms={
        'url': server.address, 'secret': None, 'timeout_s': 5.0,
        'orders': server.orders})
    post.until(lambda: (tmp_path / 'places' / 'wms.json').exists())
    up(post, server, server.prepare)
    order = {'order_id': 'a', 'kind': 'go', 'drop': 'desk'}
    told = [json.dumps(one).encode() for one in (
        order, order, {'kind': 'go', 'drop': 'desk'}, {**order, 'order_id': 'b'})]
    post.until(lambda: post.couriers.intakes[0].is_subscribed, 60.0)
    up(post, server, lambda: server.offer(told[0], b'no order', *told[1:]))
    post.until(lambda: post.counts.get('gateway_broker_orders') == 5, 60.0)
    post.until(lambda: post.counts.get('gateway_webhook_letters', 0) >= 6, 60.0)
    up(post, server, server.take)
    post.until(lambda: len(set(server.heard)) >= 8)
    kinds = Counter(kind for _, kind, _ in set(server.heard))
    assert kinds == {'order.refused': 2, **dict.fromkeys(WHOLE, 2)}
    post.close()
    fleet.fold.chronicle.close()


@pytest.mark.parametrize(('given', 'words'), [
    ({'url': 'nats://127.0.0.1:4222'}, 'fleet.events'),
    ({'url': 'nats://127.0.0.1/fleet', 'secret': 'whsec_'}, 'secret applies only to HTTP'),
    ({'url': 'http://127.0.0.1/fleet', 'user': 'me'}, 'user applies only to message brokers'),
    ({'url': 'nats://127.0.0.1/fleet', 'virtual_host': 'a'}, 'virtual_host applies only to AMQP'),
    ({'url': 'mqtt://127.0.0.1/fleet', 'client_id': 'a'}, 'client_id applies only to orders')])
def test_an_address_that_is_none_of_a_broker_is_refused(tmp_path, given, words):
    with pytest.raises(ConfigError, match=words):
        load_receivers(webhooks_file(tmp_path, wms={'secret': None, **given}))
