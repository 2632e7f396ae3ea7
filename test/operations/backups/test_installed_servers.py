# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The guide's procedure on a secured installation, with its units' own commands and user."""

from installed_site import InstalledSite, PASSWORD
import pytest
import unit_files

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytestmark = [pytest.mark.tier('rotation'), pytest.mark.real_time]
UNIT = 'swarm-backup.service'


def back_up(server):
    unit = server.root / 'etc/systemd/system' / UNIT
    server.run(' '.join(unit_files.values(unit, 'ExecStartPre')).lstrip('+'))
    server.start(UNIT)
    assert server.processes.pop(UNIT).wait(120.0) == 0, (server.logs / f'{UNIT}.log').read_text()


def test_a_wiped_server_is_installed_and_then_restored_with_one_command(tmp_path):
    with InstalledSite(tmp_path, servers=1, robots=('r001',)) as site:
        server = site.machines['c1']
        site.start()
        site.enrol('r001')
        server.run(f'echo "{PASSWORD}" | swarm user add bob')
        back_up(server)

        server.wipe()
        server.install(site.fleet / 'machines/c1', '--no-start')
        assert 'r001' in server.run('swarm restore /var/backups/fleet')
        site.start('c1')
        site.enrol('r001')
        assert 'done by r001' in server.run('swarm order park_2 --timeout 60')
        enrolments = [line for line in server.run('swarm log --robot r001').splitlines()
                      if 'is enrolled' in line]
        assert len(enrolments) >= 2 and all('console-c1' in line for line in enrolments)
        assert site.http('POST', '/session', json={'name': 'bob', 'password': PASSWORD}).is_success
        back_up(server)
