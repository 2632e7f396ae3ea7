# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm backup` and `swarm restore` on the files of installed servers."""

from contextlib import closing, ExitStack
import hashlib
import json
import os
import shutil
from unittest.mock import patch
import zipfile

from coordinator_rig import Group, move
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.coordinator.standstills.store import NAME as STOP_RECORD
from robot_swarm_orch.coordinator.standstills.writer import StandstillWriter
from robot_swarm_orch.domain.standstills.records import all_stops, Standstill, StandstillQuery
from robot_swarm_orch.operations.backups import create
from robot_swarm_orch.operations.telemetry import black_box, crashes
from robot_swarm_orch.raft import FileStore, HardState
from robot_swarm_orch.util.backup_status import read_status

pytestmark = pytest.mark.tier('commit')

GATEWAY = 'var/lib/fleet/gateway'
KEPT = (f'{GATEWAY}/users.json', f'{GATEWAY}/alerts.json', f'{GATEWAY}/audit_notes/1.json',
        f'{GATEWAY}/editor/maps/hall.pgm', 'var/lib/fleet/webhooks/wms.json',
        'var/lib/fleet/coordinator_c1/stops.journal', 'etc/fleet/site/site.yaml',
        'etc/fleet/keys/roster')
SECRETS = ('etc/fleet/keys/c1.key', 'etc/fleet/broker_password', f'{GATEWAY}/tokens.json',
           'etc/fleet/private/token', 'etc/fleet/PRIVATE KEY-----')  # a file contains its name
KEYS = SECRETS[0], SECRETS[4]  # no unit needs them, or `swarm init` installs them again
NEVER = (f'{GATEWAY}/sessions/1.json', 'var/lib/fleet/robots/r0.journal')


@pytest.fixture(scope='module')
def logs():
    """Return the log of c1, and a later one of c2 that has the order `late`."""
    group = Group(robots=1)
    group.run(seconds=3.0)
    early = group.stores['c1'].load()
    group.submit(move('late'))
    group.run(seconds=0.5)
    return {'c1': early, 'c2': group.stores['c2'].load()}


class Server:
    """An installation below a folder; only c1 has a gateway."""

    def __init__(self, root, run):
        self.root, self._run = root, run
        self.data = root / f'var/lib/fleet/coordinator_{root.name}'
        self.wipe()

    def wipe(self):
        shutil.rmtree(self.root, ignore_errors=True)
        units = 'swarm-coordinator.service' + ' swarm-gateway.service' * (self.root.name == 'c1')
        self.write('etc/fleet/fleet.env', f'NODE_ID={self.root.name}\nCLUSTER_ID=main\n'
                   f'SWARM_SITE=plant\nUNITS="{units}"\n')

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)
        (self.root / name).chmod(0o644)

    def swarm(self, *words, status=0):
        return self._run(self.root, words, status)

    def store(self):
        return closing(FileStore(self.data, f'plant/main/{self.root.name}'))

    def log(self):
        with self.store() as store:
            return StoredLog(*store.load())

    def files(self):
        return {str(path.relative_to(self.root)): path.read_bytes()
                for path in self.root.rglob('*') if path.is_file() and path.name != 'lock'}


@pytest.fixture
def servers(tmp_path, logs, capsys):
    def run(root, words, status):
        with patch.dict(os.environ, SWARM_ROOT=str(root)):
            code, output = main(list(map(str, words))), ''.join(capsys.readouterr())
        assert bool(code) == bool(status), output
        return output
    made = [Server(tmp_path / name, run) for name in ('c1', 'c2', 'c3')]
    for server, (hard_state, snapshot, entries) in zip(made, logs.values()):
        with server.store() as store:
            store.save(hard_state, entries, snapshot)
    for name in (*KEPT, *SECRETS, *NEVER):
        made[0].write(name, name)
    (made[0].root / SECRETS[1]).chmod(0o600)
    (made[0].root / SECRETS[3]).parent.chmod(0o700)
    made[0].write('etc/fleet/gateway.yaml', f'keys_file: /{SECRETS[2]}\n')
    return made


@pytest.fixture
def c1(servers):
    return servers[0]


@pytest.fixture
def share(tmp_path):
    return tmp_path / 'share'


@pytest.fixture
def archive(c1, share):
    c1.swarm('backup', '--to', share)
    path, = share.iterdir()
    return path


