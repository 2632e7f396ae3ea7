# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Confirmations over HTTP, with real coordinators and robots behind."""

from gateway_rig import GatewayRig


def test_an_operator_confirms_the_wait_that_the_status_names(tmp_path):
    rig = GatewayRig(tmp_path)
    try:
        assert rig.call('POST', '/orders', json={
            'order_id': 'o', 'kind': 'go', 'drop': 'station_01',
            'confirm': {'prompt': 'Take it'}}).status_code == 201
        assert rig.call('POST', '/orders/o/confirm', json={'wait': 1}).status_code == 409
        for _ in range(40):
            rig.fleet.cluster.run(3.0)
            status = rig.call('GET', '/orders/o').json()['status']
            if status['wait']:
                break
        assert (status['wait'], status['reason']) == (
            1, 'waits for confirmation 1 at station_01: Take it')
        assert rig.call('POST', '/orders/o/confirm', 'viewer', json={'wait': 1}).status_code == 403
        for _ in range(2):
            assert rig.call('POST', '/orders/o/confirm', json={'wait': 1}).status_code == 200
        assert rig.call('GET', '/orders/o').json()['status']['state'] == 'done'
        assert rig.call('POST', '/buttons/none/press').status_code == 404
    finally:
        rig.close()
