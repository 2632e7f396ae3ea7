# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A gateway process in front of a running fleet, over real DDS and real sockets."""

from contextlib import contextmanager
import json
import signal
import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key  # noqa: E402
from robot_swarm_orch.gateway.middleware.tokens import issue  # noqa: E402
from webhook_rig import is_signed, Receiver, webhooks_file  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


class Client:
    """Calls gateways with tokens of a key."""

    def __init__(self, fleet, key):
        """Know the key."""
        self._fleet, self._key = fleet, key

    def _headers(self, role):
        token = issue(self._key, 'wms', role, 'swarm', 'ring', 300.0, time.time())
        return {'Authorization': f'Bearer {token}'}

    def call(self, port, method, path, role='operator', headers=(), **more):
        """Make a request and return the answer."""
        return self._fleet.http.request(method, f'http://127.0.0.1:{port}{path}',
                                        headers={**self._headers(role), **dict(headers)}, **more)

    @contextmanager
    def events(self, port):
        """Open the event stream; give out an iterator of its events."""
        with self._fleet.http.stream('GET', f'http://127.0.0.1:{port}/events',
                                     headers=self._headers('viewer')) as stream:
            lines = stream.iter_lines()
            next(lines)
            yield (json.loads(line[5:]) for line in lines if line.startswith('data:'))

    def move_pallet(self, port):
        """Hand in an order for the one pallet."""
        return self.call(port, 'POST', '/orders', headers={'Idempotency-Key': 'wms-1'}, json={
            'kind': 'move', 'pick': 'shelf', 'drop': 'desk', 'load_id': 'PAL 07'})

    def until(self, port, path, holds=lambda body: True):
        """Ask until the answer is good and its body holds; return that."""
        return self._fleet.until_served(f'http://127.0.0.1:{port}{path}', holds,
                                        headers=self._headers('viewer'))


@pytest.fixture(scope='module')
def served(new_module_fleet, tmp_path_factory):
    """Return (fleet, ports of two gateways, client): coordinator, two robots, two gateways."""
    key, keys_file = make_key('k1', 'EdDSA'), tmp_path_factory.mktemp('keys') / 'keys.json'
    add_to_set(keys_file, key)
    fleet = new_module_fleet(gateway=True, gateway_parameters={'keys_file': str(keys_file)})
    ports, client = (fleet.plan.gateway_parameters['port'], fleet.free_port()), Client(fleet, key)
    fleet.start().start_copy('gateway', 'gateway_2', port=ports[1])
    for port in ports:
        client.until(port, '/robots', lambda body: [
            one['mode'] for one in body['robots']] == ['automatic'] * 2)
    return fleet, ports, client


def test_an_order_goes_in_at_one_gateway_and_is_seen_done_at_the_other(served):
    fleet, (one, other), client = served
    placed = client.move_pallet(one)
    assert placed.status_code == 201, placed.text
    assert client.move_pallet(other).status_code == 200
    with fleet.fast_forward():
        client.until(other, '/orders/wms-1', lambda body: body['status']['state'] == 'done')
    client.until(other, '/robots', lambda body: body['robots'] and all(
        robot['pose'] and robot['heard_ago_s'] < 2.0 for robot in body['robots']))

    # Where its load is and was is told over HTTP and by the command line.
    load = client.until(one, '/loads/pal-7',
                        lambda body: (body['place'], body['state']) == ('desk', 'stands'))
    assert (load['load_id'], load['place'], load['order_id']) == ('PAL 07', 'desk', None)
    assert [past['place'] for past in load['history']] == ['desk', 'desk', 'shelf']
    assert {past['order_id'] for past in load['history']} == {'wms-1'}
    moved = client.call(other, 'GET', '/orders?load=PAL 07&order=newest').json()['orders'][0]
    assert moved['pick'] == 'shelf' and moved['accepted_at'] < moved['ended_at']
    assert fleet.swarm('where', 'pal7')[1].splitlines()[0] == 'PAL 07 is at desk'


def test_parts_of_the_floor_and_robots_are_named_in_one_act_by_command_and_over_http(served):
    fleet, (one, other), client = served

    def swarm(*words):
        return fleet.swarm(*words, '--site-file', fleet.plan.site_file)

    def now(port, holds):
        return client.until(port, '/fleet', holds)
    robots = [robot['robot'] for robot in client.call(one, 'GET', '/robots').json()['robots']]
    status, said = swarm('close', '--between', 'shelf', 'desk')
    assert status == 0 and 'shelf - desk, both ends included, is closed: 2 places' in said, said
    assert now(other, lambda fleet: fleet['blocked_streets'])['blocked_streets'] == [['c', 'd']]
    opened = client.call(one, 'POST', '/acts', json={'verb': 'open', 'between': ['shelf', 'desk']})
    assert opened.json()['places'] == ['desk', 'shelf'], opened.text
    now(other, lambda fleet: not fleet['blocked_streets'])
    assert swarm('drain', '--all') == (0, 'all 2 robots get no new orders\n')
    now(one, lambda fleet: fleet['drained'] == robots)
    status, said = swarm('undrain', robots[0], 'r9')
    assert status == 1 and 'r9 is unknown, so nothing was done' in said
    assert now(one, lambda fleet: True)['drained'] == robots
    assert swarm('undrain', *robots)[0] == 0
    now(one, lambda fleet: not fleet['drained'])


