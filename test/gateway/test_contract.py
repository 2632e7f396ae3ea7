# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Version 1 of the interface: all of it under /v1 and without, and nothing is ever taken away."""

from contract_v1 import breaks, contract_of, KEPT
from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.gateway.middleware.shield import VERSION


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a fleet of two robots."""
    made = GatewayRig(tmp_path_factory.mktemp('contract'))
    yield made
    made.close()


def document(rig):
    """Return the description of the interface."""
    return rig.call('GET', '/v1/openapi.json').json()


def test_nothing_that_programs_rest_on_is_taken_away(rig):
    kept, now = set(KEPT.read_text('utf-8').splitlines()), contract_of(document(rig))
    assert breaks(kept, now) == [], 'this breaks programs: add, and leave what is there'
    assert now <= kept, 'it has grown: run ./swarm docs --generate'


@pytest.mark.parametrize('before, now, stumbles', [
    ({'A may have b: string'}, {'A may have b: string', 'A may have b: null'}, False),
    ({'A may have b: string'}, {'A must have b: string'}, True),
    ({'A may have b: string'}, {'A may have b: string', 'A must have c: string'}, True),
    ({'A may have b: string'}, {'A may have b: string', 'New must have c: string'}, False),
    ({'A tells b: string'}, {'A tells b: null|string'}, True),
    ({'GET /a is a'}, {'GET /a is a', 'GET /a must have query b: string'}, True)])
def test_a_break_is_known_from_an_addition(before, now, stumbles):
    assert bool(breaks(before, now)) == stumbles


def test_each_path_is_there_with_its_version_and_without(rig):
    described = document(rig)
    assert described['info']['version'] == '1' and described['servers'][0]['url'] == VERSION
    paths = [path for path, methods in described['paths'].items()
             if 'get' in methods and '{' not in path and path != '/events']
    assert len(paths) > 12
    for path in paths:
        old, new = rig.call('GET', path), rig.call('GET', VERSION + path)
        assert old.status_code == new.status_code, path
        if 'json' in old.headers['content-type']:  # exports are files
            assert set(old.json()) == set(new.json()), path
    assert rig.call('GET', '/v1x/orders').status_code == 404
    assert rig.call('GET', '/v1/v1/orders').status_code == 404


def test_an_order_is_one_whichever_path_it_came_by(rig):
    placed = rig.call('POST', '/v1/orders', headers={'Idempotency-Key': 'one'}, json={
        'kind': 'go', 'drop': 'station_01'})
    assert (placed.status_code, placed.headers['Location']) == (201, '/v1/orders/one')
    again = rig.order('one', drop='station_01')
    assert (again.status_code, again.headers['Location']) == (200, '/orders/one')
    assert rig.call('DELETE', '/v1/orders/one').json()['done']


def test_a_stop_under_v1_is_no_less_a_stop(rig):
    """It does not fail for its form, as any other request would."""
    stopped = rig.call('POST', '/v1/emergency-stop', content=b'{', headers={
        'Content-Type': 'text/plain'})
    assert stopped.status_code == 200 and stopped.json()['missing'] == []


def test_streams_are_there_under_v1(rig):
    answers = rig.raw([{'type': 'websocket.connect'}], path='/v1/ws', kind='websocket',
                      token=rig.token('viewer'), until=lambda answers: True)
    assert answers[0]['type'] == 'websocket.accept'
