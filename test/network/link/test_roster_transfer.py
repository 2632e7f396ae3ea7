# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A roster crosses a relay's port in either direction, and only a newer, signed one counts."""

from random import Random
import shutil

import pytest
from robot_swarm_orch.network.link.datagram import LinkKeys, parse
from robot_swarm_orch.network.link.roster_transfer import RosterClient, RosterServer
from robot_swarm_orch.network.link.server import LinkServer
from robot_swarm_orch.network.security.key_authority import found, KeyAuthority
from robot_swarm_orch.network.security.key_files import KeyFiles
from robot_swarm_orch.network.security.newest_roster import NewestRoster, SignedRoster

ADDRESS = ('192.0.2.7', 40000)


@pytest.fixture(autouse=True)
def own_ros_home(tmp_path, monkeypatch):
    monkeypatch.setenv('ROS_HOME', str(tmp_path / 'ros'))


@pytest.fixture
def authority(tmp_path):
    made = found(tmp_path / 'keys', 'hall')
    made.issue('robot', [f'r{number}' for number in range(60)])
    made.issue('coordinator', ['c1'])
    return made


def installed(authority, name, **options):
    """Return the keys of a machine that is installed now, or restarted."""
    folder = authority.folder.parent / name
    if not folder.exists():
        folder.mkdir()
        for file in ('roster', f'{name}.key'):
            shutil.copy(authority.folder / file, folder)
    return KeyFiles(str(folder), 'hall', [name], **options)


def exchange(ours, theirs, seed=0, loss=0.0):
    """Run an exchange over a network that loses, repeats and reorders; return the client."""
    client, server, rng, in_flight = RosterClient(ours), RosterServer(theirs), Random(seed), []
    for step in range(400):
        if client.is_done:
            break
        request = client.request()
        for _ in range(rng.choice((0, 2)) if rng.random() < loss else 1):
            answer = server.answer(ADDRESS, parse(request), 0.1 * step)
            assert len(answer) <= len(request) and b'coordinator' not in request + answer
            in_flight += [answer] * (rng.random() >= loss)
        rng.shuffle(in_flight)
        while in_flight and rng.random() >= loss:
            client.receive(in_flight.pop())
    return client


def stored(files):
    """Look at the files until the roster in use is on disk, or cannot be written."""
    files.look(0.0)
    files._storing.exception(timeout=60.0)
    files.look(0.0)


@pytest.mark.parametrize('seed', range(4))
def test_the_newer_roster_moves_whichever_side_has_it(authority, seed):
    relay, robot = installed(authority, 'c1'), installed(authority, 'r1')
    authority.issue('robot', ['new'])
    newcomer = installed(authority, 'new')
    assert exchange(newcomer.newest, relay.newest, seed, 0.3).has_same_roster
    assert exchange(robot.newest, relay.newest, seed, 0.3).has_same_roster
    for files in (relay, robot):
        assert files.look(0.0) and files.ring.roster == authority.roster and not files.trouble


