# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The administration page in Chromium."""

import time

from live_fleet import ServedFleet
from looks import assert_accessible, assert_nothing_clipped, expect_leader
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.domain.operator_commands import Clearance
from robot_swarm_orch.gateway.login import users
from robot_swarm_orch.util.backup_status import BackupStatus, write_status

pytestmark = pytest.mark.tier('commit')

PASSWORD = 'correct horse'


@pytest.fixture
def served(tmp_path, monkeypatch):
    monkeypatch.setattr(users, 'COST', (10, 1, 1))
    with users.editing(tmp_path / users.FILE_NAME) as known:
        known['ann'] = users.User('admin', users.hash_password(PASSWORD))
    write_status(tmp_path, BackupStatus(time.time(), '/var/backups/fleet/hall.zip', 3 << 20))
    with ServedFleet(2, login=True, data_dir=str(tmp_path)) as made:
        yield made


def press(page, *names):
    for name in names:
        page.get_by_role('button', name=name, exact=True).click()


def sign_in(page, name):
    page.get_by_label('User name').fill(name)
    page.get_by_label('Password', exact=True).fill(PASSWORD)
    press(page, 'Sign in')
    expect_leader(page)


def test_an_administrator_replaces_a_robot_and_adds_a_user_who_lacks_this_page(page, served):
    cluster = served.fleet.cluster
    page.route('**/admin/versions', lambda route: route.fulfill(json={
        'gateway': '0.3.0', 'nodes': [{'node': '/coordinator_c1', 'version': '0.3.0'},
                                      {'node': '/r001/edge', 'version': None}]}))
    page.goto(f'{served.url}#/admin')
    sign_in(page, 'ann')
    expect(page.get_by_label('Last backup')).to_contain_text('hall.zip (3.00 MiB)Checked')
    expect(page.get_by_label('Versions')).to_contain_text('Before 0.3.0r001/edgeDiffers')

    served.do(lambda: cluster.kill_robot('r002'))
    served.until(lambda: served.state().robots['r002'].lost)
    assert not served.do(lambda: cluster.operate(Clearance('r002')))
    press(page, 'Retire r002 …', 'Retire robot')
    page.wait_for_function('() => desk.present.robots.length === 1')
    expect(page.locator('#attention')).to_be_hidden()

    served.do(lambda: cluster.restart_robot('r002'))
    expect(page.locator('#attention')).to_have_text('1 needs a person')
    press(page, 'Add a user …')
    page.get_by_label('User name').fill('bob')
    page.get_by_label('New password').fill(PASSWORD)
    page.get_by_label('Repeat the password').fill(PASSWORD)
    press(page, 'Add user', 'Role … (bob)')
    page.get_by_role('dialog').get_by_role('combobox').select_option('viewer')
    press(page, 'Change role')
    expect(page.get_by_label('Users')).to_contain_text('bobViewer')
    expect(page.get_by_label('Robots waiting')).to_contain_text('r002')
    assert_accessible(page)
    for width in (390, 1280):
        page.set_viewport_size({'width': width, 'height': 800})
        assert_nothing_clipped(page)
    press(page, 'Add r002 to fleet …', 'Add robot')
    served.until(lambda: served.state().is_idle('r002'))
    expect(page.locator('#attention')).to_be_hidden()

    page.context.clear_cookies()
    page.reload()
    sign_in(page, 'bob')
    expect(page.locator('#nav-admin, #page-admin')).to_have_count(0)
