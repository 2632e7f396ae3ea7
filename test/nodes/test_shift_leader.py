# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a shift leader asks all day: one command and one request answers it, of a running fleet."""

from dataclasses import replace
from datetime import datetime, timedelta, timezone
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
sys.path += [str(TESTS / folder) for folder in ('nodes', 'event_log', 'gateway', 'nodes')]
from fleet_rig import Fleet, PATIENCE_S, running  # noqa: E402,I100
from robot_swarm_orch import bringup  # noqa: E402
from webhook_rig import free_port  # noqa: E402

pytestmark = pytest.mark.dds

SOON_S = 2.0


def wave():
    """Return two orders: one that comes too late, and one that comes much later."""
    soon = datetime.now(timezone.utc) + timedelta(seconds=SOON_S)
    return {'orders': [
        {'order_id': 'w1-1', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk', 'load_id': 'PAL 07',
         'group': 'W1', 'deadline': soon.isoformat()},
        {'order_id': 'w1-2', 'kind': 'go', 'drop': 'desk', 'group': 'W1',
         'not_before': '2036-01-31T18:00:00Z'}]}


class Shift:
    """A fleet that has carried out one order of a wave, and who asks it."""

    def __init__(self, fleet, port):
        """Wait until its robots drive, hand the wave in, and wait for the first order."""
        self._fleet, self._http = fleet, httpx.Client(base_url=f'http://127.0.0.1:{port}')
        self.until('/robots', lambda told: [
            one['mode'] for one in told['robots']] == ['automatic'] * 2)
        answer = self._http.post('/orders', json=wave(), timeout=30.0)
        assert answer.json().get('accepted') == 2, answer.text
        self.until('/groups/W1', lambda told: told['orders'].get('done') == 1)

    def ask(self, path):
        """Return what a request is answered."""
        answer = self._http.get(path, timeout=30.0)
        return answer.json() if answer.status_code == 200 else {}

    def until(self, path, holds):
        """Ask until something holds of the answer; return it."""
        end_s = time.monotonic() + PATIENCE_S
        while time.monotonic() < end_s:
            try:
                told = self.ask(path)
                if told and holds(told):
                    return told
            except httpx.TransportError:
                pass  # the gateway still starts
            time.sleep(0.1)
        raise AssertionError(f'{path} not within {PATIENCE_S} s: {self.ask(path)}')

    def swarm(self, *words):
        """Return what a command says."""
        done = subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', *words, '--site', 'ring'],
            env=bringup.one_host_environment(os.environ, self._fleet.domain),
            capture_output=True, text=True, timeout=100.0, check=False)
        return done.stdout + done.stderr


@pytest.fixture(scope='module')
def shift(tmp_path_factory):
    """Return a fleet in the middle of a wave."""
    port = free_port()
    fleet = Fleet(tmp_path_factory.mktemp('shift'))
    fleet.plan = replace(fleet.plan, gateway=True, gateway_parameters={'port': port})
    with running(fleet):
        yield Shift(fleet, port)


@pytest.mark.parametrize('question, words, says, path, holds', [
    ('where is the pallet?', ('where', 'PAL 07'), 'desk', '/loads/PAL 07',
     lambda told: told['place'] == 'desk'),
    ('how does the wave do?', ('group', 'W1'), 'done', '/groups/W1',
     lambda told: (told['orders'].get('done'), told['live']) == (1, 1)),
    ('why does this order wait?', ('why', 'w1-2'), '2036-01-31', '/orders/w1-2/why',
     lambda told: '2036-01-31' in told['text']),
    ('what was late, and by how much?', ('orders', '--all'), ' late ', '/orders?state=done',
     lambda told: told['orders'][0]['late_s'] > 0),
    ('what did the fleet do today?', ('report', '--by', 'station'), 'desk', '/reports?by=station',
     lambda told: [(row['name'], row['figures']['done']) for row in told['rows']] == [
         ('desk', 1)]),
    ('what are the robots doing?', ('robots',), 'r001', '/robots',
     lambda told: len(told['robots']) == 2),
    ('what happened to this order?', ('log', '--order', 'w1-1'), 'desk', '/orders/w1-1',
     lambda told: told['history'][-1]['state'] == 'done'),
], ids=lambda value: value if isinstance(value, str) and value.endswith('?') else '')
def test_a_question_has_one_command_and_one_request(shift, question, words, says, path, holds):
    shift.until(path, holds)  # reports follow the log by a moment
    assert says in shift.swarm(*words), question
