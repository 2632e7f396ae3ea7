# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keys of those who give tokens out: JSON Web Keys (RFC 7517), each pinned to one algorithm.

A key set is a file `{"keys": [...]}`. Each key has its own `kid` and one algorithm: a token is
checked with the key that it names and with that key's algorithm, whatever the token says of
itself. Providers also publish keys for encryption and for other algorithms; those are skipped.
"""

import base64
from contextlib import suppress
import json
from pathlib import Path
import re
import secrets
from typing import Any, Dict, NamedTuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.supervision import LOG
from robot_swarm_orch.network.security.secret_files import (
    check_readable, how_to_protect, is_private)
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.missing_packages import pip_install

# alg -> (kty, crv): what a key for it must be
ALGORITHMS = {'EdDSA': ('OKP', 'Ed25519'), 'ES256': ('EC', 'P-256'), 'HS256': ('oct', None),
              'RS256': ('RSA', None)}
SECRET_BYTES_MIN, RSA_BITS_MIN = 32, 2048
_PRIVATE_MEMBERS = ('d', 'p', 'q', 'dp', 'dq', 'qi', 'oth', 'key_ops')
PYJWT = '"PyJWT[crypto]"'
"""What pip calls it, with what it signs with."""
_KID = re.compile(r'[A-Za-z0-9_.-]{1,64}').fullmatch
_FOREIGN_KID = re.compile(r'[ -~]{1,256}').fullmatch


class UnsupportedKey(ConfigError):
    """A key that cannot verify tokens here; the other keys of its set still can."""


class TrustedKey(NamedTuple):
    """A key that verifies tokens. PyJWT's own class names its algorithm only from 2.9 on."""

    algorithm_name: str
    key: Any


def pyjwt():
    """Return PyJWT; raises ConfigError when it, or what it signs with, is not there."""
    try:
        import cryptography  # noqa: F401 - PyJWT signs with it
        import jwt
    except ImportError as error:
        raise ConfigError('tokens need PyJWT and cryptography: '
                          f'{pip_install(PYJWT)} ({error})') from error
    return jwt


def load_keys(path: str) -> Dict[str, object]:
    """Return {kid: TrustedKey} of a key set; raise ConfigError for what could not be trusted."""
    file = Path(path)
    check_readable(file, 'keys_file')
    try:
        content = json.loads(file.read_bytes())
        listed = content['keys']
    except OSError as error:
        raise ConfigError(f'keys_file {path}: {error.strerror}') from error
    except (ValueError, KeyError, TypeError) as error:
        raise ConfigError(f'keys_file {path} is not a JSON Web Key Set {{"keys": [...]}}: '
                          f'{error}') from error
    if not isinstance(listed, list) or not listed:
        raise ConfigError(f'keys_file {path} contains no keys: add one with `swarm token key KID`')
    keys, skipped = {}, []
    for number, entry in enumerate(listed):
        where = f'keys_file {path}, key {number + 1}'
        try:
            key = _read_key(entry, where)
        except UnsupportedKey as error:
            skipped.append(error)
            continue
        if entry['kid'] in keys:
            raise ConfigError(f'{where}: duplicate kid {entry["kid"]!r}')
        if entry['kty'] == 'oct' and not is_private(file):
            raise ConfigError(f'{where} is a shared secret that other users can read: '
                              + how_to_protect(file))
        keys[entry['kid']] = key
    if not keys:
        raise skipped[0]
    for reason in skipped:
        LOG.warning('%s; this key is skipped', reason)
    return keys


def published_keys(listed: list) -> Dict[str, Any]:
    """Return {kid: TrustedKey} of the usable public keys that a provider lists."""
    keys: Dict[str, Any] = {}
    for entry in listed:
        with suppress(ConfigError):
            key = _read_key(entry, 'a key')
            if entry['kty'] != 'oct':  # a published secret is none
                keys.setdefault(entry['kid'], key)
    return keys


