# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
X.509 certificates that the roster vouches for.

OpenSSL cannot sign a DTLS 1.2 handshake with Ed25519, the roster's algorithm. So each process
makes a P-256 key that it never stores, and certifies that with its member's key. The issuer's name
is the id of that key. Only the roster says how long a key is valid.
"""

from datetime import datetime
from typing import NamedTuple, Optional, Tuple

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.network.link.quality import LinkState
from robot_swarm_orch.network.security.keys import Secret

# Unlike a common name, these have no limit on their length.
_MEMBER, _SITE = NameOID.USER_ID, NameOID.DOMAIN_COMPONENT
_ALWAYS = datetime(1970, 1, 1), datetime(9999, 12, 31, 23, 59, 59)  # RFC 5280, 4.1.2.5


class Peer(NamedTuple):
    """Whom a certificate names. With a `fault`, that is only a claim."""

    name: Optional[str]
    key_id: bytes
    fault: Optional[LinkState]


STRANGER = Peer(None, b'', LinkState.WRONG_KEY)


def issue(secret: Secret, name: str,
          site_id: str) -> Tuple[ec.EllipticCurvePrivateKey, x509.Certificate]:
    """Return a new private key, and its certificate for a member."""
    key = ec.generate_private_key(ec.SECP256R1())
    return key, secret.certify(
        x509.CertificateBuilder().public_key(key.public_key())
        .subject_name(x509.Name([x509.NameAttribute(_SITE, site_id),
                                 x509.NameAttribute(_MEMBER, name)]))
        .issuer_name(x509.Name([x509.NameAttribute(_MEMBER, secret.id.hex())]))
        .serial_number(x509.random_serial_number())
        .not_valid_before(_ALWAYS[0]).not_valid_after(_ALWAYS[1]))


def identify(der: bytes, site_id: str, keys: LinkKeys) -> Peer:
    """Return whose certificate this is, and why it does not count, if so."""
    try:
        certificate = x509.load_der_x509_certificate(der)
        name, site = _value(certificate.subject, _MEMBER), _value(certificate.subject, _SITE)
        key_id = bytes.fromhex(_value(certificate.issuer, _MEMBER))
    except (KeyError, TypeError, ValueError, x509.InvalidVersion):
        return STRANGER
    if site != site_id:
        return Peer(name, key_id, LinkState.WRONG_SITE)
    is_valid = keys.has_signed(key_id, name, certificate.signature,
                               certificate.tbs_certificate_bytes)
    return Peer(name, key_id, None if is_valid else LinkState.WRONG_KEY)


def _value(name: x509.Name, kind: x509.ObjectIdentifier) -> str:
    attribute, = name.get_attributes_for_oid(kind)
    return str(attribute.value)