def test_a_large_batch_is_serialized_in_the_background_and_all_of_its_events_arrive(served):
    _, (one, other), client = served
    names = [f'large-{number}' for number in range(45)]
    orders = [{'order_id': name, 'kind': 'sequence', 'not_before': '2037-01-01T00:00:00Z',
               'legs': [{'kind': 'go', 'drop': 'desk'}] * 2} for name in names]
    with client.events(other) as events:
        answer = client.call(one, 'POST', '/orders', json={'orders': orders, 'all_or_none': True})
        assert answer.json()['accepted'] == len(names), answer.text
        kinds = {}
        while len(kinds) < len(names):
            event = next(events)
            if event.get('order_id') in names:
                kinds[event['order_id']] = event['kind']
    assert set(kinds.values()) == {'sequence'}


def test_a_webhook_tells_all_that_events_tell_though_its_gateway_is_killed(served, tmp_path):
    fleet, (one, _), client = served
    wms, port = Receiver(), fleet.free_port()
    hooks = {'port': port, 'webhooks_dir': str(tmp_path / 'places'),
             'webhooks_file': webhooks_file(tmp_path, wms={'port': wms.port})}
    process = fleet.start_copy('gateway', 'gateway_w1', **hooks)
    client.until(port, '/webhooks', lambda body: body['webhooks'][0]['taken_upto'])
    told = []
    with client.events(one) as events, fleet.fast_forward():
        for order in ('hook-1', 'hook-2'):
            client.call(one, 'POST', '/orders', headers={'Idempotency-Key': order},
                        json={'kind': 'go', 'drop': 'desk', 'group': 'hooks'})
            for event in events:
                if event.get('order_id') == order:
                    told.append(event)
                    if event['state'] == 'done':
                        break
            if order == 'hook-1':
                process.kill()
                process.wait(20.0)
    fleet.start_copy('gateway', 'gateway_w2', **hooks)
    client.until(port, '/webhooks', lambda _: ('hook-2', 'done') in wms.told())
    heard = {(event['order_id'], event['index']): event for event in (
        letter['data'] for letter in wms.letters()) if event['order_id'].startswith('hook-')}
    assert list(heard) == [(event['order_id'], event['index']) for event in told]
    assert list(heard.values()) == told
    for event in told:
        assert event['accepted_at'] and bool(event['ended_at']) == (event['state'] == 'done')
        assert (event['kind'], event['drop'], event['group'], event['client']) == (
            'go', 'desk', 'hooks', 'wms')
    assert all(is_signed(headers, body) for headers, body in wms.taken)
    fleet.end('gateway_w2', signal.SIGTERM)
    wms.close()


def test_acts_and_refusals_come_from_the_leader(served):
    _, (one, _), client = served
    assert client.call(one, 'POST', '/ways/block', json={'nodes': ['i']}).status_code == 200
    client.until(one, '/fleet', lambda body: body['blocked_nodes'] == ['i'])
    assert client.call(one, 'POST', '/ways/unblock', json={'nodes': ['i']}).status_code == 200
    wrong = client.call(one, 'POST', '/orders', json={'kind': 'go', 'drop': 'deks'},
                        headers={'Idempotency-Key': 'wms-2'})
    assert wrong.status_code == 422 and "'desk'" in wrong.json()['detail']


def test_an_emergency_stop_reaches_every_robot_and_is_released(served):
    _, (one, other), client = served
    assert client.call(one, 'POST', '/emergency-stop').json()['missing'] == []
    client.until(other, '/fleet', lambda body: body['emergency_stop'])
    assert client.call(other, 'POST', '/emergency-stop/release').status_code == 403
    assert client.call(other, 'POST', '/emergency-stop/release', 'admin').json()['missing'] == []


def test_an_emergency_stop_of_one_robot_reaches_it_and_no_other(served):
    _, (one, other), client = served
    stopped = client.call(one, 'POST', '/emergency-stop', json={'robot': 'r001'})
    assert (stopped.status_code, stopped.json()['obey']) == (200, ['r001']), stopped.text
    assert [told['robots'] for told in stopped.json()['stops'] if told['scope'] == 'robot'] == [
        ['r001']]
    client.until(other, '/robots', lambda body: {
        told['robot']: told['emergency_stop'] for told in body['robots']} == {
        'r001': True, 'r002': False})
    released = client.call(other, 'POST', '/emergency-stop/release', 'admin',
                           json={'robot': 'r001'})
    assert (released.status_code, released.json()['obey']) == (200, ['r001']), released.text


def test_without_coordinators_a_gateway_says_so_and_recovers(served):
    fleet, (one, _), client = served
    coordinator = fleet.processes['coordinator_c1']
    coordinator.send_signal(signal.SIGSTOP)
    try:
        answer = client.call(one, 'POST', '/orders', json={'kind': 'go', 'drop': 'desk'},
                             headers={'Idempotency-Key': 'wms-3'})
        assert answer.status_code == 503 and answer.json()['leader']['coordinators'] == ['c1']
    finally:
        coordinator.send_signal(signal.SIGCONT)
    client.until(one, '/health/ready')
    again = client.call(one, 'POST', '/orders', json={'kind': 'go', 'drop': 'desk'},
                        headers={'Idempotency-Key': 'wms-3'})
    assert again.status_code in (200, 201)
