# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A gateway takes up a new certificate while it serves, and keeps the old one over bad files."""

from datetime import datetime, timedelta, timezone
from http.client import HTTPSConnection
from pathlib import Path
import ssl
import time

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.cli.provisioning import tls
from robot_swarm_orch.gateway import tls_files
from robot_swarm_orch.gateway.settings import GatewayConfig
from served_gateway import Served


class Files:
    """The TLS files of a gateway whose certificate, made as by `swarm init`, ends tomorrow."""

    def __init__(self, folder: Path):
        """Write them."""
        self.now = datetime.now(timezone.utc)
        self.certificate, self.key = folder / 'gateway.crt', folder / 'gateway.key'
        self.options = {'tls_cert_file': str(self.certificate), 'tls_key_file': str(self.key)}
        self.folder, self.made = folder, self.now - tls.SERVER_LIFE + timedelta(days=1)
        self.issuer = tls.authority(folder / 'ca.key', 'plant', [], self.made)
        self.old = self.issue(self.made)
        self.install(self.old, self.old)

    def issue(self, now, name='c1.key'):
        """Return what `swarm init` makes at some time."""
        issuer = tls.authority(self.folder / 'ca.key', 'plant', [], now)
        return tls.server(self.folder / name, 'localhost', issuer, now)

    def install(self, certificate, key):
        """Replace the files by those of two identities."""
        self.certificate.write_bytes(certificate.certificate_pem())
        self.key.write_bytes(key.key_pem())


def test_a_renewal_keeps_connections_and_the_trust_of_clients(tmp_path, monkeypatch):
    monkeypatch.setattr(tls_files, 'LOOK_S', 0.01)
    files, rig = Files(tmp_path), GatewayRig(tmp_path)
    served = Served(rig, **files.options)
    trust = ssl.create_default_context(cadata=files.issuer.certificate_pem().decode())

    def connect():
        return HTTPSConnection('127.0.0.1', served.server.port, timeout=60.0, context=trust)

    def serial_on(connection):
        connection.request('GET', '/health/live')
        with connection.getresponse() as response:
            assert response.status == 200 and response.read()
        return int(connection.sock.getpeercert()['serialNumber'], 16)
    before, after = connect(), connect()
    try:
        assert serial_on(before) == files.old.certificate.serial_number
        new = files.issue(files.now)
        files.install(new, new)
        end_s = time.monotonic() + 60.0
        while served.server.tls.expiries[0].end_s != new.expires.timestamp():
            assert time.monotonic() < end_s, 'the new certificate is not loaded'
            time.sleep(0.01)
        assert serial_on(after) == new.certificate.serial_number
        assert serial_on(before) == files.old.certificate.serial_number
    finally:
        before.close()
        after.close()
        served.stop()
        rig.close()


@pytest.mark.parametrize('fault', ['mismatch', 'truncated', 'missing', 'expired'])
def test_bad_files_change_nothing_and_are_reported_until_they_are_right(tmp_path, fault):
    files = Files(tmp_path)
    loaded = tls_files.TlsFiles(GatewayConfig(**files.options))
    in_use, now_s = (loaded.context.current, loaded.expiries), files.now.timestamp()
    new, expired = files.issue(files.now), files.issue(files.made - timedelta(days=2), 'c2.key')
    {'mismatch': lambda: files.install(new, files.old),
     'truncated': lambda: files.certificate.write_bytes(new.certificate_pem()[:200]),
     'missing': files.key.unlink, 'expired': lambda: files.install(expired, expired)}[fault]()
    loaded.look(now_s)
    assert not loaded.failure, 'the files may still be being copied'
    loaded.look(now_s)
    assert 'gateway.crt' in loaded.failure
    assert (loaded.context.current, loaded.expiries) == in_use
    files.install(new, new)
    loaded.look(now_s)
    loaded.look(now_s)
    assert not loaded.failure and loaded.expiries[0].end_s == new.expires.timestamp()
