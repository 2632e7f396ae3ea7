# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Signatures of files by SSH keys, in the format of `ssh-keygen -Y` (OpenSSH: PROTOCOL.sshsig).

People have such keys, and whoever does not trust this program can check and sign with OpenSSH.
Only Ed25519 keys count. The signature of `lane.onnx` lies beside it, in `lane.onnx.sig`.
"""

import base64
import binascii
from contextlib import ExitStack
from hashlib import sha512
from pathlib import Path
from types import ModuleType
from typing import List, Tuple, TYPE_CHECKING, Union

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.atomic_files import staged
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.missing_packages import pip_install

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

NAMESPACE = 'robot_swarm_orch'
"""What a signature is for: `ssh-keygen -Y sign -n robot_swarm_orch`."""

KIND = b'ssh-ed25519'
_MAGIC, _HASH, _LINE = b'SSHSIG', b'sha512', 70
BEGIN, END = '-----BEGIN SSH SIGNATURE-----', '-----END SSH SIGNATURE-----'


class Unsigned(ConfigError):
    """A file that none of the keys has signed as it is."""


class Changed(ValueError):
    """A signature by one of the keys, but of something else."""


def ed25519_of_cryptography() -> ModuleType:
    """Return the module that signs; raises ConfigError where it is not installed."""
    try:
        from cryptography.hazmat.primitives.asymmetric import ed25519
        return ed25519
    except ImportError as error:
        raise ConfigError(f'signatures need cryptography ({error}): '
                          f'{pip_install("cryptography")}') from error


def _string(*parts: bytes) -> bytes:
    return b''.join(len(part).to_bytes(4, 'big') + part for part in parts)


def _parts(data: bytes) -> List[bytes]:
    """Return the strings that follow each other; ValueError if they do not fill the data."""
    found = []
    while data:
        end = 4 + int.from_bytes(data[:4], 'big')
        if end > len(data):
            raise ValueError('it is truncated')
        found.append(data[4:end])
        data = data[end:]
    return found


def _signed(content: bytes) -> bytes:
    """Return what is signed in place of a file's content."""
    return _MAGIC + _string(NAMESPACE.encode(), b'', _HASH, sha512(content).digest())


def read_keys(path: Union[str, Path]) -> Tuple[bytes, ...]:
    """Return the public keys of a file, one a line as in `~/.ssh/id_ed25519.pub`; ConfigError."""
    with explained(f'cannot read the public keys {path}', OSError, ValueError):
        lines = Path(path).read_text(encoding='utf-8').splitlines()
    return keys_of(lines, path)


def keys_of(lines: List[str], path: Union[str, Path]) -> Tuple[bytes, ...]:
    """Return the public keys that stand in lines of a file, as `read_keys` does."""
    keys = []
    for number, line in enumerate(lines, 1):
        words = line.split()
        if not words or words[0].startswith('#'):
            continue
        # As in allowed_signers of OpenSSH, a name may stand before the key.
        at = next((index for index, word in enumerate(words) if word == KIND.decode()), -1)
        try:
            kind, key = _parts(base64.b64decode(words[at + 1], validate=True))
            if at < 0 or kind != KIND or len(key) != 32:
                raise ValueError('no such key')
        except (IndexError, ValueError, binascii.Error) as error:
            raise ConfigError(f'{path}, line {number}: not a public key of type {KIND.decode()}; '
                              'create one with ssh-keygen -t ed25519') from error
        keys.append(key)
    if not keys:
        raise ConfigError(f'{path} contains no public key')
    return tuple(keys)


def private_key(path: Union[str, Path]) -> 'Ed25519PrivateKey':
    """Return the private key of a file, one without a passphrase; raises ConfigError."""
    ed25519 = ed25519_of_cryptography()
    from cryptography.hazmat.primitives import serialization
    try:
        key = serialization.load_ssh_private_key(Path(path).read_bytes(), None)
    except OSError as error:
        raise ConfigError(f'cannot read {error.filename}: {error.strerror}') from error
    except (TypeError, ValueError) as error:
        raise ConfigError(f'{path} cannot be used ({error}); if it has a passphrase, sign with '
                          f'OpenSSH: ssh-keygen -Y sign -n {NAMESPACE} -f {path} FILE') from error
    if not isinstance(key, ed25519.Ed25519PrivateKey):
        raise ConfigError(f'{path} has the wrong key type: create a key with ssh-keygen -t '
                          'ed25519')
    return key


