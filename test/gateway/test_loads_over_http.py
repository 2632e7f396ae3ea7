# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a load is, what storage places hold, and orders by what they are about, over HTTP."""

import json

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.site import PlaceKind
from virtual_fleet import SITE

HERE, THERE, SPARE = [name for name, place in sorted(SITE.places.items())
                      if place.kind == PlaceKind.STORAGE][:3]
DESK = SITE.stations[0]
PALLET = 'PAL-7777'


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway, and a pallet that was moved from one place to another and on to a desk."""
    made = GatewayRig(tmp_path_factory.mktemp('loads'), requests_per_s=1e6,
                      requests_burst=1_000_000)
    made.seen = []
    move = {'kind': 'move', 'load_id': PALLET}
    made.order('wms-1', pick=HERE, drop=THERE, **move)
    made.seen.append(made.call('GET', f'/loads/{PALLET}').json())
    wait_for(made, 'carrying')
    made.seen.append(made.call('GET', f'/loads/{PALLET}').json())
    wait_for(made, 'done')
    made.seen.append(made.call('GET', f'/loads/{PALLET}').json())
    yield made
    made.close()


def wait_for(rig, state):
    """Let time pass until the order is in a state."""
    for _ in range(300):
        if rig.call('GET', '/orders/wms-1').json()['status']['state'] == state:
            return
        rig.fleet.cluster.run(0.5)
    raise AssertionError(f'the order was never {state}')


def test_where_a_pallet_is_is_told_while_it_waits_is_carried_and_was_set_down(rig):
    waits, carried, stands = rig.seen
    assert (waits['state'], waits['place'], waits['order_id']) == ('stands', HERE, 'wms-1')
    assert (carried['state'], carried['place']) == ('carried', THERE)
    assert carried['text'] == (f'{PALLET} is on {carried["robot"]}, on its way to {THERE} with '
                               'order wms-1')
    assert (stands['state'], stands['place'], stands['order_id']) == ('stands', THERE, None)


def test_a_name_is_known_however_it_is_typed_and_others_are_answered_with_near_ones(rig):
    assert rig.call('GET', f'/loads/{PALLET.lower()}').json()['load_id'] == PALLET
    unknown = rig.call('GET', '/loads/PAL-7778')
    assert (unknown.status_code, problem_of(unknown)) == (404, 'not-found')
    assert 'unknown load' in rig.call('GET', '/loads/xyz').json()['detail']


def test_a_stock_taking_is_one_request_and_seen_in_the_places_at_once(rig):
    def held():
        return {one['place']: (one['is_occupied'], one['load_id'])
                for one in rig.call('GET', '/places').json()['places']}
    assert held()[HERE] == (False, None) and held()[DESK] == (None, None)
    told = rig.call('POST', '/places/slots', json={'slots': [
        {'place': HERE, 'is_occupied': True, 'load_id': 'box 1'},
        {'place': SPARE, 'is_occupied': True}]})
    assert (told.status_code, told.json()) == (200, {'done': 2, 'missed': []})
    assert held()[HERE] == (True, 'box 1') and held()[SPARE] == (True, None)
    names = [one['load_id'] for one in rig.call('GET', '/loads').json()['loads']]
    assert names == sorted(['box 1', PALLET])
    assert rig.call('GET', '/loads?limit=1').json()['next'] == names[0]


def test_one_wrong_name_in_a_stock_taking_is_named_and_nothing_is_changed(rig):
    refused = rig.call('POST', '/places/slots', json={'slots': [
        {'place': THERE, 'is_occupied': False}, {'place': DESK, 'is_occupied': True}]})
    assert refused.status_code == 422
    assert refused.json()['errors'][0]['where'] == 'body/slots/1/place'
    assert rig.call('GET', f'/loads/{PALLET}').json()['place'] == THERE


def test_many_who_look_at_places_ask_the_fleet_once(rig):
    asked = []
    rig.overhear(asked.append)
    for _ in range(5):
        rig.call('GET', '/places')
    assert sum(isinstance(one, LoadSearch) for one in asked) <= 1


def test_orders_are_found_by_load_place_and_time_with_what_they_ask_for(rig):
    def found(query):
        return [one['order_id'] for one in rig.call('GET', f'/orders?{query}').json()['orders']]
    line = rig.call('GET', f'/orders?load={PALLET.lower()}').json()['orders'][0]
    assert (line['kind'], line['load_id'], line['pick'], line['drop'], line['client']) == (
        'move', PALLET, HERE, THERE, 'wms')
    assert line['accepted_at'] < line['ended_at'] and line['late_s'] is None
    rig.order('go-2', deadline='1970-01-01T05:00:00Z')
    rig.order('go-1')
    assert found('order=newest') == ['go-1', 'go-2', 'wms-1']
    assert found('order=newest&limit=2&after=go-1') == ['go-2', 'wms-1']
    assert found(f'place={THERE}') == ['wms-1'] and found('load=PAL-1') == []
    assert found(f'since={line["ended_at"]}&state=done') == ['wms-1']
    assert found('until=1970-01-01T00:00:01Z') == []
    assert found('since=1970-01-02T00:00:00Z') == ['go-1', 'go-2']
    assert 'did you mean' in rig.call('GET', f'/orders?place={THERE[:-1]}').json()['detail']


def test_a_list_is_as_short_as_its_reader_wants_it(rig):
    page = rig.call('GET', '/orders?fields=state,robot&limit=1').json()
    assert page['orders'][0].keys() == {'order_id', 'state', 'robot'}
    assert page.keys() == {'orders', 'next', 'live'}
    wrong = rig.call('GET', '/orders?fields=stat')
    assert wrong.status_code == 422 and "did you mean 'state'" in wrong.json()['detail']


def test_every_event_says_what_its_order_asks_for(rig):
    events = [json.loads(event.text) for event in rig.gateway.hub.ring.after(0, 1000)
              if event.kind == 'order']
    assert {(one['load_id'], one['pick'], one['kind']) for one in events
            if one['order_id'] == 'wms-1'} == {(PALLET, HERE, 'move')}
    assert all(one['accepted_at'] for one in events)
