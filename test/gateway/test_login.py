# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Local users, sessions and the tokens of identity providers, over HTTP."""

import asyncio
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import io
import json
import threading

from gateway_rig import GatewayRig, problem_of, raw_problem
import jwt
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.login import passwords, users
from robot_swarm_orch.gateway.login.sessions import Session, Sessions
from robot_swarm_orch.gateway.middleware.claims import ClaimRules, is_name, loggable
from robot_swarm_orch.gateway.middleware.keys import load_keys, make_key, public_part
from robot_swarm_orch.gateway.middleware.proxies import Proxies
from robot_swarm_orch.gateway.settings import GatewayConfig
from virtual_fleet import SITE, VirtualFleet

PASSWORD = 'correct horse'
CONNECT = {'type': 'websocket.connect'}
RSA = make_key('rsa', 'RS256')


@pytest.fixture(scope='module')
def fleet():
    """Return the fleet behind all gateways here."""
    return VirtualFleet()


@pytest.fixture
def user(tmp_path, monkeypatch, capsys):
    """Return what runs `swarm user` with cheap hashes, and returns (exit code, output)."""
    monkeypatch.setattr(users, 'COST', (10, 1, 1))

    def run(*words, typed=PASSWORD):
        monkeypatch.setattr('sys.stdin', io.StringIO(f'{typed}\n'))
        code = main(['user', *words, '--data-dir', str(tmp_path)])
        return code, ''.join(capsys.readouterr())
    assert run('add', 'ann', '--role', 'operator')[0] == 0
    return run


@pytest.fixture
def start(tmp_path, fleet, user):
    """Return what starts a gateway that requires a login; all of them share a data_dir."""
    rigs = []

    def started(**options):
        rigs.append(GatewayRig(tmp_path, fleet, keys=(), **{
            'login': True, 'data_dir': str(tmp_path), 'pages': False, 'desk': False, **options}))
        return rigs[-1]
    yield started
    for rig in rigs:
        rig.close()


def attempt(rig, name='ann', password=PASSWORD, address='10.0.0.1'):
    """Return the response to a sign-in."""
    return rig.call('POST', '/session', json={'name': name, 'password': password},
                    headers={'X-Forwarded-For': address})


def sign_in(rig, **credentials):
    """Return the headers of a browser that has signed in."""
    headers = {'Cookie': attempt(rig, **credentials).headers['Set-Cookie'].partition(';')[0]}
    return {**headers,
            'X-CSRF-Token': rig.call('GET', '/me', headers=headers).headers['X-CSRF-Token']}


def role_of(rig, headers):
    """Return the role of a session after the gateway's next poll, None if it has ended."""
    rig.run(rig.gateway.login.reload())
    return rig.call('GET', '/me', headers=headers).json().get('role')


def test_users_are_added_listed_changed_and_removed(user, tmp_path):
    user('add', 'bob')
    stored = users.read_users(tmp_path / 'users.json')
    assert stored['ann'].password_hash != stored['bob'].password_hash, 'salted'
    assert PASSWORD not in (tmp_path / 'users.json').read_text()
    assert (tmp_path / 'users.json').stat().st_mode & 0o077 == 0
    user('change', 'bob', '--role', 'admin')
    assert user('list') == (0, 'ann  operator\nbob  admin\n')
    user('remove', 'ann')
    for words, typed, reason in (
            (('add', 'bob'), PASSWORD, 'already has'), (('add', 'a b'), PASSWORD, 'user name'),
            (('add', 'eve'), 'short', '10 to 256'), (('remove', 'bobb'), '', "mean 'bob'"),
            (('change', 'bob'), '', 'nothing to change')):
        code, said = user(*words, typed=typed)
        assert code != 0 and reason in said
    assert user('list') == (0, 'bob  admin\n')


def test_a_session_follows_its_user_and_ends_with_a_new_password_or_removal(start, user, tmp_path):
    rig = start()
    first = sign_in(rig)
    user('change', 'ann', '--role', 'admin')
    assert role_of(rig, first) == 'admin'
    good = (tmp_path / 'users.json').read_text()
    (tmp_path / 'users.json').write_text('{')
    assert role_of(rig, first) == 'admin' and 'users.json' in rig.gateway.trouble
    (tmp_path / 'users.json').write_text(good)
    user('change', 'ann', '--password', typed='another password')
    assert role_of(rig, first) is None and not rig.gateway.trouble
    second = sign_in(rig, password='another password')
    user('remove', 'ann')
    assert role_of(rig, second) is None and 'nobody can sign in' in rig.gateway.trouble
    user('add', 'ann', typed='another password')
    assert role_of(rig, second) is None


