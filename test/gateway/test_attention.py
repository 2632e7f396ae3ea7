# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of what needs a person over HTTP: each trouble is found and resolved from it alone."""

from itertools import count
import time

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.coordinator.needs import blocked_orders
from robot_swarm_orch.gateway.alerts.monitor import AlertMonitor
from robot_swarm_orch.gateway.alerts.presentation import RowFeed
from robot_swarm_orch.gateway.routes.commands import notes_of
from robot_swarm_orch.gateway.webhooks.attention import Notifier
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
from robot_swarm_orch.gateway.webhooks.sinks import sink_of, Untaken
from robot_swarm_orch.site import load_site
from virtual_fleet import VirtualFleet
from webhook_rig import free_port, is_signed, Receiver, webhooks_file

pytestmark = pytest.mark.tier('commit', but='buried')
KEYS = count()


class Store(VirtualFleet):
    site = load_site({
        'name': 'store',
        'nodes': {'p': [0, -3], 'a': [0, 0], 'b': [4, 0], 'l1': [8, 0], 'l2': [11, 0],
                  'd': [4, 3], 's': [4, -3]},
        'edges': [['p', 'a'], ['a', 'b'], ['b', 'l1'], ['l1', 'l2'], ['b', 'd'], ['b', 's']],
        'places': {'park': ['parking', 'p'], 'dock': ['station', 'd'], 'shelf': ['storage', 's'],
                   'L1': ['storage', 'l1'], 'L2': ['storage', 'l2']},
        'deep_lanes': {'bulk': {'places': ['L1', 'L2'], 'access': 'lifo'}}})


class Console(GatewayRig):
    """An operator who has nothing but the list."""

    def rows(self, after_s=0.0):
        self.fleet.cluster.run(after_s)
        for _ in range(2):  # a row is listed when it has lasted
            self.now_s += 6.0
            self.fleet.want_reports(True)
            self.run(self.gateway.alerts.ask())
            told = self.call('GET', '/attention', 'viewer').json()
        assert told['is_complete']
        return told['rows']

    def press(self, row, name, **inputs):
        remedy = next(one for one in row['remedies'] if one['name'] == name)
        assert [one['field'] for one in remedy['inputs']] == list(inputs)
        answer = self.call(remedy['method'], remedy['path'], remedy['role'],
                           headers={'Idempotency-Key': f'remedy-{next(KEYS)}'},
                           json={**remedy['body'], **inputs} if inputs else remedy['body'])
        assert answer.is_success and not answer.json().get('refused'), answer.text

    def stock(self, **loads):
        assert self.call('POST', '/places/slots', json={'slots': [
            {'place': place, 'is_occupied': True, 'load_id': load}
            for place, load in loads.items()]}).is_success

    def submit(self, order_id, **content):
        assert self.order(order_id, **{'drop': 'dock', **content}).status_code == 201

    def until_state(self, order_id, state):
        cluster = self.fleet.cluster
        cluster.until(lambda: cluster.statuses[order_id].state.name.lower() == state, 150.0)


@pytest.fixture
def console(tmp_path, monkeypatch, request):
    monkeypatch.setattr(blocked_orders, 'PATIENCE_MS', 1000)
    made = Console(tmp_path, Store(1, **getattr(request, 'param', {})),
                   data_dir=str(tmp_path / 'data'))
    yield made
    made.close()


def test_a_buried_load_is_listed_and_dug_out_from_its_row(console):
    console.stock(L1='FRONT', L2='BACK')
    console.submit('dig', kind='move', load_id='BACK')
    assert console.rows() == []
    (row,) = console.rows(3.0)
    assert (row['title'], row['code'], row['place']) == ('Order dig is blocked', 'buried', 'L2')
    (alert,) = console.call('GET', '/alerts').json()['alerts']
    assert (alert['alert_id'], alert['reason_code']) == (row['alert_id'], 'buried')
    console.press(row, 'move_load', drop='shelf')
    assert console.rows(3.0) == []


@pytest.mark.parametrize('console', [{'drop_wait_s': 2.0}], indirect=True, ids=['impatient'])
def test_a_failed_order_stays_over_a_failover_until_it_is_retried_or_dismissed(console):
    console.stock(L1='FRONT', L2='BACK', shelf='OTHER')
    console.submit('dig', kind='move', load_id='BACK', priority=180)
    console.submit('next', after=['dig'])
    console.submit('store', kind='move', pick='dock', drop='shelf')
    console.until_state('store', 'failed')
    cluster = console.fleet.cluster
    before = console.rows(2.0)
    assert sorted(row['orders'] for row in before) == [['dig', 'next'], ['store']]
    cluster.kill_replica(cluster.leader())
    failed = {row['code']: row for row in console.rows(4.0) if row['kind'] == 'order_failed'}
    assert {row['id'] for row in failed.values()} == {row['id'] for row in before}

    console.press(failed['place_holds_load'], 'dismiss')
    console.call('POST', '/places/L1/slot', json={'is_occupied': False})
    for _ in range(2):
        console.press(failed['buried'], 'retry')
    assert cluster.statuses['dig-again'].priority == 180
    assert [row['orders'] for row in console.rows(1.0) if row['orders']] == [['next']]
    assert console.call('POST', '/orders/dig-again/dismiss').status_code == 409
    assert console.call('POST', '/order-commands', json={
        'order_ids': ['dig-again', 'next', 'none'], 'retry': True}).json()['done'] == []


