# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The installer in a machine's folder, on machines made of namespaces."""

import shutil

import httpx
from installed_site import InstalledSite, PASSWORD, ROOT
import pytest
import unit_files

pytestmark = pytest.mark.tier('commit')

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')


@pytest.fixture(scope='module')
def site(tmp_path_factory):
    with InstalledSite(tmp_path_factory.mktemp('site'), 1, ['r001']) as made:
        yield made


def test_units_are_enabled_and_only_the_service_reads_the_secrets(site):
    server = site.machines['c1']
    assert site.machines['r001'].enabled() == ['swarm-robot.service']
    assert server.enabled() == [f'swarm-{name}.service'
                                for name in ('coordinator', 'gateway', 'relay')]
    readable = 'find /etc/fleet/*/*.key /var/lib/fleet/gateway -maxdepth 0 -readable'
    assert len(server.run(readable, user='fleet').split()) == 5
    assert server.run(readable, user='nobody') == ''


def test_an_update_keeps_the_users_and_cannot_be_undone_by_an_older_folder(site, tmp_path):
    server, folder = site.machines['c1'], site.fleet / 'machines/c1'
    server.run(f'echo {PASSWORD} | swarm user add ann')
    older = shutil.copytree(folder, tmp_path / 'c1')
    site.init('--robots', 'r002')
    assert 'restart' not in server.install(folder)
    assert 'r002' in server.run('cat /etc/fleet/keys/roster')
    assert '"ann"' in server.run('cat /var/lib/fleet/gateway/users.json', user='fleet')
    assert 'newer roster' in server.install(older, status=2)


def test_a_command_on_another_domain_leaves_the_installation_alone(site):
    assert 'has no users' in site.machines['c1'].run('ROS_DOMAIN_ID=77 swarm user list')


def test_the_folder_of_another_machine_or_fleet_is_rejected(site):
    robot, own = site.machines['r001'], site.fleet / 'machines/r001'
    assert 'this machine is r001' in robot.install(site.fleet / 'machines/c1', status=2)
    robot.run('sed -i s/^FLEET_ID.*/FLEET_ID=other/ /etc/fleet/fleet.env')
    assert 'another installation' in robot.install(own, status=2)
    assert 'restart' in robot.install(own, '--force')
    assert 'other' in robot.run('cat /etc/fleet/fleet.env.old')


def test_the_gateway_data_of_an_earlier_release_is_not_hidden_by_a_new_folder(site):
    server, earlier = site.machines['c1'], '/var/lib/fleet/.ros/robot_swarm_orch/$SWARM_SITE'
    server.run(f'. /etc/fleet/fleet.env; mkdir -p {earlier}; mv /var/lib/fleet/gateway {earlier}')
    server.install(site.fleet / 'machines/c1', '--force')
    server.run('test ! -e /var/lib/fleet/gateway')
    server.run(f'. /etc/fleet/fleet.env; mv {earlier}/gateway /var/lib/fleet')


def test_a_server_that_stops_being_a_gateway_loses_its_tls_key(site, tmp_path):
    server = site.machines['c1']
    folder = shutil.copytree(site.fleet / 'machines/c1', tmp_path / 'c1',
                             ignore=shutil.ignore_patterns('gateway*'))
    server.install(folder)
    left = server.run('ls /etc/fleet/tls')
    site.install('c1')
    assert not left and 'gateway.key' in server.run('ls /etc/fleet/tls')


def test_the_installer_says_which_packages_a_server_lacks(site, tmp_path):
    server = site.machines['c1']
    folder = shutil.copytree(site.fleet / 'machines/c1', tmp_path / 'c1')
    (folder / 'sitecustomize.py').write_text(
        'import sys; sys.modules.update(fastapi=None, numba=None)')
    settings = folder / 'etc/fleet/fleet.env'
    (folder / 'setup.bash').write_text(f'. {unit_files.variables(settings)["ROS_SETUP"]}\n'
                                       'export PYTHONPATH=/run/copy:$PYTHONPATH\n')
    settings.write_text(settings.read_text() + 'ROS_SETUP="/run/copy/setup.bash"\n')
    lacking, complete = server.install(folder), server.install(site.fleet / 'machines/c1')
    assert 'pip install' in lacking and 'cannot start' not in complete
    assert 'Numba' in lacking and 'Numba' not in complete


def test_the_gateway_unit_keeps_its_data_folder_with_the_packaged_parameter_file(site):
    server = site.machines['c1']
    shutil.copy(ROOT / 'config/gateway.yaml', server.root / 'etc/fleet')
    server.run('sed -i /^User=/d /etc/systemd/system/swarm-gateway.service; '  # any checkout
               'sed -i "s/login: false/login: true/" /etc/fleet/gateway.yaml')
    server.start('swarm-gateway.service')
    try:
        with server.host.inside():
            answer = site.until(lambda: httpx.post(
                'http://127.0.0.1:8080/v1/session', json={'name': 'admin', 'password': PASSWORD},
                trust_env=False, timeout=60.0), 'the gateway')
        assert answer.status_code == 204, answer.text
    finally:
        server.stop()
        site.install('c1')