def bad_rosters(authority, tmp_path):
    """Return texts that must not replace the present roster, and make a newer one."""
    older = (authority.folder / 'roster').read_text()
    authority.revoke(['r2'], now_s=0.0)
    files = installed(authority, 'c1', stores_roster=True)
    authority.issue('robot', ['new'])
    newer = (authority.folder / 'roster').read_text()
    stranger = found(tmp_path / 'other', 'hall')
    for number in range(9):
        stranger.issue('robot', [f'r{number}'])
    return files, [
        older, older.replace('"number": 3', '"number": 9', 1), newer + 'x' * 5000,
        newer.replace('"robot"', '"coordinator"', 1), (stranger.folder / 'roster').read_text(),
        *(newer[:end] for end in (1, len(newer) // 2, *range(len(newer) - 340, len(newer) - 1)))]


def test_a_forged_older_or_truncated_roster_changes_nothing(authority, tmp_path):
    files, texts = bad_rosters(authority, tmp_path)
    before = files.newest.signed
    for text in texts:
        files.newest.offer(text)
        assert not files.look(0.0) and files.newest.signed is before, text[-60:]
    assert files.ring.version == 0 and not files.trouble and not (tmp_path / 'ros').exists()


def test_a_member_that_claims_a_higher_number_cannot_pass_such_a_roster_on(authority, tmp_path):
    files, texts = bad_rosters(authority, tmp_path)
    before, claimed = files.newest.signed, authority.roster
    for text in texts[:7]:
        liar = NewestRoster(SignedRoster(claimed, text), files.newest.signers)
        assert not exchange(liar, files.newest).is_done
        assert not exchange(files.newest, liar).is_done
        assert files.newest.signed is before


def test_another_fleet_gets_no_answer_and_a_relay_without_rosters_only_counts(authority, tmp_path):
    relay = installed(authority, 'c1')
    keys = LinkKeys(relay.ring, 'c1', 'robot', lambda: 0.0)
    for rosters, asking in ((RosterServer(relay.newest), found(tmp_path / 'other', 'hall')),
                            (None, authority)):
        server = LinkServer('hall', keys, Random(0), rosters=rosters)
        assert not server.receive(ADDRESS, RosterClient(asking.newest()).request(), 0.0).reply
        assert server.dropped == 1


def test_a_revocation_outlasts_a_restart_and_an_old_file(authority):
    files = installed(authority, 'c1', stores_roster=True)
    old = files.newest.signed
    authority.revoke(['r2'], now_s=0.0)
    exchange(authority.newest(), files.newest)
    stored(files)
    files.newest.store(old)  # as by a slower process of the same machine
    (authority.folder.parent / 'c1' / 'roster').write_text(old.text)
    assert files.look(1.0) and not files.trouble
    for each in (files, installed(authority, 'c1')):
        assert each.ring.roster == authority.roster


def test_a_damaged_copy_is_ignored_and_replaced(authority):
    files = installed(authority, 'c1', stores_roster=True)
    files.newest.path.parent.mkdir(parents=True)
    files.newest.path.write_bytes(b'\xff{"number": 99')
    assert installed(authority, 'c1').ring.roster == authority.roster
    authority.revoke(['r2'], now_s=0.0)
    exchange(authority.newest(), files.newest)
    stored(files)
    assert installed(authority, 'c1').ring.roster == authority.roster


def test_a_roster_that_cannot_be_stored_is_used_reported_and_stored_later(authority, tmp_path):
    files = installed(authority, 'c1', stores_roster=True)
    (tmp_path / 'ros').write_text('not a folder')
    authority.revoke(['r2'], now_s=0.0)
    exchange(authority.newest(), files.newest)
    stored(files)
    assert files.ring.roster == authority.roster and 'ROS_HOME' in files.storage_trouble
    files._storing.exception(timeout=60.0)
    (tmp_path / 'ros').unlink()
    stored(files)
    assert not files.storage_trouble and files.newest.path.is_file()


def test_a_revoked_robot_says_so_and_a_half_copied_file_delays_no_revocation(authority):
    thief, other = installed(authority, 'r2'), installed(authority, 'r1')
    (authority.folder.parent / 'r1' / 'roster').write_text('{')
    authority.revoke(['r2'], now_s=0.0)
    for files in (thief, other):
        exchange(files.newest, authority.newest())
        assert files.look(0.0)
    assert 'revoked' in thief.trouble and not other.ring.roster.of('r2')


def test_a_copy_of_the_key_folder_that_went_its_own_way_is_told_apart(authority, tmp_path):
    copy = KeyAuthority(shutil.copytree(authority.folder, tmp_path / 'copy'))
    authority.revoke(['r1'], now_s=0.0)
    copy.revoke(['r2'], now_s=0.0)
    client = exchange(copy.newest(), installed(authority, 'c1').newest)
    assert client.is_done and not client.has_same_roster
