# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Roles and validation of the routes for obstacles and tracked vehicles."""

from functools import partial

import gateway_rig
import pytest
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle

FORKLIFT = {'vehicle': 'forklift_1', 'x_m': 3, 'y_m': 4.5}


@pytest.fixture
def rig(tmp_path, monkeypatch):
    forwarded = []
    monkeypatch.setattr(gateway_rig, 'Gateway',
                        partial(gateway_rig.Gateway, positions=forwarded.extend))
    made = gateway_rig.GatewayRig(tmp_path)
    made.forwarded = forwarded
    yield made
    made.close()


def test_only_valid_and_fresh_positions_from_an_operator_are_forwarded(rig):
    def post(*vehicles, role='operator'):
        return rig.call('POST', '/tracked-vehicles', role, json={'vehicles': vehicles})
    assert [post(FORKLIFT, role=role).status_code for role in ('', 'viewer')] == [401, 403]
    for wrong in ({'level': 'roof'}, {'yaw_rad': 90}, {'radius_m': 0}, {'vehicle': 'a b'}):
        answer = post(FORKLIFT, {**FORKLIFT, **wrong})
        assert answer.status_code == 422 and f'vehicles/1/{next(iter(wrong))}' in answer.text
    assert post(*[FORKLIFT] * 101).status_code == 422
    assert post(FORKLIFT, {**FORKLIFT, 'age_s': 6}).json() == {'forwarded': 1}
    assert rig.forwarded == [TrackedVehicle('forklift_1', 3.0, 4.5)]


def test_a_field_outside_its_list_is_not_suggested_as_its_own_correction(rig):
    detail = rig.call('POST', '/tracked-vehicles', 'operator', json=FORKLIFT).json()['detail']
    assert "'vehicle' at this position" in detail and 'did you mean' not in detail


def test_many_viewers_cost_the_leader_one_query(rig):
    asked = []
    rig.overhear(asked.append)
    for _ in range(5):
        assert rig.call('GET', '/obstacles', 'viewer').json() == {'reports': [], 'vehicles': []}
    assert len(asked) == 1
