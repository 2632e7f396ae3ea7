# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The folders that `swarm init` writes, and how commands find an installed one."""

from contextlib import suppress
from datetime import datetime, timedelta, timezone
import errno
import io
import os
from pathlib import Path
import re
import shutil
import ssl
from unittest import mock

import pytest
import unit_files
import yaml

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli import main, parser  # noqa: E402,I100
from robot_swarm_orch.cli.administer import roster_delivery  # noqa: E402
from robot_swarm_orch.cli.installed import use_installation  # noqa: E402
from robot_swarm_orch.cli.provisioning import tls  # noqa: E402
from robot_swarm_orch.gateway.login import users  # noqa: E402
from robot_swarm_orch.gateway.settings import default_data_dir  # noqa: E402
from robot_swarm_orch.maps.map_file import read_floor  # noqa: E402
from robot_swarm_orch.network.security.key_files import KeyFiles  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.util.installation import find_installation  # noqa: E402

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
MACHINES, PASSWORD = Path('fleet/machines'), 'correct horse'
SITE = 'name: plant\nnodes: {a: [0, 0], b: [9, 0]}\nedges: [[a, b]]\nplaces: {p: [parking, a]}\n'
FIRST = 'init site.yaml --servers 10.0.0.1 10.0.0.2 three.example --robots r001 r002 --domain 21'


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(users, 'COST', (10, 1, 1))
    monkeypatch.setattr(os, 'fsync', lambda _: None)
    Path('site.yaml').write_text(SITE)


@pytest.fixture(autouse=True)
def contacted(monkeypatch):
    """Return the servers that a roster was sent to. Their addresses are made up, so none is."""
    servers = []

    def unreachable(relay, newest):
        servers.append(relay)
        raise OSError(errno.ENETUNREACH, 'Network is unreachable')
    monkeypatch.setattr(roster_delivery, 'exchange', unreachable)
    return servers


def swarm(line, on=None, password=PASSWORD):
    """Run a command, on a machine if one is named; return its exit status."""
    with mock.patch.dict(os.environ, {'SWARM_ROOT': str(MACHINES / on)} if on else {}), \
            mock.patch('sys.stdin', io.StringIO(password)):
        return main(line.split())


def contents(folder=MACHINES, pattern='*'):
    return {path: path.read_bytes() for path in folder.rglob(pattern) if path.is_file()}


def parameters(machine, name):
    path = MACHINES / machine / f'etc/fleet/{name}.yaml'
    return yaml.safe_load(path.read_text())['/**']['ros__parameters']


def parameter_file(name, section='/**', **values):
    Path(name).write_text(yaml.safe_dump({section: {'ros__parameters': values}}))


def keys_of(machine):
    return KeyFiles(str(MACHINES / machine / 'etc/fleet/keys'), 'plant', [machine])


@pytest.mark.parametrize('words, status, advice', [
    ('--servers 10.0.0.1 site.yaml', 2, 'before the options'),
    ('site.yaml --servers 10.0.0.1,10.0.0.2', 2, 'not commas'),
    ('map.yaml --servers 10.0.0.1', 2, 'swarm map edit'),
    ('site.yaml --servers localhost', 0, 'cannot reach a server at localhost')])
def test_a_typical_first_attempt_gets_advice(capsys, words, status, advice):
    Path('map.yaml').write_text('image: map.pgm\nresolution: 0.05\n')
    assert swarm(f'init {words}') == status
    assert advice in ''.join(capsys.readouterr())


def test_each_machine_gets_only_its_own_secrets():
    assert swarm(f'{FIRST} --gateways c1 c2') == 0
    keys = contents(pattern='*.key')
    assert len(set(keys.values())) == len(keys) == 12
    assert [path.name for path in keys if 'r001' in path.parts] == ['r001.key']
    hashes = contents(pattern='users.json')
    assert {path.parts[2] for path in hashes} == {'c1', 'c2'}
    assert not any(path.stat().st_mode & 0o077 for path in (*keys, *hashes, Path('fleet')))
    everything = b''.join(contents().values())
    assert everything.count(b'PRIVATE KEY-----') == 4 and PASSWORD.encode() not in everything
    assert Path('fleet/tls/authority.key').read_bytes().splitlines()[1] not in everything
    admin = users.read_users(min(hashes))['admin']
    assert admin.role == 'admin' and users.is_password(PASSWORD, admin.password_hash)