def test_one_closure_that_blocks_500_orders_is_one_alert(console):
    console.call('POST', '/ways/block', json={'streets': [['b', 'd']]})
    assert console.call('POST', '/orders', json={'orders': [
        {'order_id': f'o{number}', 'kind': 'go', 'drop': 'dock'} for number in range(500)]
    }).json()['accepted'] == 500
    (row,) = console.rows(8.0)
    assert (row['title'], len(row['orders'])) == ('500 orders are blocked', 100)
    assert len(console.call('GET', '/alerts?ended=true').json()['alerts']) == 1
    console.press(row, 'unblock')
    console.until_state('o0', 'assigned')


@pytest.mark.parametrize(('verb', 'remedy'), [
    ('pause', 'resume'), ('drain', 'undrain'), ('manual', 'automatic')])
def test_a_robot_that_an_operator_holds_is_listed_only_when_orders_wait(console, verb, remedy):
    console.call('POST', '/acts', json={'verb': verb, 'robots': console.robots})
    assert console.rows(2.0) == []
    console.submit('go')
    (row,) = console.rows(2.0)
    console.press(row, remedy)
    console.until_state('go', 'assigned')
    assert console.rows(1.0) == []


def test_a_full_destination_is_emptied_or_changed(console):
    console.stock(shelf='OLD')
    for name in ('one', 'two'):
        console.submit(name, kind='move', pick='dock', drop='shelf')
    (row,) = console.rows(3.0)
    assert (row['text'], row['orders']) == ('shelf holds the load OLD', ['one', 'two'])
    console.press(row, 'redirect', drop='L2')
    (row,) = console.rows(3.0)
    assert row['orders'] == ['two']
    console.press(row, 'vacate')
    console.until_state('two', 'assigned')


def test_orders_join_the_row_of_the_robot_or_stop_that_they_wait_for(console):
    console.submit('first')
    console.submit('second', after=['first'])
    console.until_state('first', 'assigned')
    console.call('POST', '/emergency-stop')
    (row,) = console.rows(2.0)
    assert (row['kind'], row['orders']) == ('stop', ['first', 'second'])
    console.press(row, 'release')
    assert console.rows(2.0) == []


def test_a_confirmation_is_listed_but_raises_no_alert(console):
    console.submit('show', drop='park', confirm={'prompt': 'take the box'})
    (row,) = console.rows(3.0)
    assert (row['kind'], row['place'], row['alert_id']) == ('confirmation', 'park', None)
    assert console.call('GET', '/alerts').json()['alerts'] == []
    console.press(row, 'confirm')
    assert console.rows(2.0) == []


def test_a_restarted_gateway_lists_its_stored_alerts_until_the_leader_is_heard(console):
    console.stock(shelf='OLD')
    console.submit('one', kind='move', pick='dock', drop='shelf')
    (row,) = console.rows(3.0)
    gate = console.gateway.gate
    restarted = AlertMonitor(gate, notes_of(gate), lambda: False, print)
    restarted.check()
    assert not restarted.is_complete
    assert [(one.row.row_id, one.row.code) for one in restarted.listed] == [
        (row['id'], 'place_holds_load')]


def test_a_webhook_is_told_each_row_once_also_after_an_outage_and_a_restart(console, tmp_path):
    wms, clock = Receiver(), time.time

    def tell(port):
        (receiver,) = load_receivers(webhooks_file(tmp_path, wms={
            'port': port, 'events': ['attention.raised', 'attention.cleared']}))
        console.run(Notifier(receiver, sink_of(receiver, clock, console.desk, str(tmp_path)),
                             str(tmp_path), RowFeed(console.gateway.alerts), clock, print).tell())
    try:
        console.stock(shelf='OLD')
        console.submit('one', kind='move', pick='dock', drop='shelf')
        (row,) = console.rows(3.0)
        with pytest.raises(Untaken):
            tell(free_port())
        tell(wms.port)
        tell(wms.port)
        console.press(row, 'cancel')
        assert console.rows(1.0) == []
        tell(wms.port)
    finally:
        wms.close()
    assert [(one['type'], one['data']) for one in wms.letters()] == [
        ('attention.raised', row), ('attention.cleared', row)]
    assert all(is_signed(*taken) for taken in wms.taken)
