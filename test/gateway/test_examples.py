# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The examples for integrators do what they say, against a gateway whose fleet drives."""

import base64
import os
from pathlib import Path
import re
import shutil
import subprocess
import sys
from threading import Timer

from client_tools import MODULES, run
from live_fleet import LiveFleet, ServedFleet
import pytest
from robot_swarm_orch.coordinator.state.saga import PUBLIC
from robot_swarm_orch.types import OrderState
from webhook_rig import free_port, LoggedFleet, Post, SECRET

pytestmark = pytest.mark.tier('commit')

EXAMPLES = Path(__file__).resolve().parents[2] / 'examples'
OTHERS_SECRET = base64.b64encode(bytes(32)).decode()


@pytest.fixture(scope='module')
def served():
    """Return a gateway over a fleet that drives, quicker than life."""
    with ServedFleet(fleet=LiveFleet(3, 20.0, replicated=True)) as made:
        yield made


def play(served, *command, cwd):
    """Let an example play a shift in which a leader dies; compare what it says with the fleet."""
    with subprocess.Popen([*command, f'http://127.0.0.1:{served.port}'], cwd=cwd, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE) as example:
        patience = Timer(900.0, example.kill)
        patience.start()
        first, follows = example.stdout.readline(), example.stdout.readline()
        served.do(lambda: depose(served.fleet.cluster))
        # Not by `communicate`, which misses what came along with the first two lines.
        rest, errors = example.stdout.read(), example.stderr.read()
        patience.cancel()
    assert example.returncode == 0, first + follows + rest + errors
    served.until(served.fleet.cluster.leader)
    said = first + follows + rest
    wave = re.match(r'4 orders of (wave-\d+) are accepted\n', said)[1]
    for number, state in enumerate((OrderState.DONE,) * 3 + (OrderState.CANCELLED,), 1):
        order = served.state().order(f'{wave}-{number}')
        assert PUBLIC[order.state] == state
        assert f'{order.order_id} {state.name.lower()} ' in said
    assert served.state().order(f'{wave}-2').priority == 250
    assert re.search(rf'PAL-{wave}-1 is carried r00\d\n', said)
    assert said.endswith(f'station_01 {served.state().done} orders done\n')


def depose(cluster):
    """Kill the leader, and start its program again."""
    name = cluster.leader()
    cluster.kill_replica(name)
    cluster.start_replica(name)


def test_the_example_in_python_plays_a_shift(served):
    play(served, sys.executable, EXAMPLES / 'wms.py', cwd=EXAMPLES)


@pytest.mark.tier('rotation')
@pytest.mark.skipif(not (MODULES.exists() and shutil.which('node')),
                    reason='TypeScript is not installed: run .ci/clients')
def test_the_example_in_typescript_plays_a_shift(served, tmp_path):
    run(MODULES / '.bin' / 'tsc', '--strict', '--target', 'es2022', '--lib',
        'es2022,dom,dom.asynciterable', '--outDir', tmp_path, EXAMPLES / 'wms.ts', cwd=tmp_path)
    play(served, 'node', 'wms.js', cwd=tmp_path)


def test_an_example_ends_with_what_is_refused(served):
    address = f'http://127.0.0.1:{served.port}/no'
    done = subprocess.run([sys.executable, EXAMPLES / 'wms.py', address], capture_output=True,
                          text=True, timeout=60.0, check=False)
    assert done.returncode == 1 and done.stderr.startswith('GET /places: ')


def test_the_example_of_a_receiver_takes_each_event_once_and_only_from_the_gateway(tmp_path):
    fleet, port = LoggedFleet(tmp_path / 'log'), free_port()
    with subprocess.Popen(
            [sys.executable, EXAMPLES / 'webhook_receiver.py', str(port)], text=True,
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            env={**os.environ, 'SECRET': f'whsec_{SECRET}'}) as receiver:
        post = Post(fleet, tmp_path, one={'port': port}, same={'port': port}, other={
            'port': port, 'secret': f'whsec_{OTHERS_SECRET}'})
        post.until(lambda: len(list((tmp_path / 'places').glob('*.json'))) == 3)
        fleet.go('a')
        post.until(lambda: post.counts.get('gateway_webhook_letters') == 6
                   and post.couriers.trouble == 'webhook other: the receiver returned HTTP 401')
        post.close()
        receiver.terminate()
        assert receiver.stdout.read().splitlines() == [
            'order.accepted a', 'order.assigned a', 'order.done a']