def test_parameter_files_hold_only_what_differs_from_the_defaults():
    parameter_file('all.yaml', speed_mps=0.8, brake_mps2=1.0, pose_source='pose')
    parameter_file('one.yaml', '/r002/edge', pose_source='tf', laser_x_m=0.2)
    assert swarm(f'{FIRST} --params robots=all.yaml r002=one.yaml '
                 f'gateways={ROOT}/config/gateway.yaml') == 0
    common = {'site_file': '/etc/fleet/site/site.yaml', 'fleet_keys': '/etc/fleet/keys'}
    robot = {**common, 'relays': ['10.0.0.1', '10.0.0.2', 'three.example'], 'speed_mps': 0.8}
    assert parameters('r001', 'robot') == {**robot, 'pose_source': 'pose'}
    assert parameters('r002', 'robot') == {**robot, 'laser_x_m': 0.2}
    assert parameters('c3', 'coordinator') == {
        **common, 'require_encryption': True, 'robot.speed_mps': 0.8}
    assert set(parameters('c1', 'gateway')) == {*common, 'login', 'tls_cert_file', 'tls_key_file'}


def test_the_units_are_those_of_the_package_and_have_their_variables(judge):
    assert swarm(f'{FIRST} --discovery servers') == 0
    units = contents(pattern='swarm-*')
    assert {(path.name, data) for path, data in units.items()} == {
        (path.name, path.read_bytes()) for path in ROOT.glob('deploy/systemd/swarm-*')}
    for unit in contents(pattern='*.service'):
        own = dict(word.split('=', 1) for word in unit_files.values(unit, 'Environment'))
        assert unit_files.command(
            unit, {**own, **unit_files.variables(unit.parents[2] / 'fleet/fleet.env')})
    judge('systemd-analyze', 'verify', *{unit.name: unit.resolve() for unit in units}.values())


def test_adding_a_robot_changes_only_the_roster_which_running_nodes_accept(capsys, contacted):
    parameter_file('all.yaml', speed_mps=0.8)
    swarm(f'{FIRST} --params robots=all.yaml')
    before, running = contents(), keys_of('c2')
    assert swarm(FIRST, password='') == 0 and contents() == before
    for given in ('site.yaml', 'all.yaml'):
        Path(given).unlink()
    assert swarm('init --robots r003', password='') == 0
    assert 'Wrote r003 in' in capsys.readouterr().out and not contacted
    assert {path.name for path, data in before.items() if path.read_bytes() != data} == {'roster'}
    assert parameters('r003', 'robot') == parameters('r001', 'robot')
    assert running.look(0.0) and running.ring.roster.of('r003')


def test_removing_a_robot_tells_the_servers_or_says_that_its_key_still_works(capsys, contacted):
    swarm(FIRST)
    capsys.readouterr()
    assert swarm('init --remove r002') == 0
    assert sorted(contacted) == ['10.0.0.1', '10.0.0.2', 'three.example']
    output = capsys.readouterr().out
    assert 'install.sh' not in output and 'still accepts revoked keys' in output
    assert swarm(re.search('`swarm (keys send .*?)`', output)[1]) == 1


def test_only_current_gateways_have_a_tls_key():
    swarm(FIRST)
    assert swarm('init --gateways c2', password='') == 0
    assert not Path('fleet/tls/c1.key').exists() and Path('fleet/tls/c2.key').exists()


def test_a_removed_machine_loses_all_its_keys_and_a_revoked_one_gets_no_new_key(capsys):
    swarm(FIRST)
    swarm('keys revoke r002 --keys fleet/keys')
    assert swarm('init') == 2 and 'r002 was revoked' in capsys.readouterr().err
    assert swarm('init --remove r002 c1 --gateways c2') == 0
    assert sorted(os.listdir(MACHINES)) == ['c2', 'c3', 'r001']
    assert {member.name for member in keys_of('r001').ring.roster.members} == {
        'c2', 'console-c2', 'gateway-c2', 'c3', 'console-c3', 'r001'}


