# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The gateways' HTTPS certificates, and a certificate authority that is valid only for them."""

from datetime import datetime, timedelta, timezone
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path
from typing import Iterable, List, NamedTuple, Optional, Sequence

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from robot_swarm_orch.cli.provisioning.inventory import ip_address_of
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.error_messages import explained

AUTHORITY_LIFE = timedelta(days=20 * 365)
SERVER_LIFE = timedelta(days=820)  # Apple's systems reject more than 825 days
RENEW_BEFORE = timedelta(days=365)


class Identity(NamedTuple):
    """A certificate and its private key."""

    certificate: x509.Certificate
    key: ec.EllipticCurvePrivateKey

    @property
    def expires(self) -> datetime:
        """Return the end of its validity; cryptography 41 has it without a time zone only."""
        return (getattr(self.certificate, 'not_valid_after_utc', None)
                or self.certificate.not_valid_after.replace(tzinfo=timezone.utc))

    def certificate_pem(self) -> bytes:
        """Return the public part."""
        return self.certificate.public_bytes(serialization.Encoding.PEM)

    def key_pem(self) -> bytes:
        """Return the secret."""
        return self.key.private_bytes(serialization.Encoding.PEM,
                                      serialization.PrivateFormat.PKCS8,
                                      serialization.NoEncryption())


def authority(path: Path, site_id: str, hosts: Iterable[str], now: datetime) -> Identity:
    """Return the authority in a file, which is replaced unless it may sign for all hosts."""
    permitted = [x509.IPAddress(IPv4Network(name.value)) if isinstance(name.value, IPv4Address)
                 else name for name in _names(hosts)]
    found = _read(path, now)
    if found:
        limits = found.certificate.extensions.get_extension_for_class(x509.NameConstraints).value
        if set(permitted) <= set(limits.permitted_subtrees or ()):
            return found
    return _create(path, f'Robot fleet {site_id}', None, now, [
        x509.BasicConstraints(ca=True, path_length=0), x509.NameConstraints(permitted, None)], [])


def server(path: Path, host: str, issuer: Identity, now: datetime) -> Identity:
    """Return a gateway's identity in a file, which is replaced if outdated or soon to expire."""
    extensions = [x509.SubjectAlternativeName(_names([host])),
                  x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.key.public_key())]
    found = _read(path, now)
    if found and all(wanted in [one.value for one in found.certificate.extensions]
                     for wanted in extensions):
        return found
    return _create(path, f'Gateway {host}', issuer, now,
                   [x509.BasicConstraints(ca=False, path_length=None)], extensions)


def _names(hosts: Iterable[str]) -> List[x509.GeneralName]:
    """Return the hosts and loopback, so that constraints cover both names and addresses."""
    return [x509.IPAddress(address) if (address := ip_address_of(host)) else x509.DNSName(host)
            for host in dict.fromkeys((*hosts, 'localhost', '127.0.0.1'))]


def _read(path: Path, now: datetime) -> Optional[Identity]:
    if not path.exists():
        return None
    with explained(f'{path} is damaged; delete it to get a new certificate', ValueError):
        data = path.read_bytes()
        key = serialization.load_pem_private_key(data, None)
        if not isinstance(key, ec.EllipticCurvePrivateKey):
            raise ValueError('not an elliptic-curve key')
        found = Identity(x509.load_pem_x509_certificate(data), key)
    return found if found.expires - now > RENEW_BEFORE else None


def _create(path: Path, name: str, issuer: Optional[Identity], now: datetime,
            critical: Sequence[x509.ExtensionType], other: Sequence[x509.ExtensionType]
            ) -> Identity:
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name[:64])])
    builder = (x509.CertificateBuilder().subject_name(subject).public_key(key.public_key())
               .issuer_name(issuer.certificate.subject if issuer else subject)
               .serial_number(x509.random_serial_number())
               .not_valid_before(now - timedelta(days=1))
               .not_valid_after(now + (SERVER_LIFE if issuer else AUTHORITY_LIFE)))
    usage = x509.KeyUsage(
        digital_signature=True, key_cert_sign=issuer is None, crl_sign=False, key_agreement=False,
        content_commitment=False, key_encipherment=False, data_encipherment=False,
        encipher_only=False, decipher_only=False)
    for extension in (*critical, usage):
        builder = builder.add_extension(extension, critical=True)
    for extension in (*other, x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]),
                      x509.SubjectKeyIdentifier.from_public_key(key.public_key())):
        builder = builder.add_extension(extension, critical=False)
    made = Identity(builder.sign(issuer.key if issuer else key, hashes.SHA256()), key)
    path.parent.mkdir(exist_ok=True, mode=0o700)
    write_whole(path, made.key_pem() + made.certificate_pem(), 0o600)
    return made
