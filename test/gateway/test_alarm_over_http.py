# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An alarm over HTTP, with real coordinators and robots behind."""

from gateway_rig import GatewayRig
import pytest


@pytest.fixture
def rig(tmp_path):
    """Return a gateway over a fleet of two robots."""
    made = GatewayRig(tmp_path)
    yield made
    made.close()


def test_an_operator_raises_an_alarm_and_an_admin_ends_it(rig):
    assert rig.call('GET', '/fleet', 'viewer').json()['alarm'] is None
    assert rig.call('POST', '/alarm', 'viewer', json={'text': 'hall B'}).status_code == 403
    assert rig.call('POST', '/alarm', json={'text': 'hall B', 'why': 'smoke'}).status_code == 200
    rig.fleet.cluster.run(1.2)
    told = rig.call('GET', '/fleet', 'viewer').json()
    assert told['alarm'].startswith('hall B (smoke), raised by ')
    assert told['alarm'].endswith('; the site defines no escape routes')
    assert told['in_escape_routes'] == []
    assert rig.call('POST', '/alarm/end').status_code == 403
    assert rig.call('POST', '/alarm/end', 'admin', json={'why': 'a drill'}).status_code == 200
    again = rig.call('POST', '/alarm/end', 'admin')
    assert again.status_code == 409 and 'there is no alarm' in again.json()['detail']


def test_an_alarm_in_an_area_is_listed_and_ended_by_itself(rig):
    def areas():
        rig.fleet.cluster.run(1.2)
        told = rig.call('GET', '/fleet', 'viewer').json()
        return told['alarm'] and told['alarm_areas']
    for area in ('aisle_01', 'aisle_02'):
        assert rig.call('POST', '/alarm', json={'text': 'smoke', 'area': area}).json()['done']
    assert areas() == ['aisle_01', 'aisle_02']
    ended = rig.call('POST', '/alarm/end', 'admin', json={'area': 'aisle_01'}).json()
    assert ended['text'] == 'done; still active: an alarm in aisle_02'
    assert areas() == ['aisle_02']
    assert rig.call('POST', '/alarm/end', 'admin', json={'area': 'aisle_01'}).status_code == 409
    mistyped = rig.call('POST', '/alarm', json={'text': 'smoke', 'area': 'isle_01'}).json()
    assert "covers the whole site: unknown area 'isle_01'" in mistyped['text']
    assert areas() == []
    rig.call('POST', '/alarm/end', 'admin')
    assert areas() is None


def test_a_viewer_cannot_pause_a_schedule(rig):
    assert rig.call('POST', '/orders/round/pause_schedule', 'viewer').status_code == 403