def test_all_but_keys_sessions_and_journals_of_robots_come_back(c1, archive):
    assert archive.stat().st_mode & 0o777 == 0o600
    assert read_status(c1.root / GATEWAY).archive == str(archive)
    assert 'config/private/token; password hashes' in c1.swarm('backup', '--check', archive)
    with zipfile.ZipFile(archive) as opened:
        assert not set(map(opened.read, opened.namelist())) & set(map(str.encode, KEYS + NEVER))
    c1.wipe()
    c1.swarm('restore', archive)
    back = {*KEPT, *SECRETS}.difference(KEYS)
    assert {name: name.encode() for name in back}.items() <= c1.files().items()


def test_what_the_gateway_needs_comes_back_private_and_what_is_missing_is_named(c1, share):
    needed = 'etc/fleet/webhooks.yaml', 'etc/fleet/broker.key', 'etc/fleet/gateway.yaml'
    c1.write(needed[0], 'wms: {secret: whsec_}')
    c1.write(needed[1], 'PRIVATE KEY-----')
    c1.write(needed[2], f'webhooks_file: /{needed[0]}\nown_key_file: /{needed[1]}\n'
             'tls_key_file: /etc/fleet/tls/gateway.key\n')
    c1.write('etc/fleet/tls/gateway.key', 'PRIVATE KEY-----')
    for name in needed:
        (c1.root / name).chmod(0o600)
    c1.swarm('backup', '--to', share)
    c1.wipe()
    assert f'missing here: {c1.root}/etc/fleet/tls/gateway.key. ' in c1.swarm('restore', share)
    assert {(c1.root / name).stat().st_mode & 0o007 for name in needed} == {0}


def test_secrets_are_included_on_request_and_never_replace_installed_keys(c1, share):
    assert 'config/keys/c1.key' in c1.swarm('backup', '--to', share, '--with-secrets')
    c1.wipe()
    for name in (SECRETS[0], 'etc/fleet/keys/roster', 'etc/fleet/gateway.yaml'):
        c1.write(name, 'new: 1')
    assert 'kept as installed' in c1.swarm('restore', share)
    files = c1.files()
    assert files[SECRETS[0]] == files['etc/fleet/keys/roster'] == b'new: 1'
    assert b'keys_file' in files['etc/fleet/gateway.yaml'] and not files.keys() & NEVER
    assert next(c1.root.glob('etc/fleet/before-restore-*/gateway.yaml')).read_text() == 'new: 1'
    assert {(c1.root / name).stat().st_mode & 0o777 for name in SECRETS[1:]} == {0o600}


def test_all_servers_start_from_the_furthest_log_even_if_its_archive_is_older(servers, share):
    for server in servers[1::-1]:
        server.swarm('backup', '--to', share)
    (share / 'half.zip').write_bytes(b'PK')
    for server in servers:
        server.wipe()
        assert ': late\n' in server.swarm('restore', share)
    assert servers[0].log() == servers[1].log() == servers[2].log()
    assert [KEPT[0] in server.files() for server in servers] == [True, False, False]


def test_another_backup_or_label_gives_another_group(servers, share, archive):
    c1, c2, c3 = servers
    old = c1.log()
    c2.swarm('backup', '--to', share)
    c1.swarm('restore', archive, '--replace')
    c2.swarm('restore', share, '--replace')
    c3.swarm('restore', share, '--label', 'again')
    assert len({log.members().group_id for log in (old, c1.log(), c2.log(), c3.log())}) == 4
    c1.swarm('backup', '--to', share, '--keep', 1, '--keep-days', 0)
    assert archive.exists()
    assert 'several clusters' in c3.swarm('restore', share, '--replace', status=1)


def test_a_restore_that_has_run_is_not_repeated_with_its_label(c1, archive):
    again = 'restore', archive, '--replace', '--label', 'monday'
    c1.swarm(*again)
    c1.swarm(*again)
    with c1.store() as store:
        hard_state = store.load()[0]
        store.save(HardState(hard_state.term + 1, 'c1', hard_state.commit), (), None)
    assert 'new --label' in c1.swarm(*again, status=1)


def test_a_log_is_replaced_only_on_request_and_never_while_it_is_in_use(c1, archive):
    log = c1.log()
    assert '--replace' in c1.swarm('restore', archive, status=1)
    c1.write(KEPT[0], 'damaged')
    with c1.store():
        assert 'stop the services' in c1.swarm('restore', archive, '--replace', status=1)
        c1.swarm('restore', archive, '--files-only')
    assert c1.log() == log and c1.files()[KEPT[0]] == KEPT[0].encode()


