# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real Kubernetes control plane on loopback; tests report pod status in place of kubelets."""

from contextlib import ExitStack
from functools import cached_property
import json
import os
import secrets
import socket
import ssl
import subprocess
import time

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
import httpx

PATIENCE_S = 180.0
CONTROLLERS = ('statefulset,disruption,serviceaccount,resourcequota,endpointslice,'
               'persistentvolume-binder')


def until(condition, what):
    """Return the first true result of a function."""
    deadline_s = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        assert time.monotonic() < deadline_s, f'timed out: {what}'
        time.sleep(0.2)
    return result


def free_ports(count):
    """Return different ports that are not in use."""
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]
                for _ in range(count)]


class ControlPlane(ExitStack):
    """etcd, API server, controller manager and scheduler; they end with the context."""

    def __init__(self, tools, folder):
        """Take the folder of the programs, and an empty one for their files."""
        super().__init__()
        self._tools, self._folder, self._servers = tools, folder, {}
        self._token, self._ports = secrets.token_hex(16), free_ports(3)
        self.environment = {'PATH': f'{tools}{os.pathsep}{os.defpath}', 'HOME': str(folder),
                            'KUBECONFIG': str(folder / 'kubeconfig'),
                            'GOGC': '400'}  # Go collects garbage less often

    def start(self):
        """Start the servers, and wait until the API is ready."""
        folder, token = self._folder, self._token
        client, peer, port = self._ports
        (folder / 'tokens.csv').write_text(f'{token},admin,1,system:masters\n')
        (folder / 'accounts.key').write_bytes(ec.generate_private_key(
            ec.SECP256R1()).private_bytes(
                serialization.Encoding.PEM, serialization.PrivateFormat.TraditionalOpenSSL,
                serialization.NoEncryption()))
        (folder / 'kubeconfig').write_text(json.dumps({
            'apiVersion': 'v1', 'kind': 'Config', 'current-context': 'test',
            'clusters': [{'name': 'test', 'cluster': {
                'server': f'https://127.0.0.1:{port}', 'certificate-authority': 'apiserver.crt'}}],
            'users': [{'name': 'test', 'user': {'token': token}}],
            'contexts': [{'name': 'test', 'context': {'cluster': 'test', 'user': 'test'}}]}))
        etcd = f'http://127.0.0.1:{client}'
        self._serve('etcd', '--data-dir=etcd', f'--listen-client-urls={etcd}',
                    f'--advertise-client-urls={etcd}',
                    f'--listen-peer-urls=http://127.0.0.1:{peer}')
        self._serve('kube-apiserver', f'--etcd-servers={etcd}', '--bind-address=127.0.0.1',
                    '--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none',
                    f'--secure-port={port}', '--cert-dir=.', '--token-auth-file=tokens.csv',
                    '--authorization-mode=RBAC', '--service-cluster-ip-range=10.96.0.0/24',
                    '--service-account-issuer=test', '--service-account-key-file=accounts.key',
                    '--service-account-signing-key-file=accounts.key',
                    '--disable-admission-plugins=TaintNodesByCondition')
        until(self._is_ready, 'the API server')
        common = ('--kubeconfig=kubeconfig', '--leader-elect=false', '--secure-port=0')
        self._serve('kube-controller-manager', *common, f'--controllers={CONTROLLERS}')
        self._serve('kube-scheduler', *common)

    def _serve(self, program, *arguments):
        with open(self._folder / f'{program}.log', 'w') as log:
            server = subprocess.Popen([self._tools / program, *arguments], cwd=self._folder,
                                      env=self.environment, stdout=log, stderr=log)
        self._servers[program] = server
        self.callback(server.wait)
        self.callback(server.kill)

    def _assert_running(self):
        for program, server in self._servers.items():
            assert server.poll() is None, (self._folder / f'{program}.log').read_text()[-2000:]

    def _is_ready(self):
        try:
            return (self._folder / 'apiserver.key').exists() and self.request('GET', '/readyz')
        except httpx.HTTPError:
            return False
        finally:
            self._assert_running()

    @cached_property
    def _http(self):
        return self.enter_context(httpx.Client(
            base_url=f'https://127.0.0.1:{self._ports[-1]}', timeout=PATIENCE_S, trust_env=False,
            verify=ssl.create_default_context(cafile=self._folder / 'apiserver.crt'),
            headers={'Authorization': f'Bearer {self._token}'}))

    def request(self, method, path, **options):
        """Call the API, which costs a fraction of starting kubectl; return the response."""
        self._assert_running()
        response = self._http.request(method, path, **options)
        response.raise_for_status()
        return response

    def run(self, *arguments, body=None):
        """Run kubectl; return the completed process."""
        self._assert_running()
        return subprocess.run([self._tools / 'kubectl', *arguments], input=json.dumps(body),
                              env=self.environment, capture_output=True, text=True, check=False)

    def kubectl(self, *arguments, body=None):
        """Run kubectl, which must succeed; return its output."""
        done = self.run(*arguments, body=body)
        assert done.returncode == 0, done.stderr
        return done.stdout
