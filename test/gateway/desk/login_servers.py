# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Third-party servers on loopback for the login tests: an OpenID provider and nginx."""

from contextlib import contextmanager
import json
from pathlib import Path
import shutil
import socket
import subprocess
import time

import httpx
import pytest
from robot_swarm_orch.gateway.middleware.keys import make_key

ROOT = Path(__file__).resolve().parents[3]
LIBRARY = ROOT / '.swarm' / 'desk' / 'node_modules' / 'oidc-provider' / 'lib' / 'index.js'
CLIENT_SECRET = 'a+b c/d~'
ACCOUNTS = {
    'kim': {'preferred_username': 'kim@plant.example',
            'realm_access': {'roles': ['offline_access', 'shift']}},
    'odd': {'preferred_username': '<img src=x> Jörg', 'realm_access': {'roles': ['shift']}},
    'guest': {'preferred_username': 'guest', 'realm_access': {'roles': ['admin']}}}


def free_port():
    """Return a port that nobody listens on."""
    with socket.create_server(('127.0.0.1', 0)) as probe:
        return probe.getsockname()[1]


def _started(command, port, log):
    """Start a server, and return its process once it listens."""
    with open(log, 'wb') as output:
        process = subprocess.Popen(command, stdout=output, stderr=output)
    until_s = time.monotonic() + 120.0
    while process.poll() is None and time.monotonic() < until_s:
        with socket.socket() as probe:
            if probe.connect_ex(('127.0.0.1', port)) == 0:
                return process
        time.sleep(0.05)
    process.kill()
    raise AssertionError(f'{command[0]} did not start: {log.read_text()}')


class OpenIdProvider:
    """npm's oidc-provider. As `localhost`, it is another site than a gateway on 127.0.0.1."""

    def __init__(self, folder):
        """Choose a port and a key; `start` runs it."""
        if not LIBRARY.is_file():
            pytest.skip('oidc-provider is not installed: ./swarm setup desk')
        self._folder, self._port, self._process = folder, free_port(), None
        self.issuer = f'http://localhost:{self._port}'
        self.key, self.redirect_uris = make_key('first', 'RS256'), []

    def start(self):
        """Run it with `key`, beside a key for encryption and one of an unsupported algorithm."""
        if self._process is not None and self._process.poll() is None:
            return
        others = [{**make_key('enc', 'RS256'), 'use': 'enc', 'alg': 'RSA-OAEP'},
                  {**make_key('ps', 'RS256'), 'alg': 'PS512'}]
        settings = self._folder / 'provider.json'
        settings.write_text(json.dumps({
            'library': str(LIBRARY), 'port': self._port, 'accounts': ACCOUNTS,
            'redirectUris': self.redirect_uris,
            'keys': [{name: value for name, value in key.items() if name != 'key_ops'}
                     for key in (*others, self.key)]}))
        self._process = _started(
            ['node', Path(__file__).with_name('openid_provider.mjs'), settings], self._port,
            self._folder / 'provider.log')

    def stop(self):
        """End it."""
        if self._process is not None:
            self._process.terminate()
            self._process.wait()

    def api_token(self, audience):
        """Return an access token of the client `wms`."""
        answer = httpx.post(f'{self.issuer}/token', auth=('wms', 'wms'), data={
            'grant_type': 'client_credentials', 'resource': audience})
        assert answer.status_code == 200, answer.text
        return answer.json()['access_token']


@contextmanager
def nginx(folder, port, gateway_port, certificate, key):
    """Run nginx with deploy/nginx.conf, in which only the ports and TLS files are replaced."""
    program = shutil.which('nginx') or shutil.which('nginx', path='/usr/sbin')
    if not program:
        pytest.skip('nginx is not installed: apt install nginx')
    site = (ROOT / 'deploy' / 'nginx.conf').read_text()
    for shipped, own in (('listen 443', f'listen 127.0.0.1:{port}'), (':8080', f':{gateway_port}'),
                         ('/etc/fleet/tls/cert.pem', certificate),
                         ('/etc/fleet/tls/key.pem', key)):
        assert shipped in site
        site = site.replace(shipped, str(own))
    paths = ''.join(f'{kind}_temp_path {folder}/{kind};'
                    for kind in ('client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'))
    (folder / 'nginx.conf').write_text(
        f'daemon off; master_process off; pid {folder}/nginx.pid; error_log stderr; events {{}}\n'
        f'http {{ access_log off; {paths}\n{site}}}')
    process = _started([program, '-e', 'stderr', '-c', folder / 'nginx.conf'], port,
                       folder / 'nginx.log')
    try:
        yield
    finally:
        process.terminate()
        process.wait()
