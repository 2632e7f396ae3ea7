# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Both ends of the link work with the DTLS programs of OpenSSL and GnuTLS, on loopback."""

from contextlib import contextmanager, suppress
from random import Random
import shutil
import socket
import subprocess
import time

from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
import psutil
import pytest
from robot_swarm_orch.network.link.client import LinkClient
from robot_swarm_orch.network.link.datagram import Kind, LinkKeys, to_encrypt
from robot_swarm_orch.network.link.dtls.certificates import issue
from robot_swarm_orch.network.link.server import LinkServer
from test_sessions import rings, SECRETS

OPENSSL = 'openssl s_client -dtls1_2 -quiet -mtu 1232 -connect 127.0.0.1:{port}'
CLIENTS = {
    'openssl': OPENSSL + ' -cert own.pem',
    'gnutls': 'gnutls-cli --udp --insecure --x509certfile own.pem --x509keyfile own.pem '
              '--port {port} 127.0.0.1'}
SERVER = 'openssl s_server -dtls1_2 -quiet -Verify 1 -cert own.pem -accept 127.0.0.1:{port}'
WELCOME = to_encrypt(Kind.WELCOME, b'my token', b'')


@contextmanager
def running(command, port, folder, member):
    """Run a program with a member's certificate; yield it, and a function for its output."""
    words = command.format(port=port).split()
    if shutil.which(words[0]) is None:
        pytest.skip(f'{words[0]} is not installed')
    key, certificate = issue(SECRETS[member], member, 'hall')
    (folder / 'own.pem').write_bytes(certificate.public_bytes(Encoding.PEM) + key.private_bytes(
        Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    with open(folder / 'output', 'wb') as output, subprocess.Popen(
            words, cwd=folder, bufsize=0, stdin=subprocess.PIPE, stdout=output,
            stderr=output) as process:
        try:
            yield process, (folder / 'output').read_bytes
        finally:
            process.kill()


def bound():
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.bind(('127.0.0.1', 0))
    udp.settimeout(0.02)
    return udp


def is_welcomed(command, member, folder):
    """Let a program send a HELLO to a relay; return whether it is answered or rejected."""
    relay = LinkServer('hall', LinkKeys(rings()['c1'], 'c1', 'robot', float), Random(1))
    with bound() as udp, running(command, udp.getsockname()[1], folder, member) as (peer, output):
        peer.stdin.write(to_encrypt(Kind.HELLO, b'my token', b'hall\0r1\0'))
        end_s = time.monotonic() + 120.0
        while WELCOME not in output() and not relay.dropped:
            assert time.monotonic() < end_s and peer.poll() is None, output()
            with suppress(TimeoutError):
                data, address = udp.recvfrom(2048)
                if reply := relay.receive(address, data, 0.0).reply:
                    udp.sendto(reply, address)
        return WELCOME in output()


@pytest.mark.parametrize('program', CLIENTS)
def test_a_relay_serves_a_foreign_client_only_with_the_certificate_of_a_robot(program, tmp_path):
    assert is_welcomed(CLIENTS[program], 'r1', tmp_path)
    assert not is_welcomed(CLIENTS[program], 'c2', tmp_path)


def test_a_relay_rejects_a_client_without_a_certificate(tmp_path):
    assert not is_welcomed(OPENSSL, 'r1', tmp_path)


def test_a_foreign_server_decrypts_the_hello_of_a_robot(tmp_path):
    robot = LinkClient('hall', 'r1', ['c1'], LinkKeys(rings()['r1'], 'r1', 'coordinator', float),
                       Random(1), 0.0)
    with bound() as udp, running(SERVER, 0, tmp_path, 'c1') as (peer, output):
        end_s, listening = time.monotonic() + 120.0, []
        while b'hall\0r1\0' not in output():
            assert time.monotonic() < end_s and peer.poll() is None, output()
            listening = listening or [one.laddr for one in psutil.net_connections('udp4')
                                      if one.pid == peer.pid and one.laddr]
            for _, data in robot.datagrams(0.0) if listening else ():
                udp.sendto(data, listening[0])
            with suppress(TimeoutError):
                robot.receive('c1', udp.recv(2048), 0.0)
