# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Members come and go in a running fleet. Each process has a key folder and a home of its own."""

from contextlib import closing
from dataclasses import replace
import shutil

from earlier_code import check_out
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from relayed_site import RELAYS, ROBOTS, SITE, Site  # noqa: E402,I100
from robot_swarm_orch.network.link.quality import LinkState  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found, KeyAuthority  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
COORDINATOR = 'coordinator_c1'


class Machines:
    """Installs and starts the nodes of a site. Robot r002 has no key at first."""

    def __init__(self, new_fleet, folder):
        self.folder, self.keys = folder, folder / 'keys'
        authority = found(self.keys, SITE['name'])
        for role, names in {'coordinator': ['c1', 'c2'], 'robot': ['r001'], 'device': ['sim'],
                            'operator': ['tester']}.items():
            authority.issue(role, names)
        self.site = Site(new_fleet, self.install('others', 'sim', 'tester'), ('c1',))
        self.site.floor.start('sim')

    def install(self, machine, *members):
        folder = self.folder / machine
        folder.mkdir(exist_ok=True)
        for file in ('roster', *(f'{member}.key' for member in members)):
            shutil.copy(self.keys / file, folder)
        return str(folder)

    def start(self, name, release=None):
        site, spec = self.site, self.site.specs[name]
        keys = self.install(name, {**RELAYS, COORDINATOR: 'c1'}.get(name, name))
        site.specs[name] = replace(spec, parameters={**spec.parameters, 'fleet_keys': keys})
        side = site.floor if name in ROBOTS else site.wired
        side.environment['ROS_HOME'] = str(self.folder / name / 'home')
        site.start_node(name, release)

    def swarm_keys(self, *words):
        done = self.site.wired.cli('keys', *words, '--keys', self.keys)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def until_current(self, *names):
        number = str(KeyAuthority(self.keys).roster.number)
        self.site.watcher.until(
            lambda: all(self.site.value(name, 'roster_serial') == number for name in names),
            f'{names} have roster {number}')

    def until_sent(self, *relays):
        """Send the roster until the fleet has it; a busy machine may miss the first attempt."""
        self.site.wired.until(lambda: self.site.wired.cli(
            'keys', 'send', '--keys', self.keys, *relays).returncode == 0, 'the roster is sent')


def test_members_come_and_go_without_touching_other_machines(new_fleet, tmp_path):
    machines = Machines(new_fleet, tmp_path)
    site, others = machines.site, (COORDINATOR, *RELAYS, 'r001')
    with closing(site.tap):
        for name in others:
            machines.start(name)
        site.watcher.until_joined(1)

        machines.swarm_keys('issue', 'robot', 'r002')
        machines.start('r002')
        site.watcher.until_joined()
        machines.until_current(*others)

        machines.swarm_keys('issue', 'operator', 'ann')
        site.wired.environment['SWARM_KEYS'] = f'{machines.install("laptop", "ann")}/ann.key'
        assert site.wired.swarm('order', 'desk')[0] == 0
        machines.until_current(*others, 'r002')

        machines.swarm_keys('revoke', 'ann')
        machines.until_sent()
        machines.until_current(*others, 'r002')

        KeyAuthority(machines.keys).revoke(['r002'], 0.0)
        machines.until_sent(f'127.0.0.1:{site.tap.ports[1]}')
        machines.until_current(*others)
        site.until_links(r001=LinkState.CONNECTED, r002=LinkState.WRONG_KEY)
        site.floor.until_said('r002', 'it was revoked')
        assert not site.lease_stops('r001')

        roster = (machines.keys / 'roster').read_text()
        site.wired.until(lambda: all([roster] == [
            path.read_text() for path in (tmp_path / name).glob('home/*/*/roster-' + '?' * 16)]
            for name in (COORDINATOR, 'r001')), 'the roster is stored for the next start')
        assert not site.wired.exits() + site.floor.exits()


def test_machines_of_b482f904_keep_working_beside_those_that_pass_rosters_on(new_fleet, tmp_path):
    old = tmp_path / 'b482f904'
    old.mkdir()
    check_out('b482f904', old)
    machines = Machines(new_fleet, tmp_path)
    site = machines.site
    with closing(site.tap):
        for name in (COORDINATOR, *RELAYS, 'r001'):
            machines.start(name, old if name in ('relay_b', 'r001') else None)
        site.watcher.until_joined(1)
        order = site.submit()
        machines.swarm_keys('issue', 'robot', 'r002')
        machines.start('r002')
        site.watcher.until_joined()
        site.watcher.carry_out(order)
        assert not site.lease_stops('r001')
        assert 'Datagram' not in site.wired.said('relay_b')
        machines.install('relay_b')  # by hand, as that release needs it
        site.until_links(r001=LinkState.CONNECTED, r002=LinkState.CONNECTED)
        assert not site.wired.exits() + site.floor.exits()
