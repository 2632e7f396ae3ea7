# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet of a demo can be harmed over HTTP, by an admin; no other fleet can."""

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.domain.fault_requests import FaultRequests

PATH = '/demo/faults'


@pytest.fixture
def wishes(tmp_path):
    """Return what a demo offers, and hears."""
    made = FaultRequests(tmp_path / 'wishes')
    made.offer({'leader': 'Kill the leader'})
    return made


@pytest.fixture
def rig(tmp_path):
    """Return the gateway of a demo."""
    made = GatewayRig(tmp_path, demo_dir=str(tmp_path / 'wishes'))
    yield made
    made.close()


def test_a_wish_reaches_the_demo(rig, wishes):
    assert rig.call('GET', '/me').json()['demo'] is True
    assert rig.call('GET', PATH, 'admin').json() == {
        'faults': [{'fault': 'leader', 'text': 'Kill the leader'}], 'narration': None}
    assert rig.call('POST', PATH, 'admin', json={'fault': 'leader'}).json()['done'] is True
    assert wishes.take() == ['leader']


def test_the_narration_of_a_quick_demo_is_served(rig, wishes):
    wishes.narrate('Watch the robots stop.')
    assert rig.call('GET', PATH, 'viewer').json()['narration'] == 'Watch the robots stop.'


def test_what_the_demo_does_not_offer_is_refused(rig, wishes, tmp_path):
    for fault in ('../leader', 'edge', ''):
        assert problem_of(rig.call('POST', PATH, 'admin', json={'fault': fault})) == 'conflict'
    assert wishes.take() == [] and not (tmp_path / 'leader.wish').exists()


def test_an_operator_may_not_harm_the_fleet(rig, wishes):
    assert problem_of(rig.call('POST', PATH, 'operator', json={'fault': 'leader'})) == 'forbidden'
    assert wishes.take() == []


def test_a_fleet_that_is_no_demo_cannot_be_harmed(tmp_path):
    rig = GatewayRig(tmp_path)
    assert rig.call('GET', '/me').json()['demo'] is False
    assert problem_of(rig.call('GET', PATH, 'admin')) == 'not-found'
    assert problem_of(rig.call('POST', PATH, 'admin', json={'fault': 'leader'})) == 'not-found'
    rig.close()
