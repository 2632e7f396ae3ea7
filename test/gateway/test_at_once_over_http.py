# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Aisles and several robots in one act over HTTP, with real coordinators and robots behind."""

from gateway_rig import GatewayRig, problem_of
import pytest
from virtual_fleet import SITE

pytestmark = pytest.mark.tier('commit')

SHELVES = [f'storage_03_1_{number:02d}' for number in range(1, 6)]


@pytest.fixture
def rig(tmp_path):
    """Return a gateway over a fleet of two robots."""
    made = GatewayRig(tmp_path)
    yield made
    made.close()


def act(rig, verb, **whom):
    """Return what is answered to an act, once the fleet has heard of it."""
    answer = rig.call('POST', '/acts', json={'verb': verb, **whom})
    rig.fleet.cluster.run(1.2)
    return answer


def areas(rig):
    """Return {area: (is closed, is paused)} of those that are either."""
    return {one['area']: (one['is_closed'], one['is_paused'])
            for one in rig.call('GET', '/areas', 'viewer').json()['areas']
            if one['is_closed'] or one['is_paused']}


def test_an_aisle_is_closed_its_orders_wait_and_it_is_opened_again(rig):
    closed = act(rig, 'close', area='aisle_03')
    assert closed.status_code == 200, closed.text
    assert closed.json() == {'done': True, 'text': 'aisle_03 is closed: 5 places',
                             'places': SHELVES, 'robots': []}
    assert areas(rig) == {'aisle_03': (True, False)}
    rig.order('wms-1', kind='move', pick=SHELVES[0])
    rig.fleet.cluster.run(10.0)
    state = rig.call('GET', '/orders/wms-1').json()['status']
    assert (state['state'], state['robot']) == ('accepted', None), state
    assert act(rig, 'open', area='aisle_03').json()['text'] == 'aisle_03 is open: 5 places'
    assert areas(rig) == {}
    rig.fleet.cluster.run(10.0)
    assert rig.call('GET', '/orders/wms-1').json()['status']['robot'] in rig.robots


def test_a_part_is_paused_and_goes_on_by_its_name_on_both_routes(rig):
    act(rig, 'pause', area='aisle_03')
    assert areas(rig) == {'aisle_03': (False, True)}
    assert rig.call('POST', '/areas/aisle_03/resume').status_code == 200
    rig.fleet.cluster.run(1.2)
    assert areas(rig) == {}
    told = act(rig, 'pause', between=[SHELVES[0], SHELVES[2]]).json()
    assert told['places'] == SHELVES[:3]
    assert rig.call('GET', '/fleet').json()['paused'] == [f'{SHELVES[0]} - {SHELVES[2]}']


def test_robots_are_drained_together_and_all_get_orders_again(rig):
    one, two = rig.robots
    told = act(rig, 'drain', robots=[one, two]).json()
    assert told['text'] == f'{one} and {two} get no new orders' and told['robots'] == [one, two]
    assert rig.call('GET', '/fleet').json()['drained'] == [one, two]
    assert act(rig, 'undrain', all=True).json()['text'] == 'all 2 robots get orders again'
    assert rig.call('GET', '/fleet').json()['drained'] == []


@pytest.mark.parametrize('body, where, says', [
    ({'verb': 'close', 'area': 'aisle_3'}, 'body/area', "did you mean 'aisle_03'"),
    ({'verb': 'close', 'between': ['storage_03_1_01', 'x']}, 'body/between/1', 'no place'),
    ({'verb': 'close', 'all': True}, 'body/all', 'applies to an area'),
    ({'verb': 'drain'}, 'body/area', 'exactly one of'),
    ({'verb': 'drain', 'robots': ['R1']}, 'body/robots/0', "unknown robot 'R1'"),
    ({'verb': 'juggle', 'all': True}, 'body/verb', 'close')])
def test_what_names_nothing_is_refused_with_where_it_stands_and_nothing_is_done(
        rig, body, where, says):
    answer = rig.call('POST', '/acts', json=body)
    assert (answer.status_code, problem_of(answer)) == (422, 'invalid')
    error, = answer.json()['errors']
    assert error['where'] == where and says in error['detail']
    assert areas(rig) == {} and rig.call('GET', '/fleet').json()['drained'] == []


def test_the_map_has_the_aisles(rig):
    aisles = {one['area']: one['nodes'] for one in rig.call('GET', '/site').json()['aisles']}
    assert {SITE.places[name].node for name in SHELVES} <= set(aisles['aisle_03_1'])


def test_a_viewer_may_look_and_not_act(rig):
    assert rig.call('GET', '/areas', 'viewer').status_code == 200
    assert rig.call('POST', '/acts', 'viewer', json={'verb': 'pause', 'all': True}
                    ).status_code == 403