def test_gateways_with_one_data_dir_share_sign_ins_and_logouts(start, tmp_path):
    one, other = start(), start()
    headers = sign_in(one)
    stored, = (tmp_path / 'sessions').iterdir()
    assert headers['Cookie'].partition('=')[2] not in stored.name + stored.read_text()
    (tmp_path / 'sessions' / 'damaged.json').write_text('[')
    assert role_of(other, headers) == 'operator'
    assert problem_of(other.call('DELETE', '/session', headers={
        'Cookie': headers['Cookie']})) == 'csrf'
    assert other.call('DELETE', '/session', headers=headers).status_code == 204
    assert role_of(one, headers) is None and not stored.exists()


def test_an_administrator_ends_the_sessions_of_one_user(start, user):
    user('add', 'bob')
    rig = start()
    browsers = [sign_in(rig), sign_in(rig), sign_in(rig, name='bob')]
    assert user('logout', 'ann') == (0, 'ended 2 sessions of ann\n')
    assert [role_of(rig, headers) for headers in browsers] == [None, None, 'viewer']
    assert user('logout', 'ann')[0] != 0
    assert {rig.call('GET', '/me', headers=browsers[0]).status_code for _ in range(30)} == {401}


def test_a_disk_that_cannot_be_written_prevents_neither_sign_in_nor_logout(start, tmp_path):
    (tmp_path / 'sessions').write_text('not a directory')
    rig = start()
    headers = sign_in(rig)
    assert role_of(rig, headers) == 'operator' and 'data_dir' in rig.gateway.trouble
    rig.call('DELETE', '/session', headers=headers)
    assert role_of(rig, headers) is None


def test_an_expired_session_can_only_stop_and_only_for_a_while(start):
    rig = start(session_s=100.0)
    headers = sign_in(rig)
    rig.now_s += 101.0
    assert [rig.call('POST', path, headers=headers).status_code
            for path in ('/fleet/pause', '/emergency-stop/release', '/emergency-stop')
            ] == [401, 401, 200]
    rig.now_s += 100.0
    assert rig.call('POST', '/emergency-stop', headers=headers).status_code == 401
    assert role_of(rig, headers) is None


def test_a_session_is_deleted_only_once_a_steady_clock_confirms_its_expiry(tmp_path):
    steady_s = [0.0]
    sessions = Sessions(tmp_path, lambda: steady_s[0])
    cookie = sessions.add(Session('ann', 'admin', '', '', 1100.0, 1200.0))

    def is_kept(wall_s, later_s):
        steady_s[0] += later_s
        asyncio.run(sessions.synchronize(wall_s))
        return sessions.get(cookie) is not None or any(tmp_path.iterdir())
    assert is_kept(1e9, 1.0) and is_kept(1e9, 60.0) and is_kept(1062.0, 1.0)
    assert is_kept(1201.0, 139.0) and is_kept(1400.0, 199.0) and not is_kept(1401.0, 1.0)


def test_streams_need_the_csrf_token_and_the_origin_and_end_with_the_session(start):
    rig = start()
    headers = sign_in(rig)
    cookie = (b'cookie', headers['Cookie'].encode())
    csrf = (b'sec-websocket-protocol', f'swarm.v1, csrf.{headers["X-CSRF-Token"]}'.encode())
    foreign = (b'origin', b'https://other.example')
    for given, kind in (([cookie], 'csrf'), ([cookie, csrf, foreign], 'foreign-origin')):
        assert raw_problem(rig.raw([CONNECT], path='/ws', kind='websocket', headers=given)) == (
            403, kind)
    assert problem_of(rig.call('POST', '/session', headers=[foreign], json={
        'name': 'ann', 'password': PASSWORD})) == 'foreign-origin'
    known = dict(rig.gateway.login.users)

    def remove_user():
        rig.gateway.login.users.clear()
        rig.gateway.hub._tell('order', {'secret': 1})
    answers = rig.raw([CONNECT, 0.01, remove_user], path='/ws', kind='websocket',
                      headers=[cookie, csrf],
                      until=lambda answers: answers[-1]['type'] == 'websocket.close')
    assert answers[-1]['code'] == 4001 and 'secret' not in str(answers)
    rig.gateway.login.users.update(known)
    answers = rig.raw([{'type': 'http.request'}, 0.01, remove_user], path='/events',
                      headers=[cookie], until=lambda sent: sent[-1].get('more_body') is False)
    assert answers[0]['status'] == 200 and 'secret' not in str(answers)
    assert rig.gateway.gate.streams.total == 0


