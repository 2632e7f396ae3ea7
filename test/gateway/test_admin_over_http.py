# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Users, waiting and retired robots and the last backup; `test_roles.py` has who may ask."""

from contextlib import closing

from gateway_rig import GatewayRig, problem_of
import pytest
from recovery_rig import DEAD, FailingFleet
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.operator_commands import AuditNote, Clearance, Retirement
from robot_swarm_orch.gateway.login import users
from robot_swarm_orch.util.backup_status import BackupStatus, FILE_NAME, write_status

USERS, PASSWORD = '/admin/users', 'correct horse'


@pytest.fixture
def rig(tmp_path, monkeypatch):
    monkeypatch.setattr(users, 'COST', (10, 1, 1))
    with closing(GatewayRig(tmp_path, FailingFleet(), data_dir=str(tmp_path), pages=False,
                            desk=False)) as made:
        yield made


def add(rig, name, role, password=PASSWORD):
    return rig.call('POST', USERS, 'admin',
                    json={'name': name, 'role': role, 'password': password})


def test_changes_of_a_user_apply_at_once_and_are_audited_without_the_password(rig):
    def sign_in(password):
        answer = rig.call('POST', '/session', '', json={'name': 'bob', 'password': password})
        return {'Cookie': answer.headers['Set-Cookie'].partition(';')[0]}

    def role_of(session):
        return rig.call('GET', '/me', '', headers=session).json().get('role')
    sent = []
    rig.overhear(sent.append)
    assert add(rig, 'bob', 'viewer').json()['users'] == [{'name': 'bob', 'role': 'viewer'}]
    session = sign_in(PASSWORD)
    rig.call('PATCH', f'{USERS}/bob', 'admin', json={'role': 'operator'})
    assert role_of(session) == 'operator'
    rig.call('PATCH', f'{USERS}/bob', 'admin', json={'password': 'another horse'})
    assert role_of(session) is None
    session = sign_in('another horse')
    assert rig.call('DELETE', f'{USERS}/bob', 'admin').json()['users'] == []
    assert role_of(session) is None
    rig.run(rig.gateway.gate.close())
    assert [one.what for one in sent if type(one) is AuditNote and one.operator_id == 'wms'] == [
        'added the user bob as viewer', 'gave bob the role operator', 'set the password of bob',
        'removed the user bob']
    assert 'horse' not in repr(sent)


def test_bad_users_are_rejected_and_the_last_administrator_stays(rig, tmp_path):
    add(rig, 'ann', 'admin')
    before = users.read_users(tmp_path / users.FILE_NAME)
    assert problem_of(add(rig, 'ann', 'viewer')) == 'conflict'
    for wrong in (('b b', 'viewer'), ('b\n', 'viewer'), ('b', 'boss'), ('b', 'viewer', 'horse')):
        answer = add(rig, *wrong)
        assert problem_of(answer) == 'invalid' and 'horse' not in answer.text
    assert problem_of(rig.call('DELETE', f'{USERS}/bob', 'admin')) == 'not-found'
    assert 'last admin' in rig.call('DELETE', f'{USERS}/ann', 'admin').text
    assert 'last admin' in rig.call('PATCH', f'{USERS}/ann', 'admin', json={'role': 'viewer'}).text
    assert users.read_users(tmp_path / users.FILE_NAME) == before


def test_a_missing_old_or_unreadable_backup_shows(rig, tmp_path):
    def shown():
        return rig.call('GET', '/admin/backup', 'admin').json()
    assert shown()['is_overdue'] and shown()['archive'] is None
    write_status(tmp_path, BackupStatus(rig.now_s, 'a.zip', 100))
    assert not shown()['is_overdue']
    rig.now_s += 2 * 86_400.0
    assert shown()['is_overdue']
    (tmp_path / FILE_NAME).write_text('[')
    assert 'cannot read' in shown()['failure']


def test_a_robot_is_retired_once_nothing_depends_on_it_and_its_id_can_return(rig):
    def retire():
        return rig.call('POST', f'/robots/{DEAD}/retire', 'admin')
    fleet, cluster = rig.fleet.fail_in(), rig.fleet.cluster
    assert 'still in the fleet' in retire().text
    assert not cluster.operate(Clearance(DEAD, fleet.state.keeper.nodes_of(0)))
    assert 'blocks a lane' in retire().text
    fleet.push(None)
    assert not cluster.operate(Clearance(DEAD))
    assert 'order a still depends' in retire().text
    fleet.recover('removed', '', 'gone')
    assert retire().json()['done']
    assert rig.call('GET', '/incidents').json()['incidents'] == []
    assert DEAD not in FleetState.restore(fleet.state.snapshot()).known_robots()
    assert 'unknown' in cluster.operate(Clearance(DEAD))
    assert 'unknown robot' in rig.order('b', drop='desk', robot=DEAD).text

    fleet.push('park_3')
    cluster.restart_robot(DEAD)
    cluster.run(2.0)
    assert rig.call('GET', '/admin/waiting-robots', 'admin').json()['robots'] == [
        {'robot': DEAD, 'nearest': 'park_3', 'distance_m': pytest.approx(0.0, abs=0.1)}]
    rig.call('POST', f'/robots/{DEAD}/enrol', 'admin', json={'place': 'park_3'})
    assert DEAD in fleet.state.known_robots()
    cluster.run(2.0)
    assert rig.call('GET', '/admin/waiting-robots', 'admin').json()['robots'] == []


def test_no_robot_is_retired_while_an_earlier_release_may_read_the_log(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.coordinator.requests.Requests.may_open_ledger',
                        property(lambda _: False, lambda *_: None), raising=False)
    assert 'upgrade all coordinators' in FailingFleet().cluster.operate(Retirement(DEAD))
