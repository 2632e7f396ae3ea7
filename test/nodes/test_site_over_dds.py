# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet of real processes goes over to a changed site, and keeps it whoever starts anew."""

from dataclasses import replace
import json
import os
from pathlib import Path
import subprocess
import sys
import time

import httpx
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('fastapi', reason='fastapi is not installed; see requirements/python.txt')
TESTS = Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / folder) for folder in ('event_log', 'gateway', 'nodes')]
from fleet_rig import Fleet, PATIENCE_S, running, SITE  # noqa: E402,I100
from robot_swarm_orch import bringup  # noqa: E402
from webhook_rig import free_port  # noqa: E402

pytestmark = pytest.mark.dds

LARGER = {**SITE, 'nodes': {**SITE['nodes'], 'r': [4, 6]}, 'edges': [*SITE['edges'], ['g', 'r']],
          'places': {**SITE['places'], 'dock': ['station', 'r']}}


class Hall:
    """A running fleet with a gateway, and who asks it."""

    def __init__(self, fleet, port):
        """Wait until its robots drive."""
        self.fleet, self._http = fleet, httpx.Client(base_url=f'http://127.0.0.1:{port}')
        self.drives()

    def drives(self):
        """Wait until both robots drive by themselves."""
        self.until('/robots', lambda told: [
            one['mode'] for one in told.get('robots', ())] == ['automatic'] * 2)

    def until(self, path, holds):
        """Ask until something holds of the answer."""
        end_s, told = time.monotonic() + PATIENCE_S, None
        while time.monotonic() < end_s:
            try:
                told = self._http.get(path, timeout=10.0).json()
                if holds(told):
                    return
            except httpx.TransportError:
                pass  # the gateway starts, also with each version of the site
            time.sleep(0.1)
        raise AssertionError(f'{path} not within {PATIENCE_S} s: {told}')

    def post(self, path, body):
        """Return the answer to a request; repeat it while there is no server or no leader."""
        end_s = time.monotonic() + PATIENCE_S
        while True:
            try:
                answer = self._http.post(path, json=body, timeout=PATIENCE_S)
                if answer.status_code != 503 or time.monotonic() > end_s:
                    return answer
            except httpx.ConnectError:
                assert time.monotonic() < end_s, f'{path}: the gateway does not listen'
            time.sleep(0.1)

    def swarm(self, *words):
        """Return what a command says."""
        done = subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', *words, '--site', 'ring'],
            env=bringup.one_host_environment(os.environ, self.fleet.domain),
            capture_output=True, text=True, timeout=100.0, check=False)
        return done.stdout + done.stderr

    def begin_anew(self, name):
        """End a process and start it again, with the site file that it had first."""
        self.fleet.end(name)
        self.fleet.start(name)


@pytest.fixture(scope='module')
def hall(tmp_path_factory):
    """Return a fleet that has gone over to a larger site."""
    port = free_port()
    fleet = Fleet(tmp_path_factory.mktemp('hall'))
    fleet.plan = replace(fleet.plan, gateway=True, gateway_parameters={
        'port': port, 'local_role': 'admin'})
    with running(fleet):
        hall = Hall(fleet, port)
        larger = fleet.folder / 'larger.json'
        larger.write_text(json.dumps(LARGER))
        said = hall.swarm('site', 'plan', str(larger))
        assert 'new places: dock' in said, said
        answer = hall.post('/site/apply', {'site': larger.read_text(), 'note': 'a dock'})
        assert answer.status_code == 200, answer.text
        hall.until('/site/versions', lambda told: told.get('version') == 1)
        hall.until('/places', lambda told: 'dock' in str(told))
        yield hall


def is_done(told):
    """Return whether an order has ended as it should."""
    return told.get('status', {}).get('state') == 'done'


def test_a_new_station_is_served_without_a_restart(hall):
    hall.drives()
    answer = hall.post('/orders', {'order_id': 'first', 'kind': 'move', 'pick': 'shelf',
                                   'drop': 'dock'})
    assert answer.status_code in (200, 201, 202), answer.text
    hall.until('/orders/first', is_done)
    assert 'a dock' in hall.swarm('site', 'history')


@pytest.mark.parametrize('name', ['coordinator_c1', 'edge'])
def test_who_starts_with_the_old_file_gets_the_site_from_the_fleet(hall, name):
    hall.begin_anew(name)
    answer = hall.post('/orders', {'order_id': f'after-{name}', 'kind': 'go', 'drop': 'dock'})
    assert answer.status_code in (200, 201, 202), answer.text
    hall.until(f'/orders/after-{name}', is_done)


def test_a_change_that_a_load_stands_in_the_way_of_is_refused(hall):
    assert 'new places' not in hall.swarm('site', 'plan', str(hall.fleet.folder / 'ring.yaml'))
    hall.swarm('occupy', 'shelf=PAL-1')
    without = {**LARGER, 'places': {name: place for name, place in LARGER['places'].items()
                                    if name != 'shelf'}}
    answer = hall.post('/site/apply', {'site': json.dumps(without)})
    assert answer.status_code == 409 and 'PAL-1 at shelf' in answer.text