def _with_member(name):
    def change(members, manifest):
        members[name] = b'x'
        manifest['members'][name] = {'size': 1, 'sha256': hashlib.sha256(b'x').hexdigest(),
                                     'is_private': False, 'is_secret': False}
    return change


@pytest.mark.parametrize('change, words', [
    (_with_member('gateway/../../outside'), 'is not allowed'),
    (_with_member('elsewhere/file'), 'is not allowed'),
    (_with_member('gateway/a//b'), 'is not allowed'),
    (lambda members, _: members.pop('gateway/users.json'), 'is damaged'),
    (lambda members, _: members.update({'gateway/users.json': bytes(10 ** 6)}), 'wrong size'),
    (lambda members, _: members.update({'gateway/users.json': KEPT[0].upper()}), 'checksum'),
    (lambda _, manifest: manifest['log'].update(index='1'), 'invalid index'),
    (lambda _, manifest: manifest.update(version=2), 'format version 2')])
def test_a_bad_archive_fails_its_check_and_changes_no_file(c1, archive, change, words):
    with zipfile.ZipFile(archive) as opened:
        members = {name: opened.read(name) for name in opened.namelist()}
    manifest = json.loads(members['manifest.json'])
    change(members, manifest)
    with zipfile.ZipFile(archive, 'w') as opened:
        for name, content in {**members, 'manifest.json': json.dumps(manifest)}.items():
            opened.writestr(name, content)
    before = c1.files()
    assert words in c1.swarm('backup', '--check', archive, status=1)
    assert words in c1.swarm('restore', archive, '--replace', status=1)
    assert c1.files() == before


def test_the_archive_of_another_site_is_rejected(c1, archive):
    c1.write('etc/fleet/fleet.env', 'NODE_ID=c1\nSWARM_SITE=north\n')
    assert 'north and plant' in c1.swarm('restore', archive, '--replace', status=1)


@pytest.mark.parametrize('fault', ['MiB free', 'damaged'])
def test_a_failed_backup_is_on_record_and_deletes_nothing(c1, share, archive, monkeypatch, fault):
    if fault == 'damaged':
        with open(next(c1.data.glob('segment-*')), 'r+b') as segment:
            segment.write(b'rust')
    else:
        monkeypatch.setattr(create, 'RESERVE_BYTES', 1 << 60)
    assert fault in c1.swarm('backup', '--to', share, '--keep', 1, '--keep-days', 0, status=1)
    status = read_status(c1.root / GATEWAY)
    assert fault in status.failure and status.archive == str(archive)
    assert list(share.iterdir()) == [archive]


def test_links_and_files_outside_the_installation_are_reported(c1):
    c1.write('srv/maps/hall.yaml', 'image: hall.pgm')
    c1.write('etc/fleet/gateway.yaml', 'floor_plans: [ground=/srv/maps/hall.yaml]\n')
    (c1.root / GATEWAY / 'link').symlink_to(c1.root / SECRETS[0])
    warning = c1.swarm('backup').partition('not in the archive')[2]
    assert 'hall.yaml' in warning and 'gateway/link' in warning


def test_the_newest_archives_and_the_last_of_each_day_are_kept(c1, share, archive):
    series = archive.name.rpartition('-')[0]
    old = [share / f'{series}-2020010{day}T0{hour}0000Z.zip' for day in '123' for hour in '123']
    others = [share / 'notes.zip', share / old[0].name.replace('-c1-', '-c2-')]
    archive.unlink()
    for path in old + others:
        path.touch()
    c1.swarm('backup', '--to', share, '--keep', 3, '--keep-days', 3)
    assert [path for path in old + others if path.exists()] == [old[5], old[7], old[8], *others]


def test_the_folder_of_a_launch_file_is_restored_for_all_its_coordinators(c1, share, tmp_path):
    c1.swarm('backup', '--data-dir', c1.data.parent, '--to', share)
    c1.swarm('restore', share, '--data-dir', tmp_path / 'new', '--node', 'c1,c2,c3')
    assert len(list(tmp_path.glob('new/coordinator_c?/snapshot-*'))) == 3
    assert (tmp_path / 'new/gateway/users.json').read_text() == KEPT[0]


