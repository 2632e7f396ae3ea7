# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Clients that generators make of /openapi.json, run as programs of their own.

`.ci/clients` installs the generators.
"""

import json
from pathlib import Path
import shutil
import subprocess
import time

from client_tools import MODULES, PYTHON, run
from gateway_rig import GatewayRig
import httpx
import pytest
from robot_swarm_orch.types import OrderState, OrderStatus
from served_gateway import Served
from virtual_fleet import SITE

SOURCES = Path(__file__).with_name('clients')
pytestmark = [
    pytest.mark.tier('commit'),
    pytest.mark.skipif(
        not (PYTHON.exists() and MODULES.exists() and shutil.which('node')),
        reason='the generators of clients are not installed: run .ci/clients')]
ORDERED = {'state': 'accepted', 'done': True, 'priority': 7,
           'deadline': '2036-01-31T18:00:00.000Z', 'problem': '/docs#not-found'}


@pytest.fixture
def served(tmp_path):
    """Return a gateway on a socket, with its description in openapi.json."""
    rig = GatewayRig(tmp_path)
    made = Served(rig)
    (tmp_path / 'openapi.json').write_text(httpx.get(f'{made.server.url}/openapi.json').text)
    yield made
    made.stop()
    rig.close()


def test_the_description_is_a_valid_openapi_document(served, tmp_path):
    run(PYTHON, '-m', 'openapi_spec_validator', 'openapi.json', cwd=tmp_path)


def test_a_python_client_hands_in_changes_and_reads_an_order(served, tmp_path):
    (tmp_path / 'options.yaml').write_text('post_hooks: []')  # it would format what it made
    told = run(PYTHON.with_name('openapi-python-client'), 'generate', '--path', 'openapi.json',
               '--meta', 'none', '--output-path', 'made', '--config', 'options.yaml',
               '--fail-on-warning', cwd=tmp_path)
    assert 'WARNING' not in told
    said = run(PYTHON, SOURCES / 'client.py', served.server.url, served.rig.token(),
               SITE.stations[0], cwd=tmp_path, PYTHONPATH=str(tmp_path))
    assert json.loads(said) == ORDERED


@pytest.mark.tier('rotation')
def test_a_typescript_client_hands_in_changes_and_reads_an_order(served, tmp_path):
    (tmp_path / 'node_modules').symlink_to(MODULES)
    (tmp_path / 'package.json').write_text('{"type": "module"}')
    shutil.copy(SOURCES / 'client.ts', tmp_path)
    tools = MODULES / '.bin'
    run(tools / 'openapi-typescript', 'openapi.json', '--output', 'made.d.ts', cwd=tmp_path)
    run(tools / 'tsc', '--strict', '--module', 'nodenext', '--target', 'es2022',
        '--lib', 'es2022,dom', 'client.ts', cwd=tmp_path)
    said = run('node', 'client.js', served.server.url, served.rig.token(), SITE.stations[0],
               cwd=tmp_path)
    assert json.loads(said) == ORDERED


def test_an_event_source_comes_back_after_it_was_refused(tmp_path):
    """A 503 would end it for good."""
    rig = GatewayRig(tmp_path, keys=())
    served, hub = Served(rig), rig.gateway.hub
    (tmp_path / 'node_modules').symlink_to(MODULES)
    (tmp_path / 'package.json').write_text('{"type": "module"}')
    shutil.copy(SOURCES / 'listener.js', tmp_path)
    hub.closing = True
    with subprocess.Popen(['node', 'listener.js', f'{served.server.url}/events'], cwd=tmp_path,
                          stdout=subprocess.PIPE, text=True) as listener:
        assert listener.stdout.readline() == 'refused\n'
        hub.closing = False
        while not hub.readers:
            assert listener.poll() is None, 'it gave up'
            time.sleep(0.01)
        served.server.loop.call_soon_threadsafe(rig.desk.hear_statuses, [
            OrderStatus('wms-1', 'trace', 1, 901, OrderState.ACCEPTED)])
        assert listener.stdout.readline() == 'wms-1\n'
    served.stop()
    rig.close()
