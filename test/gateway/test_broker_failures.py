# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real RabbitMQ, NATS and Mosquitto that reject, forget or restart: nothing is lost silently."""

import asyncio
from contextlib import ExitStack
from glob import glob
from itertools import count
import json

import pytest
from robot_swarm_orch.domain.orders import OrderState, OrderStatus
from robot_swarm_orch.gateway import supervision
from robot_swarm_orch.gateway.webhooks import backlog, intake
from webhook_rig import LoggedFleet, Post

pytest.importorskip('nats', reason='nats-py is not installed')
pytest.importorskip('aio_pika', reason='aio-pika is not installed')
pytest.importorskip('paho.mqtt.client', reason='paho-mqtt is not installed')
from broker_rig import up  # noqa: E402,I100
from robot_swarm_orch.evaluation.benchmarks.services.brokers import Amqp, Mqtt, Nats  # noqa: E402

pytestmark = pytest.mark.tier('commit')

PATIENCE_S = 60.0
every_broker = pytest.mark.parametrize('kind', [Nats, Mqtt, Amqp])


class Fleet(LoggedFleet):
    """Records the orders that are submitted; their answers wait while `is_slow`."""

    def __init__(self, folder):
        super().__init__(folder)
        self.submitted, self.is_slow = [], False

    async def submit(self, order):
        self.submitted.append(order.order_id)
        while self.is_slow:
            await asyncio.sleep(0.01)
        return OrderStatus(order.order_id, order.trace_id, 1, 1, OrderState.ACCEPTED)


class Gateways:
    """Starts gateways for one fleet; they share one event loop, so all of them run at once."""

    def __init__(self, folder):
        self.fleet, self._folder = Fleet(folder / 'log'), folder
        self.loop, self._posts = asyncio.new_event_loop(), []
        self.run = self.loop.run_until_complete

    def start(self, server, name='one', **fields):
        (self._folder / name).mkdir(exist_ok=True)
        self._posts.append(Post(self.fleet, self._folder / name, self.loop, wms={
            'url': server.address, 'secret': None, 'timeout_s': 5.0, **server.login, **fields}))
        self._posts[-1].until((self._folder / name / 'places' / 'wms.json').exists)
        return self._posts[-1]

    def subscribed(self, server, name='one', **fields):
        post = self.start(server, name, orders=server.orders, **fields)
        post.until(lambda: post.couriers.intakes[0].is_subscribed, PATIENCE_S)
        return post

    def offer(self, server, *order_ids):
        up(self, server, lambda: server.offer(*(
            json.dumps({'order_id': one, 'kind': 'go', 'drop': 'desk'}).encode()
            for one in order_ids)))

    def close(self):
        for post in self._posts:
            self.run(post.couriers.close())
        self.loop.close()
        self.fleet.fold.chronicle.close()


@pytest.fixture
def gateways(tmp_path, monkeypatch):
    monkeypatch.setattr(intake, '_AGAIN_S', 0.1)
    monkeypatch.setattr(backlog, 'AGAIN_S', 0.1)
    monkeypatch.setattr(backlog, 'AGAIN_MAX_S', 0.2)
    made = Gateways(tmp_path)
    yield made
    made.close()


@pytest.fixture(scope='module')
def running(tmp_path_factory):
    """Return a function that gives the module's one broker of a kind, with a password."""
    brokers = {}

    def broker(kind):
        if not kind.program:
            pytest.skip(f'the server for {kind.__name__.lower()} is not installed')
        if kind not in brokers:
            brokers[kind] = kind(tmp_path_factory.mktemp('server'), 'secret')
            stack.callback(brokers[kind].close)
        return brokers[kind]
    with ExitStack() as stack:
        yield broker


@pytest.fixture
def server(kind, running, gateways):
    made = running(kind)
    up(gateways, made, made.prepare)
    up(gateways, made, made.take)
    made.heard.clear()
    return made


@pytest.mark.parametrize('kind', [Amqp])
def test_an_event_that_no_queue_receives_waits_until_one_is_bound(server, gateways):
    async def change(step):
        connection, channel = await server.channel()
        await step(channel)
        await connection.close()

    async def bind(channel):
        await (await channel.get_queue('wms')).bind('unbound', '#')
    gateways.run(change(lambda channel: channel.declare_exchange('unbound', 'topic')))
    post = gateways.start(server, url=server.address.replace('/fleet', '/unbound'))
    gateways.fleet.go('a')
    post.until(lambda: 'no queue is bound' in post.couriers.trouble)
    assert 'gateway_webhook_letters' not in post.counts
    gateways.run(change(bind))
    post.until(lambda: post.counts.get('gateway_webhook_letters') == 3)
    up(post, server, server.take)
    assert [kind for _, kind, _ in server.heard] == [
        'order.accepted', 'order.assigned', 'order.done']


@pytest.mark.parametrize('kind, says', [
    (Nats, 'no stream stores other.events'), (Mqtt, 'no subscriber for other/events'),
    (Amqp, 'there is no exchange other')])
def test_an_event_that_nobody_would_get_is_not_delivered(server, gateways, says):
    post = gateways.start(server, url=server.address.replace('/fleet', '/other'))
    gateways.fleet.go('a')
    post.until(lambda: says in post.standing_now().trouble)
    assert 'gateway_webhook_letters' not in post.counts