def test_all_servers_get_the_stop_record_and_then_copy_only_new_stops(servers, c1, share):
    def record(server, unix_s):
        return StandstillWriter(server.data / STOP_RECORD, server.root.name, unix_s)
    stops = [Standstill('r0', number, 9000 * number, 4000, True, 'obstacle', None, 1.5, 2.5)
             for number in range(1, 10)]
    with record(c1, 100.0) as running:
        running.add(stops[:-1])
        c1.swarm('backup', '--to', share)
    for server in servers:
        server.wipe()
        server.swarm('restore', share)
    with ExitStack() as stack:
        records = [stack.enter_context(record(server, 200.0)) for server in servers]
        records[1].add(stops[-1:])
        for sender in records * 4:
            sync = sender.sync(0.0)
            assert set(sync.stops) <= {stops[-1]}
            for receiver in records:
                receiver.receive(0.0, sync)
        for one in records:
            assert list(all_stops(one.answer, StandstillQuery())) == stops
            assert not one.is_catching_up()


@pytest.fixture
def running_gateway(c1):
    """Return the black box that a gateway holds while it runs."""
    folder = c1.root / GATEWAY / crashes.FOLDER
    folder.mkdir()
    with patch.object(black_box, 'faulthandler'), closing(black_box.BlackBox(
            folder / f'gateway{black_box.SUFFIX}', {'node': 'gateway'})) as box:
        yield box


def test_the_files_of_a_running_gateway_are_not_replaced(c1, archive, running_gateway):
    before = c1.files()
    assert 'stop swarm-gateway' in c1.swarm('restore', archive, '--files-only', status=1)
    assert c1.files() == before


def test_what_a_killed_restore_has_extracted_is_deleted(c1, archive):
    c1.write(f'{GATEWAY}/.swarm-restore-1/users.json', 'half')
    c1.swarm('restore', archive, '--replace')
    assert not list(c1.root.rglob('.swarm-restore-*'))


@pytest.mark.parametrize('is_wiped', [True, False])
def test_gateway_data_goes_where_the_restored_parameters_expect_it(c1, share, is_wiped):
    files = {'etc/fleet/gateway.yaml': 'data_dir: /var/lib/fleet/web/data',
             'var/lib/fleet/web/data/users.json': 'ann', 'var/lib/fleet/web/hooks/wms.json': '7'}
    for name, text in files.items():
        c1.write(name, text)
    c1.swarm('backup', '--to', share)
    if is_wiped:
        c1.wipe()
    c1.swarm('restore', share, '--replace')
    assert {name: (c1.root / name).read_text() for name in files} == files


def test_a_server_that_rejoins_its_cluster_keeps_the_current_voters_and_site(c1, share):
    c1.write('etc/fleet/coordinator.yaml', 'voters: [c1]')
    c1.swarm('backup', '--to', share)
    c1.write('etc/fleet/fleet.env', 'NODE_ID=c1\nFLEET_ID=1\n')
    current = {'etc/fleet/coordinator.yaml': 'join: true', 'etc/fleet/site/site.yaml': 'later'}
    for name, text in current.items():
        c1.write(name, text)
    c1.swarm('restore', share, '--files-only')
    assert {name: (c1.root / name).read_text() for name in current} == current


def test_the_service_can_enter_folders_that_were_restored_with_a_strict_umask(c1, archive):
    c1.wipe()
    umask = os.umask(0o077)
    try:
        c1.swarm('restore', archive)
    finally:
        os.umask(umask)
    assert (c1.root / 'etc/fleet/site').stat().st_mode & 0o777 == 0o755


def test_a_gateway_in_the_top_data_folder_adds_no_sessions_or_journals(c1, share):
    shutil.rmtree(c1.root / GATEWAY)
    c1.write('etc/fleet/gateway.yaml', 'data_dir: /var/lib/fleet')
    for name in ('users.json', 'sessions/1.json'):
        c1.write(f'var/lib/fleet/{name}', name)
    c1.swarm('backup', '--to', share)
    with zipfile.ZipFile(next(share.iterdir())) as opened:
        assert not [name for name in opened.namelist() if 'sessions' in name or 'robots' in name]
    c1.wipe()
    c1.swarm('restore', share)
    assert {'var/lib/fleet/users.json', *KEPT[4:]} <= c1.files().keys() and c1.log().members()


def test_an_archive_with_much_more_history_is_pointed_out(servers, c1, share):
    StandstillWriter(c1.data / STOP_RECORD, 'c1', 100.0).close()
    for server in servers[:2]:
        server.swarm('backup', '--to', share)
    richer, = share.glob('*-c1-*')
    assert f'{richer.name} has much more history' in servers[2].swarm('restore', share)
    assert 'more history' not in servers[2].swarm('restore', richer, '--replace')
    assert (servers[2].data / STOP_RECORD).exists()
