# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stall of real processes, as the gateway, the command line and the metrics report it."""

from dataclasses import replace
import os
import subprocess
import sys
import time

import httpx
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from bad_input_rig import run_again  # noqa: E402,I100
from fleet_rig import Fleet, running  # noqa: E402
from robot_swarm_orch import bringup  # noqa: E402
from webhook_rig import free_port  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time, pytest.mark.slow]


def until(url, holds):
    """Request a URL until its answer is good and meets a condition; return the answer."""
    end_s, seen = time.monotonic() + 120.0, ''
    while time.monotonic() < end_s:
        try:
            answer = httpx.get(url, timeout=20.0)
            if answer.status_code == 200 and holds(answer):
                return answer
            seen = answer.text[-2000:]
        except httpx.TransportError as error:
            seen = repr(error)
        time.sleep(0.2)
    raise AssertionError(f'{url} last answered {seen}')


def test_a_robot_behind_a_paused_one_is_reported_everywhere_until_that_resumes(tmp_path):
    fleet, port, metrics_port = Fleet(tmp_path), free_port(), free_port()
    fleet.plan = replace(fleet.plan, gateway=True, gateway_parameters={'port': port})
    api, metrics = f'http://127.0.0.1:{port}', f'http://127.0.0.1:{metrics_port}/metrics'

    def post(path, **body):
        httpx.post(api + path, json=body or None, timeout=20.0,
                   headers={'Idempotency-Key': f'go-{body.get("robot")}'}).raise_for_status()
    with running(fleet):
        coordinator = next(name for name in fleet.processes if 'c1' in name)
        fleet.processes[coordinator].terminate()
        fleet.processes[coordinator].wait()
        run_again(fleet, coordinator, coordinator, metrics_port=metrics_port)
        until(metrics, lambda answer: 'robot_swarm_stalled_robots{site="ring"} 0.0' in answer.text)
        until(f'{api}/robots', lambda answer: [
            one['mode'] for one in answer.json()['robots']] == ['automatic'] * 2)
        until(f'{api}/fleet/why', lambda answer: answer.json()['text'] == 'no robot is stalled')
        post('/orders', kind='go', drop='desk', robot='r001')
        until(f'{api}/robots/r001/why', lambda answer: 'driving to desk' in answer.text)
        post('/robots/r001/pause')
        post('/orders', kind='go', drop='desk', robot='r002')
        (cause,) = until(f'{api}/fleet/why', lambda answer: 'is stalled at' in answer.text
                         ).json()['causes']
        assert cause['who'] == 'r002' and 'r001 was paused' in cause['text']
        until(metrics, lambda answer: 'robot_swarm_stall_seconds{cause="stopped_robot"'
              in answer.text and 'robot_swarm_stalled_robots{site="ring"} 1.0' in answer.text)
        said = subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', 'why', '--site', 'ring', '--timeout',
             '20'], capture_output=True, text=True, timeout=60.0, check=True,
            env=bringup.one_host_environment(os.environ, fleet.domain))
        assert said.stdout.startswith('r002 is stalled at ')
        post('/robots/r001/resume')
        until(f'{api}/fleet/why', lambda answer: answer.json()['text'] == 'no robot is stalled')
        until(metrics, lambda answer: 'robot_swarm_stall_seconds{' not in answer.text)