def _read_key(entry, where):
    if not isinstance(entry, dict) or not isinstance(entry.get('kid'), str) or not _FOREIGN_KID(
            entry['kid']):
        raise UnsupportedKey(f'{where} needs a kid of 1 to 256 ASCII characters')
    if entry.get('use', 'sig') != 'sig':
        raise UnsupportedKey(f'{where} is not for signatures')
    kind = entry.get('kty'), entry.get('crv')
    # Entra ID publishes keys without `alg`. Each type of key has only one algorithm here.
    algorithm = entry.get('alg') or next(
        (name for name, needed in ALGORITHMS.items() if needed == kind), None)
    if not isinstance(algorithm, str) or algorithm not in ALGORITHMS:
        raise UnsupportedKey(f'{where}: alg {algorithm!r} is not one of {", ".join(ALGORITHMS)}')
    if kind != ALGORITHMS[algorithm]:
        raise UnsupportedKey(f'{where}: kty {kind[0]!r} with crv {kind[1]!r} is not a key for '
                             f'{algorithm}')
    if 'd' in entry:
        raise ConfigError(f'{where} is a private key: the gateway needs only the public key, and '
                          'anyone who reads the private key can issue tokens')
    if algorithm == 'HS256' and len(_unpad(str(entry.get('k', '')))) < SECRET_BYTES_MIN:
        raise ConfigError(f'{where}: a secret shorter than {SECRET_BYTES_MIN} bytes can be '
                          'guessed: create one with `swarm token key KID --alg HS256`')
    jwt = pyjwt()
    with explained(f'{where} is malformed', jwt.PyJWTError, ValueError, TypeError):
        key = TrustedKey(algorithm, jwt.PyJWK(entry, algorithm).key)
    if algorithm == 'RS256' and key.key.key_size < RSA_BITS_MIN:
        raise UnsupportedKey(f'{where} has fewer than {RSA_BITS_MIN} bits')
    return key


def _unpad(text: str) -> bytes:
    try:
        return base64.urlsafe_b64decode(text + '=' * (-len(text) % 4))
    except ValueError:
        return b''


def _encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode('ascii')


def make_key(kid: str, algorithm: str) -> dict:
    """Return a new private JSON Web Key."""
    if not _KID(kid):
        raise ConfigError(f'invalid kid {kid!r}: use 1 to 64 characters from A-Z a-z 0-9 _ . -')
    jwt = pyjwt()
    if algorithm == 'HS256':
        made = {'kty': 'oct', 'k': _encode(secrets.token_bytes(SECRET_BYTES_MIN))}
    elif algorithm == 'RS256':
        from cryptography.hazmat.primitives.asymmetric import rsa
        made = json.loads(jwt.algorithms.RSAAlgorithm.to_jwk(
            rsa.generate_private_key(65537, RSA_BITS_MIN)))
    else:
        from cryptography.hazmat.primitives.asymmetric import ec, ed25519
        private, kind = ((ed25519.Ed25519PrivateKey.generate(), jwt.algorithms.OKPAlgorithm)
                         if algorithm == 'EdDSA' else
                         (ec.generate_private_key(ec.SECP256R1()), jwt.algorithms.ECAlgorithm))
        made = json.loads(kind.to_jwk(private))
        if algorithm == 'ES256':  # older PyJWT drops leading zeros, and then rejects the key
            made.update({name: _encode(_unpad(made[name]).rjust(32, b'\0')) for name in 'xyd'})
    return {**made, 'kid': kid, 'alg': algorithm, 'use': 'sig'}


def public_part(key: dict) -> dict:
    """Return what the gateway needs to know of a key; of a shared secret, all."""
    return {name: value for name, value in key.items() if name not in _PRIVATE_MEMBERS}


def add_to_set(path: Path, key: dict) -> None:
    """Add the public part of a key to a key set, which is made if it is missing."""
    listed = json.loads(path.read_bytes())['keys'] if path.exists() else []
    if any(known['kid'] == key['kid'] for known in listed):
        raise ConfigError(f'{path} already has a key {key["kid"]!r}: choose another --kid')
    write_private(path, {'keys': [*listed, public_part(key)]})


def write_private(path: Path, content) -> None:
    """Write JSON into a file that nobody else on this machine may read."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_whole(path, f'{json.dumps(content, indent=2)}\n'.encode(), 0o600)
