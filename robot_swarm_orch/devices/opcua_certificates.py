# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The certificate of the device node as an OPC UA client, and which servers it trusts."""

from contextlib import suppress
from datetime import datetime, timedelta, timezone
from pathlib import Path
import socket
from typing import List, NamedTuple, Type
from uuid import uuid4

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from robot_swarm_orch.config import check
from robot_swarm_orch.util.atomic_files import locked, write_whole
from robot_swarm_orch.util.error_messages import explained, file_errors

APPLICATION_NAME = 'robot_swarm_orch device node'
_DER = serialization.Encoding.DER
_PEM_MARK = b'-----BEGIN'
# A renewal means a download to each PLC, and the clock of a PLC is often not set.
_VALID_FROM = datetime(2000, 1, 1, tzinfo=timezone.utc)
_VALID_FOR = timedelta(days=20 * 365)


class Identity(NamedTuple):
    """A client certificate and its key."""

    path: Path
    certificate: bytes  # DER
    key: bytes  # DER
    uri: str  # servers reject a session whose application URI is not that of the certificate


def read_identity(cert_file: Path, key_file: Path) -> Identity:
    """Return the identity in two files, each PEM or DER; raises ConfigError."""
    with explained(f'the client certificate {cert_file}', OSError, ValueError):
        certificate = _certificates(cert_file.read_bytes())[0]
    with explained(f'the client key {key_file}', OSError, TypeError, ValueError,
                   advice='it must be a private key without a passphrase'):
        data = key_file.read_bytes()
        key = (serialization.load_pem_private_key if _PEM_MARK in data
               else serialization.load_der_private_key)(data, None)
    check(isinstance(key, rsa.RSAPrivateKey) and key.public_key() == certificate.public_key(),
          f'{key_file} must be the RSA key of the certificate {cert_file}')
    uris = _names(certificate, x509.UniformResourceIdentifier)
    check(bool(uris), f'the client certificate {cert_file} needs a URI among its subject '
          'alternative names; leave out cert_file and key_file to have one made')
    return Identity(cert_file, certificate.public_bytes(_DER), key.private_bytes(
        _DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()), uris[0])


def own_identity(folder: Path) -> Identity:
    """Return the identity that is kept in a folder, self-signed at the first call; ConfigError."""
    cert_file, key_file = folder / 'client.der', folder / 'client.key'
    with file_errors(f'cannot keep the OPC UA client certificate in {folder}'):
        folder.mkdir(parents=True, exist_ok=True)
        with locked(folder):  # the nodes of several PLCs may share it
            if not cert_file.exists():
                key = rsa.generate_private_key(65537, 2048)
                write_whole(key_file, key.private_bytes(
                    serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
                    serialization.NoEncryption()), 0o600)
                write_whole(cert_file, _self_signed(key).public_bytes(_DER))
    return read_identity(cert_file, key_file)


def distrust(offered: x509.Certificate, host: str, trusted_file: Path) -> str:
    """
    Return why a server's certificate is not trusted, '' if it is.

    The file has the certificate itself, whose dates and names then do not matter, or its issuer.
    """
    try:
        trusted = _certificates(trusted_file.read_bytes())
    except OSError as error:
        return f'{trusted_file} cannot be read ({error.strerror})'
    except ValueError:
        return f'{trusted_file} is not a certificate in PEM or DER'
    if offered in trusted:
        return ''
    issuer = next((one for one in trusted if _has_issued(one, offered)), None)
    if issuer is None:
        return f'{trusted_file} has neither it nor its issuer'
    now = datetime.now(timezone.utc)
    if not all(one.not_valid_before_utc <= now <= one.not_valid_after_utc
               for one in (offered, issuer)):
        return 'it or its issuer has expired, or is not valid yet'
    if host.lower() not in map(str.lower, _names(offered, x509.DNSName, x509.IPAddress)):
        return f'it was not issued for {host}'
    return ''


def thumbprint(der: bytes) -> str:
    """Return the SHA-1 digest by which the tools of PLCs show a certificate."""
    return x509.load_der_x509_certificate(der).fingerprint(hashes.SHA1()).hex().upper()


def _certificates(data: bytes) -> List[x509.Certificate]:
    if _PEM_MARK in data:
        return x509.load_pem_x509_certificates(data)
    return [x509.load_der_x509_certificate(data)]


def _names(certificate: x509.Certificate, *kinds: Type[x509.GeneralName]) -> List[str]:
    """Return the subject alternative names of some kinds."""
    with suppress(x509.ExtensionNotFound):
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        return [str(name.value) for name in names if isinstance(name, kinds)]
    return []


def _has_issued(issuer: x509.Certificate, certificate: x509.Certificate) -> bool:
    with suppress(InvalidSignature, TypeError, ValueError, x509.ExtensionNotFound):
        certificate.verify_directly_issued_by(issuer)
        return issuer.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
    return False


def _self_signed(key: rsa.RSAPrivateKey) -> x509.Certificate:
    """Return an application instance certificate (OPC 10000-6, 6.2.2)."""
    public, host = key.public_key(), socket.gethostname()
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, APPLICATION_NAME),
                      x509.NameAttribute(NameOID.ORGANIZATION_NAME, 'robot_swarm_orch')])
    builder = x509.CertificateBuilder(
        issuer_name=name, subject_name=name, public_key=public,
        serial_number=x509.random_serial_number(), not_valid_before=_VALID_FROM,
        not_valid_after=datetime.now(timezone.utc) + _VALID_FOR)
    for extension in (
            x509.SubjectAlternativeName([
                x509.UniformResourceIdentifier(f'urn:robot_swarm_orch:device:{uuid4().hex}'),
                x509.DNSName(host)]),
            x509.BasicConstraints(ca=False, path_length=None),
            x509.KeyUsage(
                digital_signature=True, content_commitment=True, key_encipherment=True,
                data_encipherment=True, key_agreement=False, key_cert_sign=True, crl_sign=False,
                encipher_only=False, decipher_only=False),
            x509.ExtendedKeyUsage([ExtendedKeyUsageOID.CLIENT_AUTH,
                                   ExtendedKeyUsageOID.SERVER_AUTH]),
            x509.SubjectKeyIdentifier.from_public_key(public),
            x509.AuthorityKeyIdentifier.from_issuer_public_key(public)):
        builder = builder.add_extension(extension, critical=False)
    return builder.sign(key, hashes.SHA256())
