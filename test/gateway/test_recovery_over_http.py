# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Guided recovery over HTTP: who may do it, the preview, and retries."""

from contextlib import closing

from gateway_rig import GatewayRig, problem_of
import pytest
from recovery_rig import DEAD, FailingFleet
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.settings import GatewayConfig

PATH = f'/robots/{DEAD}/recover'
FOUND = {'robot_is': 'removed', 'load_is': 'moved', 'load_at': 'bin'}


def confirmed(rig, role, **found):
    plan = rig.call('POST', f'{PATH}/preview', role, json=found).json()
    return {**found, 'confirmation': plan['confirmation']}


def test_an_operator_recovers_once_where_the_site_allows_it(tmp_path):
    with closing(GatewayRig(tmp_path, FailingFleet().fail_in(), recovery_role='operator')) as rig:
        incident, = rig.call('GET', '/incidents', 'viewer').json()['incidents']
        assert (incident['kind'], incident['load_id']) == ('offline', 'PAL')
        assert 'the robot is offline' in rig.call('GET', '/loads/PAL').json()['text']
        rig.fleet.push(None)
        body = confirmed(rig, 'operator', **FOUND)
        assert problem_of(rig.call('POST', PATH, 'viewer', json=body)) == 'forbidden'
        assert problem_of(rig.call('POST', PATH, json={**body, 'load_at': 'shelf'})) == 'conflict'
        assert list(rig.fleet.state.live) == ['a']
        assert rig.call('POST', PATH, json=body).json()['steps'] == ['clear', 'strand']
        assert problem_of(rig.call('POST', PATH, json=body)) == 'conflict'
        assert list(rig.fleet.state.live) == ['a.r1']


def test_by_default_an_operator_records_only_the_load_and_learns_who_may_do_more(tmp_path):
    with closing(GatewayRig(tmp_path, FailingFleet().fail_in())) as rig:
        plan = rig.call('POST', f'{PATH}/preview', json=FOUND).json()
        assert 'administrator' in plan['problem'] and 'recovery_role' in plan['problem']
        assert plan['confirmation'] is None
        assert rig.call('GET', '/incidents').json()['restriction'] == plan['problem']
        body = confirmed(rig, 'admin', **FOUND)
        assert problem_of(rig.call('POST', PATH, json=body)) == 'forbidden'
        body = confirmed(rig, 'operator', **{**FOUND, 'robot_is': 'unmoved'})
        assert rig.call('POST', PATH, json=body).json()['steps'] == ['strand']


def test_viewers_cannot_be_given_the_right():
    with pytest.raises(ConfigError, match='recovery_role'):
        GatewayConfig(recovery_role='viewer')