def test_guessing_is_limited_without_locking_the_user_out_elsewhere(start):
    rig = start(proxies=['127.0.0.0/8'])
    assert {attempt(rig).status_code for _ in range(8)} == {204}, 'successes do not count'
    assert attempt(rig, 'nobody').json() == attempt(rig, password='wrong').json()
    guesses = [attempt(rig, password='wrong').status_code for _ in range(40)]
    assert guesses == [401] * 4 + [429] * 36
    assert int(attempt(rig).headers['Retry-After']) > 1
    assert attempt(rig, address='10.0.0.2').status_code == 204
    assert 429 in [attempt(rig, f'user{n}', address='10.0.0.3').status_code for n in range(22)]
    assert 429 in [attempt(rig, 'bob', address=f'10.0.1.{n}').status_code for n in range(32)]


def test_a_stop_is_served_while_passwords_wait_to_be_hashed(start, monkeypatch):
    rig, go_on = start(), threading.Event()
    headers = sign_in(rig)
    monkeypatch.setattr(passwords, 'is_password', lambda *_: not go_on.wait(60.0))
    waiting = [rig.loop.create_task(rig._call('POST', '/session', {}, {
        'json': {'name': f'user{n}', 'password': 'wrong'}})) for n in range(9)]
    try:
        done, _ = rig.run(asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED))
        assert done.pop().result().status_code == 429, 'the queue is bounded'
        assert rig.call('POST', '/emergency-stop', headers=headers).status_code == 200
        assert sum(not task.done() for task in waiting) == 8
    finally:
        go_on.set()
    rig.run(asyncio.wait(waiting))


@pytest.fixture
def key_server():
    """Return a server of a key set, which responds only while `is_up` is set."""
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            server.fetches += 1
            server.is_up.wait(60.0)
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps({'keys': server.keys}).encode())
    server = ThreadingHTTPServer(('127.0.0.1', 0), Handler)
    server.fetches, server.keys, server.is_up = 0, [], threading.Event()
    server.url = f'http://127.0.0.1:{server.server_port}/keys'
    threading.Thread(target=server.serve_forever, args=(0.02,)).start()
    yield server
    server.is_up.set()
    server.shutdown()
    server.server_close()


def entra_token(rig, key=RSA, **claims):
    """Return a token with the claims that Entra ID uses."""
    return jwt.encode({
        'iss': 'swarm', 'aud': SITE.name, 'sub': '_x-9Qk', 'iat': int(rig.now_s), 'uti': 'AbC',
        'exp': int(rig.now_s) + 600, 'preferred_username': 'kim@plant.example',
        'roles': ['Other', 'viewer', 'operator'], **claims},
        jwt.PyJWK(key, key['alg']).key, key['alg'], {'kid': key['kid']})


def test_keys_are_fetched_for_a_new_kid_but_never_on_the_path_of_a_stop(start, key_server, fleet):
    rig, later = start(jwks_url=key_server.url), make_key('later', 'ES256')
    secret = make_key('published', 'HS256')
    key_server.keys = ['junk', {'kty': 'AKP', 'kid': 'new'}, secret,
                       {**public_part(RSA), 'alg': None}]
    key_server.is_up.set()
    assert rig.call('GET', '/me', token=entra_token(rig, role='admin')).json().items() >= {
        'name': 'kim@plant.example', 'role': 'operator'}.items()
    for token in (entra_token(rig, secret), entra_token(rig, later), entra_token(rig, roles=[]),
                  entra_token(rig, iss='other')):
        assert rig.call('GET', '/me', token=token).status_code == 401
    assert key_server.fetches == 1, 'unknown keys do not cause a flood of fetches'

    key_server.is_up.clear()
    key_server.keys = [public_part(later)]
    fleet.cluster.run(5.1)
    old, new = entra_token(rig), entra_token(rig, later)
    assert [rig.call('POST', '/emergency-stop', token=token).status_code
            for token in (new, old)] == [401, 200]
    fetch = rig.gateway.login.provider.refresh(1e9)
    assert not fetch.done()
    key_server.is_up.set()
    rig.run(fetch)
    assert [rig.call('GET', '/me', token=token).status_code for token in (new, old)] == [200, 401]


def test_a_key_file_may_have_rsa_keys_and_unsupported_ones(start, tmp_path, caplog):
    assert set(public_part(RSA)) == {'kty', 'n', 'e', 'kid', 'alg', 'use'}
    path = tmp_path / 'set.json'
    path.write_text(json.dumps({'keys': [
        {**public_part(RSA), 'kid': 'enc', 'use': 'enc'}, public_part(RSA),
        {**public_part(RSA), 'kid': 'ps', 'alg': 'PS256'}]}))
    assert list(load_keys(str(path))) == ['rsa'] and caplog.text.count('is skipped') == 2
    rig = start(config=GatewayConfig(keys_file=str(path), desk=False, pages=False))
    admin = entra_token(rig, roles='admin')
    assert [rig.call('POST', '/emergency-stop/release', token=admin).status_code
            for _ in range(2)] == [200, 401], 'uti identifies a used token'