def test_added_servers_cannot_form_a_second_cluster():
    swarm('init site.yaml --servers 10.0.0.1')
    assert swarm('init --servers c1=10.0.0.9') == 0
    assert 'join' not in parameters('c1', 'coordinator')
    assert swarm('init --servers 10.0.0.2 10.0.0.3') == 0
    assert all(parameters(name, 'coordinator')['join'] for name in ('c1', 'c2', 'c3'))


def test_the_maps_of_a_site_go_to_the_servers(tmp_path):
    Path('given/sites').mkdir(parents=True)
    Path('given/hall.pgm').write_bytes(b'P5 2 2 255\n\0\xfe\xfe\xfe')
    Path('given/hall.yaml').write_text(f'image: {tmp_path}/given/hall.pgm\nresolution: 9.0\n')
    Path('given/sites/a.yaml').write_text(SITE + 'building: {map: ../hall.yaml}\n')
    assert swarm(FIRST.replace('site.yaml', 'given/sites/a.yaml')) == 0
    before = contents()
    shutil.rmtree('given')
    assert swarm('init') == 0 and contents() == before
    site = load_site(MACHINES / 'c1/etc/fleet/site/site.yaml')
    assert read_floor(site.building[None].map).free.sum() == 3
    assert load_site(MACHINES / 'r001/etc/fleet/site/site.yaml').hash == site.hash == load_site(
        'site.yaml').hash


@pytest.mark.parametrize('words, values, message', [
    ('--robots ../x', {}, 'not a valid machine name'), ('--robots c2', {}, 'a server and a robot'),
    ('--servers operator=10.0.0.9', {}, 'reserved'), ('--servers 10.0.0.256', {}, 'not an IPv4'),
    ('--servers c4=10.0.0.1', {}, 'two servers'), ('--gateways r001', {}, 'of the servers'),
    ('--remove r01', {}, 'r001'), ('--remap pose', {}, 'FROM:=TO'), ('--admin a/b', {}, 'name'),
    ('--servers N=10.0.0.9', {}, 'a boolean'), ('--servers inf=10.0.0.9', {}, 'a number'),
    ('--remove r001', {}, 'two runs'), ('--remove c2', {}, 'two runs'),
    ('--env NODE_ID=c9', {}, 'cannot set'), ('--env A=$B', {}, 'no quotes'),
    ('--setup setup.bash', {}, 'absolute'), ('--params p.yaml', {}, 'TARGET=YAML'),
    ('--out .', {}, 'not empty'), ('--params robots=p.yaml', {'sped_mps': 1.0}, 'speed_mps'),
    ('--params r001=p.yaml', {'speed_mps': 99.0}, 'p.yaml for the edge node on r001'),
    ('--params robots=p.yaml', {'speed_mps': 'fast'}, 'p.yaml: '),
    ('--params r001=p.yaml', {'section': '/r002/edge', 'speed_mps': 1.0}, 'nothing in it'),
    ('--params coordinators=p.yaml', {'voters': ['c1']}, 'remove voters')])
def test_bad_input_is_explained_and_nothing_is_written(words, values, message, capsys):
    parameter_file('p.yaml', **values)
    assert swarm(f'{FIRST} {words}') == 2
    assert message in capsys.readouterr().err and not Path('fleet').exists()


def test_a_short_password_or_another_site_changes_nothing():
    assert swarm(FIRST, password='short') == 2 and not Path('fleet').exists()
    swarm(FIRST)
    before = contents(Path('fleet'))
    Path('site.yaml').write_text(SITE.replace('plant', 'other'))
    assert swarm(FIRST) == 2 and contents(Path('fleet')) == before


def handshake(authority, path, host):
    """Connect in memory to a server whose identity is in a file."""
    client = ssl.create_default_context(cadata=authority.certificate_pem().decode())
    client.verify_flags |= ssl.VERIFY_X509_STRICT
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(path)
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    ends = client.wrap_bio(down, up, server_hostname=host), server.wrap_bio(up, down, True)
    for end in ends:
        with suppress(ssl.SSLWantReadError):
            end.do_handshake()
    ends[0].do_handshake()


