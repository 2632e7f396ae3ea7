# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keys are made, changed and revoked by command, and running processes follow their files."""

import os
import shutil
import stat
import subprocess

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.cli.administer import roster_delivery
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.keys import with_keys
from robot_swarm_orch.network.security.file_signatures import (
    BEGIN, NAMESPACE, private_key, public_line)
from robot_swarm_orch.network.security.key_authority import found, KeyAuthority, SPREADS_S
from robot_swarm_orch.network.security.key_files import KeyFiles, KEYS, SETTLES_S
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import read_secret
from robot_swarm_orch.operations.bringup import default_site_file, processes, simulated_fleet


@pytest.fixture
def folder(tmp_path):
    """Return a folder that has signed keys for a small fleet."""
    authority = found(tmp_path / 'keys', 'hall')
    authority.issue('coordinator', ['c1'])
    authority.issue('robot', ['r1', 'r2'])
    authority.issue('operator', ['ann'])
    return tmp_path / 'keys'


def test_keys_are_made_listed_changed_and_revoked_by_command(tmp_path, capsys, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(roster_delivery, '_over_dds', lambda _: roster_delivery.Answer('DDS'))
    assert main(['keys', 'init', '--site', 'hall']) == 0
    assert main(['keys', 'issue', 'robot', 'r1', 'r2']) == 0
    assert main(['keys', 'rotate', 'r1', '--keep', '2']) == 0
    assert main(['keys', 'revoke', 'r2']) == 0
    assert 'swarm keys send' in capsys.readouterr().out
    assert main(['keys', 'list']) == 0
    told = capsys.readouterr().out.splitlines()
    assert told[0] == 'site hall, roster 4'
    assert [line.split()[0] for line in told[1:]] == ['r1', 'r1']
    assert 'expires in 120 min' in told[1]
    assert not (tmp_path / 'keys' / 'r2.key').exists()


def test_nobody_is_advised_to_spread_the_roster_of_an_old_copy(folder, capsys, monkeypatch):
    monkeypatch.setattr(roster_delivery, '_over_dds', lambda _: roster_delivery.Answer('DDS', 9))
    assert main(['keys', 'send', '--keys', str(folder)]) == 1
    printed = capsys.readouterr().out
    assert 'is an old copy' in printed and 'replace.md#the-computer-with-the-keys' in printed
    assert 'over the roster of any running machine' not in printed


@pytest.mark.parametrize('act, why', (
    (['issue', 'robot', 'r1'], 'swarm keys rotate r1'),
    (['issue', 'robot', 'r-1'], 'not a valid name'),
    (['rotate', 'bob'], 'not on the roster'), (['revoke', 'ann', 'bob'], 'not on the roster'),
    (['init'], 'already')))
def test_a_wrong_act_changes_nothing_and_says_what_to_do(folder, capsys, act, why):
    before = (folder / 'roster').read_bytes()
    assert main(['keys', *act, '--keys', str(folder)]) != 0
    assert why in capsys.readouterr().err and (folder / 'roster').read_bytes() == before


def test_only_the_owner_of_a_secret_can_read_its_file(folder):
    assert {stat.S_IMODE(path.stat().st_mode) for path in folder.glob('*.key')} == {0o600}
    (folder / 'r1.key').chmod(0o640)
    with pytest.raises(ConfigError, match='chmod 600'):
        KeyFiles(str(folder), 'hall', ['r1'])


def test_openssh_confirms_who_signed_the_roster(folder, tmp_path):
    keygen = shutil.which('ssh-keygen')
    if keygen is None:
        pytest.skip('OpenSSH is not installed')
    text = (folder / 'roster').read_text()
    (tmp_path / 'signature').write_text(text[text.index(BEGIN):])
    (tmp_path / 'signers').write_text(
        f'us {public_line(private_key(folder / "authority.key"))}\n')
    subprocess.run([keygen, '-Y', 'verify', '-f', tmp_path / 'signers', '-I', 'us', '-n',
                    NAMESPACE, '-s', tmp_path / 'signature'], check=True,
                   input=text[:text.index(BEGIN)].encode(), stdout=subprocess.DEVNULL)


def test_a_roster_that_somebody_changed_does_not_count(folder):
    path = folder / 'roster'
    path.write_text(path.read_text().replace('"robot"', '"coordinator"', 1))
    with pytest.raises(ConfigError, match='is rejected'):
        KeyFiles(str(folder), 'hall', ['r1'])


def test_a_process_finds_its_key_or_says_which_one_is_missing(folder):
    assert KeyFiles(str(folder), 'hall', ['r1', 'r2']).ring.roles == {'robot'}
    assert KeyFiles(str(folder), 'hall', usual='ann').ring.own[0].name == 'ann'
    assert KeyFiles(str(folder / 'ann.key'), 'hall').ring.roles == {'operator'}
    for names, site, why in ((['r3'], 'hall', 'no key for the robot r3'),
                             ([], 'hall', 'name the key file'),
                             (['r1'], 'attic', "for site 'hall'")):
        with pytest.raises(ConfigError, match=why):
            KeyFiles(str(folder), site, names)


def test_a_new_key_speaks_once_the_others_know_it(folder):
    files = KeyFiles(str(folder), 'hall', ['r1'])
    old = files.ring.own[0].id
    KeyAuthority(folder).rotate(['r1'], until_s=1000.0)
    assert files.look(10.0) and files.ring.own[0].id == old
    assert len(files.ring.roster.of('r1')) == 2
    assert not files.look(11.0)
    assert files.look(10.0 + SETTLES_S) and files.ring.own[0].id != old and not files.trouble
    assert not files.look(100.0)


def test_a_clock_that_is_set_back_does_not_delay_a_new_key(folder):
    files = KeyFiles(str(folder), 'hall', ['r1'])
    old = files.ring.own[0].id
    KeyAuthority(folder).rotate(['r1'], until_s=10_000.0)
    assert files.look(7200.0) and not files.look(10.0)
    assert files.look(10.0 + SETTLES_S) and files.ring.own[0].id != old


def test_a_revoked_member_is_unknown_to_the_others_and_says_so_itself(folder):
    others, thief = (KeyFiles(str(folder), 'hall', [name]) for name in ('c1', 'r2'))
    shutil.copy(folder / 'r2.key', folder / 'kept')
    KeyAuthority(folder).revoke(['r2'], now_s=10.0)
    os.rename(folder / 'kept', folder / 'r2.key')
    assert others.look(10.0) and thief.look(10.0)
    assert others.ring.member(thief.ring.own[0].id, 10.0) is None and not others.trouble
    assert 'revoked' in thief.trouble


def test_neighbours_know_each_other_however_fast_members_are_revoked(folder):
    files = KeyFiles(str(folder), 'hall', ['r1'])
    KeyAuthority(folder).revoke(['r2'], now_s=10.0)
    KeyAuthority(folder).revoke(['c1'], now_s=20.0)
    files.look(20.0)
    first, second = (files.ring.common_now(now_s)[0] for now_s in (20.0, 20.0 + SPREADS_S))
    assert first != second and len(files.ring.roster.common) == 2


def test_files_that_are_half_copied_change_nothing(folder):
    files, text = KeyFiles(str(folder), 'hall', ['r1']), (folder / 'roster').read_text()
    KeyAuthority(folder).issue('robot', ['r3'])
    new = (folder / 'roster').read_text()
    (folder / 'roster').write_text(new[:len(new) // 2])
    assert files.look(10.0) and 'new keys are not used' in files.trouble
    (folder / 'roster').write_text(text)
    assert files.look(11.0) and 'older rosters' not in files.trouble
    (folder / 'roster').write_text(new)
    assert files.look(12.0) and files.ring.roster.of('r3') and not files.trouble


def test_a_signed_demo_has_keys_for_all_who_speak_in_it(tmp_path, monkeypatch):
    monkeypatch.setenv(KEYS, '')
    plan = with_keys(simulated_fleet(default_site_file(), 3, data_dir=str(tmp_path), gateway=True),
                     tmp_path / 'keys')
    for spec in processes(plan):
        place, names = spec.parameters['fleet_keys'], spec.parameters.get('robots', ())
        if spec.kind == 'coordinator':
            names = [spec.parameters['node_id']]
        assert KeyFiles(place, plan.site_id, names, spec.kind).ring.own
    assert KeyFiles(os.environ[KEYS], plan.site_id).ring.roles == {'operator'}


def opened_by(secret, *rosters):
    """Return the common keys that a secret decrypts in some rosters."""
    return {common.open(secret) for roster in rosters for common in roster.common} - {b''}


@pytest.mark.parametrize('act', ['nothing', 'revoke early', 'revoke late', 'issue', 'rotate'])
def test_an_expired_key_opens_no_common_key_that_is_used_afterwards(folder, act):
    authority, (old, _) = KeyAuthority(folder), read_secret(folder / 'r1.key')
    rosters = [authority.roster]
    authority.rotate(['r2'], 9000.0, 1000.0)  # schedules a change while the old key has no end
    rosters.append(authority.roster)
    authority.rotate(['r1'], 6000.0, 1001.0)
    rosters.append(authority.roster)
    {'nothing': lambda: None, 'revoke early': lambda: authority.revoke(['r2'], 2000.0),
     'revoke late': lambda: authority.revoke(['r2'], 7000.0),
     'issue': lambda: authority.issue('robot', ['r3']),
     'rotate': lambda: authority.rotate(['c1'], 20_000.0, 7000.0)}[act]()
    rosters.append(KeyAuthority(folder).roster)
    new, c1 = (KeyFiles(str(folder), 'hall', [name]).ring for name in ('r1', 'c1'))
    for now_s in (7000.0, 8000.0, 9000.0, 30_000.0):
        assert new.common_now(now_s) == c1.common_now(now_s)
        assert new.common_now(now_s)[1] not in opened_by(old, *rosters)
    if act in ('nothing', 'revoke early', 'issue'):  # until it ends, the old key works
        assert Keyring([old], rosters[-1]).common_now(5999.0) == new.common_now(5999.0)
    assert '"format": 1' in (folder / 'roster').read_text()


def test_a_revoked_key_opens_no_common_key_that_a_rotation_had_scheduled(folder):
    authority, (stolen, _) = KeyAuthority(folder), read_secret(folder / 'r2.key')
    authority.rotate(['r1'], 6000.0, 1000.0)
    known = opened_by(stolen, authority.roster)
    authority.revoke(['r2'], 2000.0)
    ring = KeyFiles(str(folder), 'hall', ['c1']).ring
    assert known.isdisjoint(ring.common_now(now_s)[1] for now_s in (2060.0, 6000.0))


def test_a_key_that_ends_at_once_leaves_time_to_distribute_the_roster(folder):
    before = KeyFiles(str(folder), 'hall', ['c1']).ring.common_now(1200.0)
    KeyAuthority(folder).rotate(['r1'], 1200.0, 1200.0)
    ring = KeyFiles(str(folder), 'hall', ['c1']).ring
    assert ring.common_now(1199.0 + SPREADS_S) == before != ring.common_now(1200.0 + SPREADS_S)