@pytest.mark.parametrize('path, claims, role', [
    ('resource_access.fleet.example.roles',
     {'resource_access': {'fleet': 1, 'fleet.example': {'roles': ['lead', 'shift']}}}, 'admin'),
    ('https://plant.example/roles', {'https://plant.example/roles': 'shift'}, 'operator'),
    ('roles', {'roles': ['admin', {'lead': 1}, None]}, None), ('a.b', {'a': ['b']}, None)])
def test_the_highest_mapped_role_counts(path, claims, role):
    assert ClaimRules(path, ('lead=admin', 'shift=operator')).role(claims) == role


def test_names_that_the_log_cannot_hold_stay_distinct():
    names = [loggable(name) for name in ('jörg', 'järg', 'j_rg', '\n', '\ud800', 'x' * 99)]
    assert all(map(is_name, names)) and len(set(names)) == len(names)


@pytest.mark.parametrize('peer, forwarded, client', [
    ('10.0.0.1', b'192.0.2.9, 192.0.2.1, 10.0.0.2', '192.0.2.1'),
    ('192.0.2.1', b'192.0.2.9', '192.0.2.1'), ('10.0.0.1', b'junk', '10.0.0.1'),
    ('10.0.0.1', b'192.0.2.1:51234, 10.0.0.2:443', '192.0.2.1'),
    ('10.0.0.1', b'[2001:db8::1]:51234', '2001:db8::1'),
    ('10.0.0.1', b'[2001:db8::1]', '2001:db8::1'),
    ('10.0.0.1', b'2001:db8::1:80', '2001:db8::1:80'),
    ('::ffff:10.0.0.1', b'::ffff:192.0.2.1', '192.0.2.1'),
    ('10.0.0.1', b'192.0.2.1:http', '10.0.0.1')])
def test_only_trusted_proxies_name_the_client(peer, forwarded, client):
    scope = {'client': (peer, 1), 'headers': [(b'x-forwarded-for', forwarded)]}
    assert Proxies(['10.0.0.0/24']).resolved(scope)['client'][0] == client


@pytest.mark.parametrize('wrong, words', [
    ({'oidc_issuer': 'http://sso.example'}, 'https'), ({'jwks_url': 'https://['}, 'https'),
    ({'oidc_client_id': 'console'}, 'public_url'), ({'public_url': '/fleet'}, 'public_url'),
    ({'role_names': ['lead=root']}, 'VALUE=ROLE'), ({'proxies': ['nginx']}, 'IP address')])
def test_a_login_setting_that_cannot_work_is_rejected(wrong, words):
    with pytest.raises(ConfigError, match=words):
        replace(GatewayConfig(login=True, address='0.0.0.0'), **wrong)


def test_a_user_signs_in_while_the_disk_hangs(start, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.gateway.login.authenticator._DISK_WAIT_S', 0.01)
    rig, recovered = start(), threading.Event()
    sessions = rig.gateway.login.sessions
    exchange = sessions._exchange
    monkeypatch.setattr(sessions, '_exchange', lambda *a: recovered.wait(60.0) and exchange(*a))
    try:
        headers = sign_in(rig)
    finally:
        recovered.set()
    assert role_of(rig, headers) == role_of(start(), headers) == 'operator'


def test_a_viewer_changes_the_own_password_by_giving_the_current_one(start, user):
    user('add', 'bob')
    rig, notes = start(), []
    rig.gateway.gate.keep_note = lambda caller, what, _: notes.append((caller.subject, what))
    bob, elsewhere, ann = sign_in(rig, name='bob'), sign_in(rig, name='bob'), sign_in(rig)

    def change(current, new='another password', headers=bob):
        return rig.call('POST', '/me/password', headers=headers,
                        json={'current_password': current, 'password': new})
    assert problem_of(change('a guess')) == 'forbidden'
    assert problem_of(change(PASSWORD, 'short')) == 'invalid'
    assert role_of(rig, bob) == 'viewer' and not notes
    assert change(PASSWORD).status_code == 204
    assert [role_of(rig, one) for one in (bob, elsewhere, ann)] == [None, None, 'operator']
    assert notes == [('bob', 'set the password of bob')]
    assert problem_of(attempt(rig, 'bob')) == 'wrong-password'
    assert role_of(rig, sign_in(rig, name='bob', password='another password')) == 'viewer'
    guesses = [problem_of(change('a guess', headers=ann)) for _ in range(8)]
    assert 'too-many-requests' in guesses
