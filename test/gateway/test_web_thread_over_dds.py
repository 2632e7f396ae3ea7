# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A gateway process whose web thread fails reports that and serves again."""

import os
import subprocess
import sys
import time

import httpx
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch import bringup  # noqa: E402,I100
from webhook_rig import free_port  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time]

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


def test_a_web_thread_that_fails_is_logged_counted_and_restarted(tmp_path):
    port, metrics_port, log = free_port(), free_port(), tmp_path / 'log'

    def until(url, holds):
        end_s = time.monotonic() + 60.0
        while True:
            assert process.poll() is None and time.monotonic() < end_s, log.read_text()
            try:
                if holds(httpx.get(url, timeout=5.0)):
                    return
            except httpx.TransportError:
                pass
            time.sleep(0.05)
    with open(log, 'w', encoding='utf-8') as output:
        process = subprocess.Popen(
            [sys.executable, '-c', FAILING_ONCE, '--ros-args', '-p', f'port:={port}', '-p',
             f'metrics_port:={metrics_port}'], stdin=subprocess.PIPE, stdout=output, stderr=output,
            env=bringup.one_host_environment(os.environ, int(os.environ.get('ROS_DOMAIN_ID', 0))))
    try:
        live = f'http://127.0.0.1:{port}/health/live'
        until(live, lambda answer: answer.status_code == 200)
        process.stdin.close()
        until(f'http://127.0.0.1:{metrics_port}/metrics', lambda answer: any(
            line.startswith('robot_swarm_gateway_task_restarts_total') and float(line.split()[-1])
            for line in answer.text.splitlines()))
        until(live, lambda answer: answer.status_code == 200)
        assert 'the web server failed' in log.read_text() and 'planted' in log.read_text()
    finally:
        process.kill()
        process.wait()
