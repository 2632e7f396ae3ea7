# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The secret key of one member, its file format and its public key.

From one secret of 32 bytes come two keys: one signs words that anybody may check (Ed25519), one
agrees with each other member on a key that only the two know (X25519), for words that are too many
to be signed.
"""

import base64
from hashlib import blake2b
import json
from pathlib import Path
from typing import Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.file_signatures import ed25519_of_cryptography, keys_of
from robot_swarm_orch.network.security.secret_files import how_to_protect, is_private
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.text_files import read_text

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
    from cryptography.x509 import Certificate, CertificateBuilder

SECRET_SIZE, PUBLIC_SIZE, HALF, ID_SIZE = 32, 64, 32, 4
SUFFIX = '.key'
PRIVATE = 0o600


def key_id(public: bytes) -> bytes:
    """Return the four bytes by which words name a key."""
    return blake2b(public, digest_size=ID_SIZE, person=b'swarm id').digest()


class Secret:
    """What only one member knows: it signs, and shares a key with each other member."""

    def __init__(self, name: str, seed: bytes):
        """Derive both keys; raises ConfigError where `cryptography` is missing."""
        ed25519 = ed25519_of_cryptography()
        from cryptography.hazmat.primitives.asymmetric import x25519
        self.name = name
        self._exchange_type = x25519.X25519PublicKey
        self._signer = ed25519.Ed25519PrivateKey.from_private_bytes(_part(seed, b'swarm sign'))
        self._exchange = x25519.X25519PrivateKey.from_private_bytes(
            _part(seed, b'swarm exchange'))
        self.public = (self._signer.public_key().public_bytes_raw()
                       + self._exchange.public_key().public_bytes_raw())
        self.id = key_id(self.public)

    def sign(self, content: bytes) -> bytes:
        """Return a signature that everybody can check."""
        return self._signer.sign(content)

    def certify(self, builder: 'CertificateBuilder') -> 'Certificate':
        """Sign an X.509 certificate. It is too long to pass for the digest of a message."""
        return builder.sign(self._signer, None)

    def shared_with(self, public: bytes, purpose: bytes) -> bytes:
        """Return the key that this member and the one of a public key have for a purpose."""
        theirs = self._exchange_type.from_public_bytes(public[HALF:])
        both = b''.join(sorted((self.public, public)))
        return blake2b(self._exchange.exchange(theirs) + both + purpose, digest_size=32,
                       person=b'swarm pair').digest()


def _part(seed: bytes, purpose: bytes) -> bytes:
    return blake2b(seed, digest_size=SECRET_SIZE, person=purpose).digest()


def verifier(public: bytes) -> 'Ed25519PublicKey':
    """Return what checks the signatures of a member: `verify(signature, content)`."""
    return ed25519_of_cryptography().Ed25519PublicKey.from_public_bytes(public[:HALF])


def write_private(path: Path, text: str) -> None:
    """Write a file that nobody else on this machine may read, whole or not at all."""
    write_whole(path, text.encode(), PRIVATE)


def write_secret(path: Path, name: str, seed: bytes, authority: str) -> None:
    """Write the file of a member's secret; authority: public key of who signs the roster."""
    write_private(path, secret_text(name, seed, authority))


def secret_text(name: str, seed: bytes, authority: str) -> str:
    """Return the content of a member's key file."""
    return json.dumps({'name': name, 'secret': base64.b64encode(seed).decode(),
                       'authority': authority}, indent=1) + '\n'


def read_secret(path: Path) -> Tuple[Secret, Tuple[bytes, ...]]:
    """Return a member's secret, and the public keys that may sign its roster; ConfigError."""
    text = read_text(path, 'key')
    check_private(path)
    try:
        content = json.loads(text)
        seed = base64.b64decode(content['secret'], validate=True)
        if len(seed) != SECRET_SIZE:
            raise ValueError(f'a secret of {len(seed)} bytes')
        name, authority = str(content['name']), str(content['authority'])
    except (ValueError, KeyError, TypeError) as error:
        raise ConfigError(f'{path} is not a valid member key ({error}): copy it again from where '
                          'it was issued') from error
    return Secret(name, seed), keys_of([authority], path)


def check_private(path: Path) -> None:
    """Raise ConfigError for a secret that others on this machine can read."""
    if not is_private(path):
        raise ConfigError(f'other users of this machine can read the secret in {path}: '
                          + how_to_protect(path))
