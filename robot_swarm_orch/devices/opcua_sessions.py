# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Opens sessions with an OPC UA server, and says what to do when that fails."""

import asyncio
from contextlib import asynccontextmanager, suppress
import logging
from pathlib import Path
from typing import AsyncIterator, Mapping, Optional, Sequence
from urllib.parse import urlsplit

from asyncua import Client, ua
from asyncua.crypto import security_policies
from cryptography import x509
from robot_swarm_orch.config import check
from robot_swarm_orch.devices.opcua_certificates import (
    APPLICATION_NAME, distrust, Identity, own_identity, read_identity, thumbprint)
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.text_files import read_text

_PORT = 4840
_ANSWER_S = 10.0  # a small PLC computes for seconds to open a secure channel
_GOODBYE_S = 0.5
# A PLC has few sessions, and keeps that of a broken connection for this long.
_SESSION_MS = 30_000
_MODES = {'encrypt': ua.MessageSecurityMode.SignAndEncrypt, 'sign': ua.MessageSecurityMode.Sign,
          'none': ua.MessageSecurityMode.None_}
_POLICIES = (security_policies.SecurityPolicyAes256Sha256RsaPss,  # the strongest first
             security_policies.SecurityPolicyBasic256Sha256,
             security_policies.SecurityPolicyAes128Sha256RsaOaep)
_LOGIN_ERRORS = ('BadUserAccessDenied', 'BadIdentityToken')
# A server need not tell a stranger why, and most answer with the first of these.
_CERTIFICATE_ERRORS = ('BadSecurityChecksFailed', 'BadCertificate')

# The library would print each failed attempt; the device node logs a fault once.
logging.getLogger('asyncua').addHandler(logging.NullHandler())


class Rejected(Exception):
    """The server answers, but there is no session until a person has done what the text says."""


