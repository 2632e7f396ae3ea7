# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The file of local users: names, roles and salted scrypt hashes of their passwords."""

from contextlib import contextmanager
from dataclasses import asdict, dataclass
import hashlib
import hmac
import json
import os
from pathlib import Path
import re
import secrets
from typing import Dict, Iterator
import unicodedata

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.middleware.claims import is_name
from robot_swarm_orch.gateway.settings import ROLES
from robot_swarm_orch.util.atomic_files import locked, staged
from robot_swarm_orch.util.error_messages import file_errors

FILE_NAME, VERSION = 'users.json', 1
PASSWORD_MIN, PASSWORD_MAX = 10, 256
COST = (14, 8, 5)
"""scrypt's log2(N), r and p: 16 MiB for each hash. Each stored hash names its own cost."""
_HASH = re.compile(r'scrypt\$(1[0-7])\$([1-8])\$([1-9])\$([0-9a-f]{32})\$([0-9a-f]{64})').fullmatch


@dataclass(frozen=True)
class User:
    """A local user."""

    role: str
    password_hash: str

    @property
    def stamp(self) -> str:
        """Return a value that changes with each new password, and reveals nothing about it."""
        return hashlib.sha256(self.password_hash.encode()).hexdigest()[:32]


def _scrypt(password: str, salt: str, log_n: int, r: int, p: int) -> str:
    """Return the stored form of a password. Other threads run meanwhile."""
    typed = unicodedata.normalize('NFKC', password).encode('utf-8', 'surrogatepass')
    key = hashlib.scrypt(typed, salt=bytes.fromhex(salt), n=2 ** log_n, r=r, p=p, dklen=32,
                         maxmem=2 ** 28)
    return f'scrypt${log_n}${r}${p}${salt}${key.hex()}'


def hash_password(password: str) -> str:
    """Return the hash of a new password; raise ConfigError if it is too short or too long."""
    check(PASSWORD_MIN <= len(password) <= PASSWORD_MAX,
          f'a password must have {PASSWORD_MIN} to {PASSWORD_MAX} characters')
    return _scrypt(password, secrets.token_hex(16), *COST)


def is_password(password: str, password_hash: str) -> bool:
    """Return whether a password matches. An empty hash, for an unknown user, takes as long."""
    parts = _HASH(password_hash)
    if parts is None:
        _scrypt(password, '00' * 16, *COST)
        return False
    return hmac.compare_digest(
        _scrypt(password, parts[4], int(parts[1]), int(parts[2]), int(parts[3])), password_hash)


def read_users(path: Path) -> Dict[str, User]:
    """Return the users by name, none if the file is missing; raise ConfigError."""
    try:
        content = json.loads(path.read_bytes())
        check(content['version'] == VERSION, f'{path} has format version {content["version"]!r}, '
              f'but this release reads version {VERSION}: upgrade it')
        users = {name: User(**user) for name, user in content['users'].items()}
        for name, user in users.items():
            check(bool(is_name(name) and user.role in ROLES and _HASH(user.password_hash)),
                  f'{path}: the entry of user {name[:80]!r} is invalid: delete it from the file')
        return users
    except FileNotFoundError:
        return {}
    except OSError as error:
        raise ConfigError(f'cannot read the users in {path}: {error.strerror}') from error
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise ConfigError(f'{path} is not a file of gateway users ({error!r}): restore it '
                          'from a backup, or delete it and add the users again') from error


@contextmanager
def editing(path: Path) -> Iterator[Dict[str, User]]:
    """Yield the users to change, and store them. Other editors wait. Raises ConfigError."""
    with file_errors(f'cannot write the users to {path}'):
        _make_folder(path.parent)
        with locked(path.parent):
            users = read_users(path)
            yield users
            content = {'version': VERSION,
                       'users': {name: asdict(users[name]) for name in sorted(users)}}
            with staged(path, json.dumps(content, indent=2).encode() + b'\n', 0o600):
                _inherit_owner(path.with_name(f'{path.name}.new'))


def _make_folder(folder: Path) -> None:
    if not folder.is_dir():
        _make_folder(folder.parent)
        folder.mkdir(exist_ok=True)
        _inherit_owner(folder)


def _inherit_owner(path: Path) -> None:
    """Give what root creates to the owner of its folder, so that the service can read it."""
    if os.geteuid() == 0:
        parent = path.parent.stat()
        os.chown(path, parent.st_uid, parent.st_gid, follow_symlinks=False)
