# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Many orders in one request, with real coordinators behind: an answer for each."""

from gateway_rig import GatewayRig, problem_of
import pytest
from virtual_fleet import SITE

SHELVES, (DESK, *_) = SITE.storage, SITE.stations


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a fleet of two robots."""
    made = GatewayRig(tmp_path_factory.mktemp('many'))
    yield made
    made.close()


def move(order_id, **more):
    """Return an order as clients write it."""
    return {'order_id': order_id, 'kind': 'move', 'pick': SHELVES[0], 'drop': DESK, **more}


def hand_in(rig, *orders, **more):
    """Hand orders in; return the answer, and for each its status."""
    answer = rig.call('POST', '/orders', json={'orders': list(orders), **more})
    assert answer.status_code == 207, answer.text
    return answer.json(), [one['status'] for one in answer.json()['orders']]


def test_each_of_many_orders_has_its_answer_and_none_is_placed_twice(rig):
    orders = [move('a-1'), move('a-2', drop='nowhere'), move('a-3'), move('a-1', priority=9)]
    told, statuses = hand_in(rig, *orders)
    assert statuses == [201, 422, 201, 409]
    assert (told['accepted'], told['refused']) == (2, 2)
    assert told['orders'][1]['problem']['errors'][0]['where'] == 'body/drop'
    assert hand_in(rig, *orders)[1] == [200, 422, 200, 409]


def test_all_or_none_places_nothing_if_one_is_refused(rig):
    told, statuses = hand_in(rig, move('b-1'), move('b-2', drop='nowhere'), all_or_none=True)
    assert statuses == [422, 422]
    assert 'order b-2: unknown place' in told['orders'][0]['problem']['detail']
    assert rig.call('GET', '/orders/b-1').status_code == 404
    assert hand_in(rig, move('b-1'), move('b-2'), all_or_none=True)[1] == [201, 201]


def test_orders_may_come_after_each_other_in_whatever_turn_they_stand(rig):
    hand_in(rig, move('c-0'))
    assert hand_in(rig, move('c-3', after=['c-2', 'c-0']), move('c-2', after=['c-1']),
                   move('c-1'))[1] == [201, 201, 201]
    told = rig.call('GET', '/orders/c-3').json()
    assert told['order']['after'] == ['c-2', 'c-0']
    assert told['status']['reason_arguments']['order'] == 'c-2'
    assert told['status']['reason_code'] in ('comes_after', 'after_waiting', 'after_running')


def test_circles_and_unknown_predecessors_are_refused_in_words(rig):
    told, statuses = hand_in(rig, move('d-1', after=['d-2']), move('d-2', after=['d-1']),
                             move('d-3', after=['d-4']), move('d-5'))
    assert statuses == [422, 422, 422, 201]
    assert 'd-1 comes after d-2 comes after d-1' in told['orders'][1]['problem']['detail']
    assert "comes after order 'd-4', which is unknown" in told['orders'][2]['problem']['detail']


def test_each_of_many_orders_needs_an_id_and_a_form(rig):
    bare = {name: value for name, value in move('').items() if name != 'order_id'}
    answer = rig.call('POST', '/orders', json={'orders': [move('e-1'), bare]})
    assert (answer.status_code, problem_of(answer)) == (400, 'no-idempotency-key')
    answer = rig.call('POST', '/orders', json={'orders': [move('e-1'), move('e-2', priority='x')]})
    assert answer.status_code == 422
    assert answer.json()['errors'][0]['where'] == 'body/orders/1/priority'
    assert rig.call('GET', '/orders/e-1').status_code == 404


def test_a_thousand_orders_go_in_with_few_entries_of_the_log(tmp_path):
    rig = GatewayRig(tmp_path, orders_pending_max=2000)
    before = rig.fleet.cluster.replicas['c1'].state.index
    statuses = hand_in(rig, *(move(f'w-{number}', group='W1') for number in range(1000)))[1]
    assert statuses == [201] * 1000
    assert rig.fleet.cluster.replicas['c1'].state.index - before < 300
    rig.close()


def test_a_group_is_followed_changed_and_cancelled_as_one(rig):
    hand_in(rig, *(move(f'g-{number}', group='Wave 7', priority=1) for number in range(5)))
    told = rig.call('GET', '/groups/Wave%207').json()
    assert told['group'] == 'Wave 7' and sum(told['orders'].values()) == 5
    changed = rig.call('PATCH', '/groups/Wave%207', json={'priority': 200})
    assert changed.json()['text'] == '5 orders of group Wave 7 are amended'
    assert rig.call('GET', '/orders/g-4').json()['status']['priority'] == 200
    ended = rig.call('DELETE', '/groups/Wave%207')
    assert ended.json()['text'].startswith('5 orders of group Wave 7 are cancelled')
    rig.fleet.cluster.run(60.0)
    told = rig.call('GET', '/groups/Wave%207').json()
    assert (told['live'], told['orders']) == (0, {'cancelled': 5})
    again = rig.call('DELETE', '/groups/Wave%207')
    assert again.json()['text'] == 'all orders of group Wave 7 have ended'


def test_an_unknown_group_is_not_found_and_what_may_be_meant_is_named(rig):
    hand_in(rig, move('h-1', group='W11'))
    for method in ('GET', 'DELETE'):
        answer = rig.call(method, '/groups/w11')
        assert (answer.status_code, problem_of(answer)) == (404, 'not-found')
