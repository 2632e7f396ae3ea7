# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Confirmations over HTTP, with real coordinators and robots behind."""

from gateway_rig import GatewayRig
from robot_swarm_orch.site import load_site
from virtual_fleet import VirtualFleet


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
        assert (status['wait'], status['reason_code']) == (1, 'waits_for_confirmation')
        assert status['reason_arguments'] == {'wait': 1, 'place': 'station_01', 'prompt': {
            'code': 'prompt', 'arguments': {'text': 'Take it'}}}
        assert rig.call('POST', '/orders/o/confirm', 'viewer', json={'wait': 1}).status_code == 403
        for _ in range(2):
            assert rig.call('POST', '/orders/o/confirm', json={'wait': 1}).status_code == 200
        assert rig.call('GET', '/orders/o').json()['status']['state'] == 'done'
        assert rig.call('POST', '/buttons/none/press').status_code == 404
    finally:
        rig.close()


class FleetWithButton(VirtualFleet):
    site = load_site({
        'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6},
        'place_groups': {'docks': ['station_01']},
        'buttons': {'b': {'order': {'kind': 'move', 'pick': 'storage_01_1_01', 'drop': 'docks'}}}})


def test_a_button_is_pressed_by_name_and_the_status_has_the_chosen_place(tmp_path):
    rig = GatewayRig(tmp_path, FleetWithButton())
    try:
        for _ in range(2):
            told = rig.call('POST', '/buttons/b/press', headers={'Idempotency-Key': 'k'})
            assert told.json().get('order_id') == 'k', told.text
        assert [one['drop'] for one in rig.call('GET', '/orders').json()['orders']] == ['docks']
        for _ in range(40):
            rig.fleet.cluster.run(3.0)
            page = rig.call('GET', '/orders/k').json()
            if page['status']['state'] == 'carrying' and 'drop at' in page['status']['reason']:
                break
        assert (page['order']['drop'], page['status']['drop']) == ('docks', 'station_01')
    finally:
        rig.close()