@pytest.mark.parametrize('host', ['10.0.0.1', 'fleet.example'])
def test_the_certificate_authority_counts_only_for_the_servers(host):
    now, path = datetime.now(timezone.utc), Path('server.key')
    authority = tls.authority(Path('ca.key'), 'plant', [host], now)
    tls.server(path, host, authority, now)
    handshake(authority, path, host)
    for other in ('10.0.0.2', 'bank.example'):
        tls.server(path, other, authority, now)
        with pytest.raises(ssl.SSLCertVerificationError, match='permitted subtree'):
            handshake(authority, path, other)


def test_a_certificate_is_renewed_in_its_last_year_by_the_same_authority():
    def after(days):
        now = datetime(2030, 1, 1, tzinfo=timezone.utc) + timedelta(days)
        authority = tls.authority(Path('ca.key'), 'plant', ['a'], now)
        return authority.certificate, tls.server(Path('a.key'), 'a', authority, now).expires
    first, same, renewed = after(0), after(400), after(500)
    assert first == same and renewed == (first[0], first[1] + timedelta(500))


def test_commands_find_site_domain_key_discovery_and_data_but_simulations_do_not():
    swarm(f'{FIRST} --discovery servers --env RMW_IMPLEMENTATION=rmw_fastrtps_cpp')
    root = (MACHINES / 'c3').absolute()
    with mock.patch.dict(os.environ, {'SWARM_ROOT': str(root)}, clear=True):
        use_installation('demo')
        assert len(os.environ) == 1
        use_installation('estop')
        assert os.environ['ROS_DOMAIN_ID'] == '21'
        assert os.environ['RMW_IMPLEMENTATION'] == 'rmw_fastrtps_cpp'
        assert os.environ['ROS_DISCOVERY_SERVER'] == '10.0.0.1:11811;10.0.0.2:11811'
        assert os.environ['SWARM_KEYS'] == f'{root}/etc/fleet/keys/operator.key'
        assert parser('estop').parse_args(['estop']).site == 'plant'
        data = parser('replay').parse_args(['replay']).data
        assert data == f'{root}/var/lib/fleet/coordinator_c3'
        assert 'SWARM_KEYS' not in find_installation().command_variables({'SWARM_KEYS': 'ann.key'})


def test_users_are_added_where_the_gateway_reads_them(capsys):
    swarm(FIRST)
    assert swarm('user add ann', on='c1') == 0
    assert 'ann' in users.read_users(MACHINES / 'c1/var/lib/fleet/gateway/users.json')
    assert swarm('user add bob', on='c2') == 2 and 'no gateway' in capsys.readouterr().err


def test_gateway_data_of_an_earlier_release_stays_in_use(tmp_path, monkeypatch):
    Path('etc/fleet').mkdir(parents=True)
    for shipped in ('deploy/systemd/fleet.env', 'config/gateway.yaml'):
        shutil.copy(ROOT / shipped, 'etc/fleet')
    found = find_installation({'SWARM_ROOT': '.'})
    monkeypatch.setenv('ROS_HOME', str(found.state_dir / '.ros'))
    new = found.state_dir / 'gateway'
    assert found.gateway_data is None and default_data_dir('plant', new) == new
    for folder in (default_data_dir('plant'), new):
        folder.mkdir(parents=True)
        assert found.gateway_data == default_data_dir('plant', new) == folder
    parameter_file('etc/fleet/gateway.yaml', data_dir='/srv/own')
    assert found.gateway_data == tmp_path / 'srv/own'


def test_a_discovery_server_does_not_look_up_its_own_name():
    swarm('init site.yaml --servers one.example 10.0.0.2 --discovery servers')
    assert [unit_files.variables(MACHINES / name / 'etc/fleet/fleet.env')['DISCOVERY_ADDRESS']
            for name in ('c1', 'c2')] == ['0.0.0.0', '10.0.0.2']
