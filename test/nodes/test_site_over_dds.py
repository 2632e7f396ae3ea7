# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet of real processes goes over to a changed site, and keeps it whoever starts anew."""

import json

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('fastapi', reason='fastapi is not installed; see requirements/python.txt')
from fleet_rig import PATIENCE_S, SITE  # noqa: E402,I100
from robot_swarm_orch.site import load_site  # noqa: E402
from websockets.sync.client import connect  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

LARGER = {**SITE, 'nodes': {**SITE['nodes'], 'r': [4, 6]}, 'edges': [*SITE['edges'], ['g', 'r']],
          'places': {**SITE['places'], 'dock': ['station', 'r']}}


def post(fleet, path, body):
    """Return the answer to a request; repeat it while there is no leader."""
    def answered():
        answer = fleet.http.post(path, json=body)
        return answer.status_code != 503 and answer
    return fleet.until(answered, f'{path} is answered')


def carry_out(fleet, **order):
    answer = post(fleet, '/orders', order)
    assert answer.status_code in (200, 201, 202), answer.text
    with fleet.fast_forward():
        fleet.until_served(f'/orders/{order["order_id"]}',
                           lambda told: told['status']['state'] == 'done')


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    """Return a fleet that has gone over to a larger site."""
    fleet = new_module_fleet(gateway=True, gateway_parameters={'local_role': 'admin'}).start()
    fleet.until_robots_served()
    larger = fleet.folder / 'larger.json'
    larger.write_text(json.dumps(LARGER))
    _, said = fleet.swarm('site', 'plan', larger)
    assert 'new places: dock' in said, said
    body = {'site': larger.read_text(), 'note': 'a dock'}
    with connect(f'{fleet.url.replace("http", "ws")}/ws?topics=site') as socket:
        socket.recv(PATIENCE_S)
        answer = fleet.http.post('/site/apply', json=body)
        # After a 503 the change may be under way, and then a repeated request is refused.
        if answer.status_code == 503:
            assert post(fleet, '/site/apply', body).status_code in (200, 409)
        else:
            assert answer.status_code == 200, answer.text
        changed = json.loads(socket.recv(PATIENCE_S))  # a restart would close the socket
    assert changed['data']['hash'] == fleet.http.get('/site').json()['hash']
    assert fleet.http.get('/site/versions').json()['version'] == 1
    assert 'dock' in fleet.http.get('/places').text
    fleet.site = load_site(larger)  # for the watcher
    return fleet


def test_a_new_station_is_served_without_a_restart(fleet):
    fleet.until_robots_served()
    carry_out(fleet, order_id='first', kind='move', pick='shelf', drop='dock')
    assert 'a dock' in fleet.swarm('site', 'history')[1]


@pytest.mark.tier('rotation', but='edge')
@pytest.mark.parametrize('name', ['coordinator_c1', 'edge'])
def test_who_starts_with_the_old_file_gets_the_site_from_the_fleet(fleet, name):
    fleet.end(name)
    fleet.start(name)
    carry_out(fleet, order_id=f'after-{name}', kind='go', drop='dock')


def test_a_change_that_a_load_stands_in_the_way_of_is_refused(fleet):
    assert 'new places' not in fleet.swarm('site', 'plan', fleet.plan.site_file)[1]
    fleet.swarm('occupy', 'shelf=PAL-1')
    without = {**LARGER, 'places': {name: place for name, place in LARGER['places'].items()
                                    if name != 'shelf'}}
    answer = post(fleet, '/site/apply', {'site': json.dumps(without)})
    assert answer.status_code == 409 and 'PAL-1 at shelf' in answer.text