class Sessions:
    """Opens sessions with the server of a device table."""

    def __init__(self, server: Mapping[str, Json], data_dir: str):
        """Read the password and the client certificate, or make one; raises ConfigError."""
        address = urlsplit(server['url'])
        self._host, self._port = str(address.hostname), address.port or _PORT
        self.url = server['url'] if address.port else address._replace(
            netloc=f'{address.netloc.rstrip(":")}:{_PORT}').geturl()
        self._server, self._security = server, server.get('security', 'encrypt')
        self._folder = Path(data_dir, 'opcua').absolute() if data_dir else None
        self._password = read_text(server['password_file'], 'password file').strip() if (
            'password_file' in server) else ''
        self._identity = None if self._security == 'none' else self._find_identity()

    def _find_identity(self) -> Identity:
        if 'cert_file' in self._server:
            return read_identity(Path(self._server['cert_file']), Path(self._server['key_file']))
        check(self._folder is not None, 'OPC UA needs a client certificate: set the parameter '
              'data_dir to have one made there, or cert_file and key_file in the device table')
        assert self._folder
        return own_identity(self._folder)

    @asynccontextmanager
    async def session(self) -> AsyncIterator[Client]:
        """Yield a client that is logged in; raises Rejected, or the error of the network."""
        client = Client(self.url, timeout=_ANSWER_S, watchdog_intervall=_ANSWER_S)
        client.name = client.description = APPLICATION_NAME
        client.session_timeout = _SESSION_MS
        if 'user' in self._server:
            client.set_user(self._server['user'])
            client.set_password(self._password)
        try:
            await self._secure(client, await self._endpoints())
            await self._log_in(client)
            yield client
        finally:
            with suppress(Exception):
                await asyncio.wait_for(client.disconnect(), _GOODBYE_S)
            client.disconnect_socket()

    async def _endpoints(self) -> Sequence[ua.EndpointDescription]:
        """Return what the server offers. Anybody could have sent this answer."""
        client = Client(self.url, timeout=_ANSWER_S)
        try:
            return await client.connect_and_get_server_endpoints()
        finally:
            client.disconnect_socket()

    async def _secure(self, client: Client, endpoints: Sequence[ua.EndpointDescription]) -> None:
        """Choose the strongest policy of the table's mode, with a server that is trusted."""
        mode = _MODES[self._security]
        offered = {one.SecurityPolicyUri: one for one in endpoints if one.SecurityMode == mode}
        if self._identity is None and offered:
            return
        policy = next((policy for policy in _POLICIES if policy.URI in offered), None)
        if self._identity is None or policy is None:
            others = ', '.join(sorted(set(map(_described, endpoints)))) or 'nothing'
            raise Rejected(
                f'the OPC UA server has no usable endpoint for `security: {self._security}`; it '
                f'offers {others}: enable Basic256Sha256 or newer on the PLC, or change security')
        certificate = _first_certificate(offered[policy.URI].ServerCertificate or b'')
        self._check_trust(certificate)
        client.application_uri = self._identity.uri
        await client.set_security(policy, self._identity.certificate, self._identity.key,
                                  server_certificate=certificate, mode=mode)

    def _check_trust(self, der: bytes) -> None:
        """Raise Rejected unless the certificate is trusted; the file is read anew each time."""
        trusted_file = Path(self._server['server_cert_file'])
        why = distrust(x509.load_der_x509_certificate(der), self._host, trusted_file)
        if why:
            source = self._keep_for_review(der) or 'it from the PLC'
            raise Rejected(
                f'the certificate of the OPC UA server is not trusted: {why}. If the PLC shows '
                f'the thumbprint {thumbprint(der)}, copy {source} to {trusted_file}')

    def _keep_for_review(self, der: bytes) -> Optional[Path]:
        """Return the file in which a server's certificate was stored, None if it was not."""
        if self._folder is None:
            return None
        # Named by its content, so that the file that is copied is the one that was compared.
        path = self._folder / f'untrusted_{thumbprint(der)}.der'
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            if not path.exists():
                write_whole(path, der)
        except OSError:
            return None
        return path

    async def _log_in(self, client: Client) -> None:
        try:
            await client.connect()
        except ua.UaStatusCodeError as error:
            status = ua.StatusCode(error.code).name
            raise Rejected(self._advice(status)) from error
        except (AssertionError, ConnectionError) as error:
            # asyncua fails an assertion at the way in which some servers reject a secure channel.
            if self._identity is None or isinstance(error, ConnectionRefusedError):
                raise
            raise Rejected(self._trust_advice(
                'breaks off the handshake, and probably does not trust this node yet')) from error

    def _advice(self, status: str) -> str:
        """Return what to do about a status with which the server has ended the handshake."""
        if status.startswith(_LOGIN_ERRORS):
            who = f'the user {self._server["user"]}' if 'user' in self._server else 'guests'
            return f'the OPC UA server rejects {who} ({status}): check user and password_file'
        if self._identity and status.endswith('TimeInvalid'):
            return (f'the OPC UA server finds {self._identity.path} expired or not valid yet '
                    f'({status}): set the clock of the PLC, or renew the certificate')
        if self._identity and status.startswith(_CERTIFICATE_ERRORS):
            return self._trust_advice(f'does not trust this node yet ({status})')
        return f'the OPC UA server rejects the session ({status}): see the log of the PLC'

    def _trust_advice(self, finding: str) -> str:
        assert self._identity
        return (f'the OPC UA server {finding}: add {self._identity.path} (thumbprint '
                f'{thumbprint(self._identity.certificate)}) to the trusted clients of the PLC')


def _described(endpoint: ua.EndpointDescription) -> str:
    """Return the security of an endpoint, as in `encrypt (Basic256Sha256)`."""
    mode = next((name for name, mode in _MODES.items() if mode == endpoint.SecurityMode), '?')
    return f'{mode} ({str(endpoint.SecurityPolicyUri).rpartition("#")[2]})'


def _first_certificate(chain: bytes) -> bytes:
    """Return a server's own certificate; those of its issuers may follow it."""
    return chain[:4 + int.from_bytes(chain[2:4], 'big')]  # DER: tag, 0x82, two bytes of length
