# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A PLC with an OPC UA server, in a process of its own so that it can be killed and frozen.

It has the habits of an S7: quotes in node IDs, no conversion of types, and no write with a
timestamp. The test plays its program, by one JSON line for each call of `Program`.
"""

import asyncio
from datetime import datetime, timezone
import json
from pathlib import Path
import subprocess
import sys

from asyncua import Server, ua
from asyncua.common.utils import ServiceError
from asyncua.crypto.permission_rules import User, UserRole
from cryptography.hazmat.primitives.serialization import Encoding
from robot_swarm_orch.devices.opcua_certificates import own_identity

NAMESPACE = 'http://www.siemens.com/simatic-s7-opcua'
USER, PASSWORD = 'fleet', 'open sesame'
VARIABLES = {
    'GateRequest': ('Boolean', False), 'GateOpen': ('Boolean', False),
    'GateClosed': ('Boolean', True), 'BeltRequest': ('Int16', 0), 'BeltState': ('Int32', 0),
    'Call0': ('Boolean', False), 'Call1': ('Boolean', False), 'LiftWord': ('UInt16', 0),
    'Button': ('Boolean', False), 'Quiet': ('Boolean', True), 'Cycles': ('UInt32', 0),
    'Text': ('String', 'open')}
WRITABLE = ('GateRequest', 'BeltRequest', 'Call0', 'Call1')
LONG_AGO = datetime(2012, 1, 1, tzinfo=timezone.utc)


def node(name):
    """Return the ID of a variable, without its namespace."""
    return f's="Fleet"."{name}"'


class Plc:
    """The process of a PLC. It trusts the clients whose certificates are in `trusted`."""

    def __init__(self, folder, port):
        self.folder, self.url = folder, f'opc.tcp://127.0.0.1:{port}'
        self.certificate, self.trusted = own_identity(folder).path, folder / 'trusted'
        self.trusted.mkdir()
        self.process = None

    def start(self, other_namespaces=0):
        """Boot, and wait until the server listens."""
        self.process = subprocess.Popen(
            [sys.executable, __file__, self.folder, self.url, str(other_namespaces)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self('polls')

    def kill(self):
        """Lose power."""
        self.process.kill()
        self.process.communicate()

    def __call__(self, *call):
        """Call a method of `Program`, and return its result."""
        print(json.dumps(call), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())


class Program:
    """The inside of the PLC."""

    def __init__(self, folder):
        self._folder, self._server = folder, Server(user_manager=self)
        self._nodes, self._writes, self._reads = {}, [], 0

    async def boot(self, url, other_namespaces):
        server, identity = self._server, own_identity(self._folder)
        await server.init()
        await server.set_application_uri(identity.uri)
        server.set_endpoint(url)
        await server.load_certificate(identity.certificate)
        await server.load_private_key(identity.key)
        server.set_security_policy([ua.SecurityPolicyType.NoSecurity,
                                    ua.SecurityPolicyType.Basic256Sha256_SignAndEncrypt])
        server.set_certificate_validator(self._validate)
        for number in range(other_namespaces):
            await server.register_namespace(f'urn:other:{number}')
        index = await server.register_namespace(NAMESPACE)
        for name, (kind, value) in VARIABLES.items():
            self._nodes[name] = await server.nodes.objects.add_variable_with_id(
                ua.NodeId.from_string(f'ns={index};{node(name)}'), ua.QualifiedName(name, index),
                ua.Variant(value, ua.VariantType[kind]))
            await self._nodes[name].set_writable(name in WRITABLE)
        self._watch(server.iserver.attribute_service)
        await server.start()

    def get_user(self, iserver, username=None, password=None, certificate=None):
        return User(role=UserRole.User) if (username, password) == (USER, PASSWORD) else None

    async def _validate(self, certificate, client):
        trusted = [path.read_bytes() for path in (self._folder / 'trusted').iterdir()]
        if certificate.public_bytes(Encoding.DER) not in trusted:
            raise ServiceError(ua.StatusCodes.BadSecurityChecksFailed)
        if client.ApplicationUri.encode() not in certificate.tbs_certificate_bytes:
            raise ServiceError(ua.StatusCodes.BadCertificateUriInvalid)

    def _watch(self, service):
        """Record what clients do, and reject the writes that an S7 rejects."""
        read, write = service.read, service.write

        def counted_read(parameters, *user, **more):
            self._reads += len(parameters.NodesToRead) > 1
            return read(parameters, *user, **more)

        async def strict_write(parameters, user=User(role=UserRole.Admin)):  # noqa: B008
            for one in parameters.NodesToWrite if user.role != UserRole.Admin else ():
                value = one.Value
                if value.SourceTimestamp or value.ServerTimestamp:
                    return [ua.StatusCode(ua.StatusCodes.BadWriteNotSupported)]
                self._writes.append([one.NodeId.Identifier.split('"')[3], value.Value.Value])
            return await write(parameters, user)
        service.read, service.write = counted_read, strict_write

    async def reset(self):
        for name, (_, value) in VARIABLES.items():
            await self.put(name, value)
        await self.enter('Running')
        self._writes.clear()

    async def put(self, name, value, quality='Good'):
        """Set a variable, with the timestamps of a PLC whose clock was never set."""
        await self._server.write_attribute_value(self._nodes[name].nodeid, ua.DataValue(
            ua.Variant(value, ua.VariantType[VARIABLES[name][0]]),
            ua.StatusCode(getattr(ua.StatusCodes, quality)), LONG_AGO, LONG_AGO))

    async def get(self, name):
        return await self._nodes[name].read_value()

    async def enter(self, state):
        await self._server.nodes.server_state.write_value(
            int(ua.ServerState[state]), ua.VariantType.Int32)

    async def writes(self):
        return self._writes

    async def polls(self):
        return self._reads


async def main(folder, url, other_namespaces):
    program = Program(Path(folder))
    await program.boot(url, int(other_namespaces))
    while line := await asyncio.to_thread(sys.stdin.readline):
        method, *arguments = json.loads(line)
        print(json.dumps(await getattr(program, method)(*arguments)), flush=True)


if __name__ == '__main__':
    asyncio.run(main(*sys.argv[1:]))