def public_line(key: 'Ed25519PrivateKey') -> str:
    """Return the public part of a private key as `~/.ssh/id_ed25519.pub` has it."""
    return f'{KIND.decode()} {base64.b64encode(_string(KIND, _public(key))).decode()}'


def _public(key: 'Ed25519PrivateKey') -> bytes:
    return key.public_key().public_bytes_raw()


def signature_of(content: bytes, key: 'Ed25519PrivateKey') -> str:
    """Return the signature of some bytes by a private key, as OpenSSH writes it."""
    blob = _MAGIC + (1).to_bytes(4, 'big') + _string(
        _string(KIND, _public(key)), NAMESPACE.encode(), b'', _HASH,
        _string(KIND, key.sign(_signed(content))))
    text = base64.b64encode(blob).decode()
    lines = [text[start:start + _LINE] for start in range(0, len(text), _LINE)]
    return '\n'.join([BEGIN, *lines, END, ''])


def check(content: bytes, signature: str, keys: Tuple[bytes, ...]) -> None:
    """Raise ValueError, which says why, unless one of the keys has signed these bytes."""
    ed25519 = ed25519_of_cryptography()
    from cryptography.exceptions import InvalidSignature
    blob = base64.b64decode(signature.replace(BEGIN, '').replace(END, ''))
    if blob[:6] != _MAGIC or int.from_bytes(blob[6:10], 'big') != 1:
        raise ValueError('it is not an OpenSSH signature')
    key, name, _, digest, proof = _parts(blob[10:])
    (_, public), (_, signed) = _parts(key), _parts(proof)
    if name != NAMESPACE.encode() or digest != _HASH:
        raise ValueError(f'it has the wrong namespace or hash: {name.decode(errors="replace")!r}, '
                         f'{digest.decode(errors="replace")}')
    if public not in keys:
        raise ValueError('it was made with a key that is not allowed')
    try:
        ed25519.Ed25519PublicKey.from_public_bytes(public).verify(signed, _signed(content))
    except InvalidSignature as error:
        raise Changed('it does not match the content') from error


def sign(path: Union[str, Path], key_path: Union[str, Path]) -> Path:
    """Sign a file by a private key without a passphrase; return where the signature lies."""
    key = private_key(key_path)
    try:
        content = Path(path).read_bytes()
    except OSError as error:
        raise ConfigError(f'cannot read {error.filename}: {error.strerror}') from error
    signature = Path(f'{path}.sig')
    signature.write_text(signature_of(content, key), encoding='ascii')
    return signature


def verify(path: Union[str, Path], keys: Tuple[bytes, ...]) -> None:
    """Raise Unsigned unless one of the keys has signed a file as it is."""
    with explained(f'{path} cannot be checked', OSError, ValueError, kind=Unsigned):
        content, text = Path(path).read_bytes(), Path(f'{path}.sig').read_text(encoding='ascii')
    try:
        check(content, text, keys)
    except Changed as error:
        raise Unsigned(f'{path} was changed after it was signed') from error
    except ValueError as error:
        raise Unsigned(f'{path}.sig is rejected: {error}') from error


def last_good(path: Union[str, Path], keys: Tuple[bytes, ...], kept: Path) -> Tuple[Path, str]:
    """
    Return a file that is signed, and what is wrong with the one that was asked for, '' if nothing.

    The good ones are kept; if the one that was asked for is none, the last of them is taken.
    Raises Unsigned if there is none either.
    """
    try:
        verify(path, keys)
    except Unsigned as error:
        try:
            verify(kept, keys)
        except Unsigned:
            raise error from None
        return kept, f'{error}; using the last signed version'
    try:
        with ExitStack() as copies:  # file and signature are replaced together
            for source, target in ((Path(path), kept), (Path(f'{path}.sig'), Path(f'{kept}.sig'))):
                content = source.read_bytes()
                if not target.exists() or target.read_bytes() != content:
                    kept.parent.mkdir(parents=True, exist_ok=True)
                    copies.enter_context(staged(target, content))
    except OSError as error:
        return Path(path), (f'{path} is used, but its fallback copy {kept} cannot be written: '
                            f'{error.strerror}. The next start tries again')
    return Path(path), ''
