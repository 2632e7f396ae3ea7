# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Drawings of sites over HTTP: checked, put into files, and tried with robots."""

import json

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.gateway.editor_server import EditorServer
from robot_swarm_orch.gateway.server import WebServer
from robot_swarm_orch.site.editing import drawing_in
from robot_swarm_orch.site.warehouse import warehouse_drawing

HALL = {'name': 'tiny', **warehouse_drawing({'columns': 4, 'blocks': 1, 'block_cells': 4})}


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway over a fleet."""
    made = GatewayRig(tmp_path_factory.mktemp('gateway'))
    yield made
    made.close()


def test_a_drawing_is_judged_as_it_is_and_a_good_one_is_described(rig):
    told = rig.call('POST', '/drafts/check', 'viewer', json={'site': HALL}).json()
    assert told['flaws'] == [] and told['facts'][0].startswith('tiny: ')
    assert told['fleet']['text'].startswith('fleet size: ') and told['fleet']['nodes']
    broken = {**HALL, 'nodes': {**HALL['nodes'], 'far': [99, 99]}}
    flaw, = rig.call('POST', '/drafts/check', 'viewer', json={'site': broken}).json()['flaws']
    assert flaw['nodes'] == ['far'] and 'add edges' in flaw['text']


def test_a_file_is_read_and_written_with_its_comments(rig):
    text = 'name: yard  # of old\nnodes:\n  a: [0, 0]\n  b: [3, 0]\nedges: [[a, b]]\n'
    site = rig.call('POST', '/drafts/read', 'viewer', json={'text': text}).json()['site']
    site['nodes']['b'] = [4, 0]
    after = rig.call('POST', '/drafts/write', 'viewer', json={'site': site, 'text': text}).json()
    assert after['text'] == text.replace('[3, 0]', '[4, 0]')


def test_what_is_no_site_file_is_refused_with_the_line(rig):
    answer = rig.call('POST', '/drafts/read', 'viewer', json={'text': 'name: x\nnodes: [\n'})
    assert problem_of(answer) == 'invalid' and 'site.yaml:3:1' in answer.json()['detail']


def test_robots_try_a_drawing_for_who_may_order_them(rig):
    given = {'site': HALL, 'robots': 2}
    assert problem_of(rig.call('POST', '/drafts/try', 'viewer', json=given)) == 'forbidden'
    first = rig.call('POST', '/drafts/try', 'operator', json={**given, 'robots': 150})
    assert 'places for' in json.loads(first.text)['refused']


def test_the_editor_alone_writes_its_file_and_listens_to_no_other_page(tmp_path):
    import httpx
    path = tmp_path / 'hall.yaml'
    path.write_text('# mine\nname: hall\nnodes: {a: [0, 0], b: [3, 0]}\nedges: [[a, b]]\n')
    board = EditorServer(path, 0)
    server = WebServer(lambda loop: board, board.config)
    server.start()
    try:
        with httpx.Client(base_url=server.url, timeout=60.0) as client:
            begin = client.get('/drafts').json()
            assert begin['can_save'] and begin['text'] == path.read_text()
            site = {**drawing_in(begin['text']), 'name': 'yard'}
            given = {'site': site, 'text': begin['text']}
            foreign = client.post('/drafts/save', json=given, headers={
                'Origin': 'https://elsewhere.example'})
            assert foreign.status_code == 403 and 'name: hall' in path.read_text()
            assert client.post('/drafts/save', json=given).status_code == 200
            assert path.read_text().startswith('# mine\nname: yard\n')
            assert client.get('/drafts').json()['text'] == path.read_text()
            assert client.get('/fleet').status_code == 404
    finally:
        server.stop()
