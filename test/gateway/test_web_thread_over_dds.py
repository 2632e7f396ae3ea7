# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a gateway process starts and ends, and what it does when its web thread fails."""

import signal
import socket
import subprocess

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENCE_S  # noqa: E402,I100

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]

FAILING_ONCE = """
from robot_swarm_orch.gateway.server import QuietLoop
from robot_swarm_orch.nodes import gateway_node
import asyncio, sys

async def failing(self):
    QuietLoop.main_loop = usual
    await asyncio.to_thread(sys.stdin.readline)
    raise KeyError('planted')

usual, QuietLoop.main_loop = QuietLoop.main_loop, failing
gateway_node.main()
"""


def test_a_web_thread_that_fails_is_logged_counted_and_restarted(new_fleet):
    fleet = new_fleet(0)
    port, metrics_port = fleet.free_port(), fleet.free_port()
    process = fleet.run_python('gateway', '-c', FAILING_ONCE, '--ros-args', '-p', f'port:={port}',
                               '-p', f'metrics_port:={metrics_port}', stdin=subprocess.PIPE)
    live = f'http://127.0.0.1:{port}/health/live'
    fleet.until_served(live)
    process.stdin.close()
    fleet.until_served(f'http://127.0.0.1:{metrics_port}/metrics', lambda text: any(
        line.startswith('robot_swarm_gateway_task_restarts_total') and float(line.split()[-1])
        for line in text.splitlines()))
    fleet.until_served(live)
    assert 'the web server failed' in fleet.said('gateway') and 'planted' in fleet.said('gateway')


@pytest.mark.parametrize('number', [signal.SIGINT, signal.SIGTERM])
def test_a_gateway_closes_its_open_streams_and_ends(new_fleet, number):
    fleet = new_fleet(0, forked=False, gateway=True).start()
    fleet.until_served('/health/ready')
    with fleet.http.stream('GET', '/events') as stream:
        assert stream.status_code == 200
        lines = stream.iter_lines()
        next(lines)
        assert fleet.end('gateway', number) == 0, fleet.said('gateway')
        list(lines)  # raises if the stream was cut off by a timeout instead
    assert len(fleet.said('gateway').splitlines()) == 1, 'but where it serves, nothing to say'


def test_a_gateway_refuses_to_serve_others_without_keys_or_on_a_port_in_use(new_fleet):
    fleet = new_fleet(0, gateway=True)
    process = fleet.start_copy('gateway', 'open', address='0.0.0.0')
    said = fleet.until_said('open', 'keys_file', '127.0.0.1', 'swarm token key')
    assert process.wait(PATIENCE_S) == 2 and said.count('\n') == 1
    port = fleet.free_port()
    with socket.create_server(('127.0.0.1', port)):
        assert fleet.start_copy('gateway', 'late', port=port).wait(PATIENCE_S) == 2
    fleet.until_said('late', 'port', str(port), 'cannot open')
