# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stall of real processes, as the gateway, the command line and the metrics report it."""

from dataclasses import replace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

pytestmark = [pytest.mark.dds, pytest.mark.tier('rotation')]


def test_a_robot_behind_a_paused_one_is_reported_everywhere_until_that_resumes(new_fleet):
    fleet = new_fleet(gateway=True)
    port, until = fleet.free_port(), fleet.until_served
    metrics = f'http://127.0.0.1:{port}/metrics'
    fleet.plan = replace(fleet.plan, coordinator_parameters={'metrics_port': port})

    def post(path, **body):
        fleet.http.post(path, json=body or None,
                        headers={'Idempotency-Key': f'go-{body.get("robot")}'}).raise_for_status()
    fleet.start()
    until(metrics, lambda text: 'robot_swarm_stalled_robots{site="ring"} 0.0' in text)
    until(metrics, lambda text: 'robot_swarm_schedule_in_force{site="ring"} ' in text)
    fleet.until_robots_served()
    until('/fleet/why', lambda body: body['text'] == 'no robot is stalled')
    post('/orders', kind='go', drop='desk', robot='r001')
    until('/robots/r001/why', lambda body: 'driving to desk' in str(body))
    post('/robots/r001/pause')
    post('/orders', kind='go', drop='desk', robot='r002')
    with fleet.fast_forward():
        cause, = until('/fleet/why', lambda body: 'is stalled at' in str(body))['causes']
    assert cause['who'] == 'r002' and 'r001 was paused' in cause['text']
    until(metrics, lambda text: 'robot_swarm_stall_seconds{cause="stopped_robot"' in text
          and 'robot_swarm_stalled_robots{site="ring"} 1.0' in text)
    status, said = fleet.swarm('why', timeout_s=20)
    assert status == 0 and said.startswith('r002 is stalled at '), said
    post('/robots/r001/resume')
    until('/fleet/why', lambda body: body['text'] == 'no robot is stalled')
    until(metrics, lambda text: 'robot_swarm_stall_seconds{' not in text)