@every_broker
def test_a_rejected_login_is_shown_for_events_and_for_orders(server, gateways, caplog):
    post = gateways.start(server, password='wrong', orders=server.orders)
    post.until(lambda: 'orders: the broker rejects the login' in post.standing_now().trouble)
    gateways.fleet.go('a')
    post.until(lambda: post.standing_now().trouble.startswith('the broker rejects the login'))
    assert post.counts['gateway_broker_failures'] and post.counts['gateway_webhook_failures']
    assert 'rejects the login' in caplog.text and 'wrong' not in post.couriers.trouble


@pytest.mark.parametrize('kind', [Amqp])
def test_a_virtual_host_that_does_not_exist_is_named(server, gateways):
    post = gateways.start(server, virtual_host='plant/2', orders=server.orders)
    post.until(lambda: 'virtual host plant/2' in post.couriers.trouble)


class Forbidding(Mqtt):
    """Mosquitto with its access control plugin, which lets nobody subscribe."""

    plugins = glob('/usr/lib/*/mosquitto_dynamic_security.so')

    def access(self):
        rules = self.folder / 'rules.json'
        rules.write_text(json.dumps({'defaultACLAccess': {'subscribe': False}}))
        return ['allow_anonymous true', f'plugin {self.plugins[0]}',
                f'plugin_opt_config_file {rules}']


@pytest.mark.skipif(not Forbidding.plugins, reason='the server for mqtt is not installed')
def test_a_rejected_subscription_is_shown(gateways, tmp_path):
    server = Forbidding(tmp_path)
    try:
        post = gateways.start(server, orders='orders')
        post.until(lambda: 'rejects the subscription to orders' in post.couriers.trouble)
    finally:
        server.close()


@pytest.mark.parametrize('kind', [Nats, Amqp])
def test_a_deleted_queue_or_stream_is_shown_and_intake_resumes_with_a_new_one(
        kind, server, gateways):
    async def delete():
        if kind is Nats:
            connection = await server._connected()
            await connection.jetstream().delete_stream('FLEET')
            server._next = 1
        else:
            connection, channel = await server.channel()
            await channel.queue_delete(server.orders)
        await connection.close()
    post = gateways.subscribed(server, timeout_s=1.0)
    gateways.run(delete())
    post.until(lambda: f' {server.orders}' in post.couriers.trouble)
    up(post, server, server.prepare)
    gateways.offer(server, 'again')
    post.until(lambda: 'again' in gateways.fleet.submitted and not post.couriers.trouble)


@every_broker
@pytest.mark.parametrize('folders', [('one', 'other'), ('one', 'one')], ids=['apart', 'shared'])
def test_two_gateways_take_orders_at_once_and_either_goes_on_alone(server, gateways, folders):
    one, other = (gateways.subscribed(server, name) for name in folders)
    orders = [f'o{number}' for number in range(10)]
    gateways.offer(server, *orders)
    one.until(lambda: set(gateways.fleet.submitted) >= set(orders) and all(
        post.counts.get('gateway_broker_orders') for post in (one, other)), PATIENCE_S)
    gateways.run(other.couriers.close())
    gateways.offer(server, 'last')
    one.until(lambda: 'last' in gateways.fleet.submitted, PATIENCE_S)
    assert not any(post.counts.get('gateway_broker_failures') for post in (one, other))


@pytest.mark.parametrize('kind', [Mqtt])
@pytest.mark.parametrize('before', [{}, {'client_id': 'orders-wms'}], ids=['restart', 'upgrade'])
def test_mqtt_orders_that_come_while_the_gateway_is_away_are_taken(server, gateways, before):
    """Earlier releases used the client id `orders-NAME`."""
    gateways.run(gateways.subscribed(server, **before).couriers.close())
    orders = [f'away{number}' for number in range(30)]
    gateways.offer(server, *orders)
    post = gateways.subscribed(server)
    # Until the old session has ended, the broker delivers a new order to both.
    post.until(lambda: not post.couriers.intakes[0]._broker._looks_for_shared, PATIENCE_S)
    gateways.offer(server, 'back')
    post.until(lambda: 'back' in gateways.fleet.submitted)
    assert gateways.fleet.submitted == [*orders, 'back']


@pytest.mark.parametrize('kind', [Mqtt])
def test_a_malformed_order_is_rejected_and_blocks_no_other(server, gateways, monkeypatch):
    monkeypatch.setattr(gateways.fleet, 'time_s', count(1_700_000_000).__next__)
    post = gateways.subscribed(server)
    gateways.offer(server, '\ud800', '\ud800', 'good')
    post.until(lambda: gateways.fleet.submitted == ['good'] and len(server.heard) == 2)
    assert len({name for name, _, _ in server.heard}) == 2, 'other bodies have other ids'


@pytest.mark.tier('rotation', only='Amqp')
@every_broker
def test_intake_goes_on_after_a_restart_during_an_acknowledgement(server, gateways):
    post, fleet = gateways.subscribed(server), gateways.fleet
    fleet.is_slow = True
    gateways.offer(server, 'during')
    post.until(lambda: 'during' in fleet.submitted, PATIENCE_S)
    server.kill()
    fleet.go('meanwhile')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))  # the loss has been noticed
    fleet.is_slow = False
    post.until(lambda: 'orders: ' in post.standing_now().trouble)
    server.start()
    up(post, server, server.prepare)
    post.until(lambda: post.couriers.intakes[0].is_subscribed, PATIENCE_S)
    gateways.offer(server, 'after')
    post.until(lambda: 'after' in fleet.submitted and not post.couriers.trouble, PATIENCE_S)
    assert supervision.RESTARTS not in post.counts, 'a lost broker is no fault of the program'
