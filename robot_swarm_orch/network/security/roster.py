# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The roster of a fleet: its members, with their roles and public keys.

It is a file without secrets, signed by whoever gives out keys, in the format of `ssh-keygen -Y`.
The higher number counts. With it comes the *common key* of robots and coordinators, by which
neighbours know each other: locked for each of them, so that only they can read it.
"""

import base64
from dataclasses import dataclass, field
import json
from math import inf
from pathlib import Path
from typing import Mapping, Tuple, TYPE_CHECKING, Union

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.file_signatures import BEGIN, check, END, signature_of
from robot_swarm_orch.network.security.keys import key_id, PUBLIC_SIZE, Secret
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import is_id

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

ROLES = ('robot', 'coordinator', 'operator', 'client', 'device')
IN_COMMON = frozenset(('robot', 'coordinator'))
"""Roles that know the common key."""
_FORMAT = 1
_SIGNATURE_MAX = 1024


@dataclass(frozen=True)
class Member:
    """One key of a member; one whose key is being changed has two."""

    name: str
    role: str
    public: bytes
    until_s: float = inf  # when it ends [s, Unix time]
    id: bytes = field(init=False, default=b'')

    def __post_init__(self) -> None:
        """Work out by what words name this key."""
        object.__setattr__(self, 'id', key_id(self.public))


@dataclass(frozen=True)
class Common:
    """
    A common key, locked for each member that may know it.

    from_s: when members begin to use it [s, Unix time]. lock: public key of the lock.
    """

    number: int
    from_s: float
    lock: bytes
    locked: Mapping[bytes, bytes]  # id of a member's key -> the common key, locked

    def open(self, secret: Secret) -> bytes:
        """Return the common key, b'' if it is not for this member."""
        locked = self.locked.get(secret.id)
        return b'' if locked is None else _mixed(locked, secret, self.lock)


def lock(number: int, from_s: float, key: bytes, box: Secret,
         members: Tuple[Member, ...]) -> Common:
    """
    Encrypt a common key for the keys of robots and coordinators that are valid when it begins.

    box: a secret made for this alone.
    """
    return Common(number, from_s, box.public, {
        member.id: _mixed(key, box, member.public)
        for member in members if member.role in IN_COMMON and from_s < member.until_s})


def _mixed(key: bytes, ours: Secret, theirs: bytes) -> bytes:
    """Lock or unlock a key by one that two share and use for nothing else."""
    pad = ours.shared_with(theirs, b'lock')
    return bytes(one ^ other for one, other in zip(key, pad))


@dataclass(frozen=True)
class Roster:
    """All members of the fleet of a site; `fleet`: a random name, new with each authority."""

    site: str
    fleet: str
    number: int
    members: Tuple[Member, ...] = ()
    common: Tuple[Common, ...] = ()  # oldest first

    def of(self, name: str) -> Tuple[Member, ...]:
        """Return the keys of a member, the newest first."""
        return tuple(member for member in self.members if member.name == name)


def write_roster(roster: Roster, key: 'Ed25519PrivateKey') -> str:
    """Return the text of a roster, signed by the private key of an authority."""
    text = json.dumps({
        'format': _FORMAT, 'site': roster.site, 'fleet': roster.fleet, 'number': roster.number,
        'members': [{'name': member.name, 'role': member.role, 'key': _written(member.public),
                     **({} if member.until_s == inf else {'until_s': member.until_s})}
                    for member in roster.members],
        'common': [{'number': common.number, 'from_s': common.from_s,
                    'lock': _written(common.lock),
                    'locked': {name.hex(): _written(key)
                               for name, key in common.locked.items()}}
                   for common in roster.common]}, indent=1) + '\n'
    return text + signature_of(text.encode(), key)


def read_roster(text: str, keys: Tuple[bytes, ...], path: Union[str, Path]) -> Roster:
    """Return the roster in a text that one of the keys has signed; raises ConfigError."""
    content, begin, signature = text.partition(BEGIN)
    try:
        if not signature.rstrip().endswith(END) or len(signature) > _SIGNATURE_MAX:
            raise ValueError('its signature is missing, truncated or followed by other text')
        check(content.encode(), begin + signature, keys)
    except ValueError as error:
        raise ConfigError(f'the roster {path} is rejected: it is unsigned, or not signed by the '
                          f'issuer of the key beside it ({error}). Copy the roster and the key '
                          'from the same folder') from error
    with explained(f'the roster {path} cannot be read',
                   ValueError, KeyError, TypeError, AttributeError):
        told = json.loads(content)
        if told['format'] != _FORMAT:
            raise ValueError(f"it has the format {told['format']}: install the same release "
                             'everywhere')
        return Roster(told['site'], told['fleet'], int(told['number']),
                      tuple(map(_member, told['members'])), tuple(map(_common, told['common'])))


def _member(told: Document) -> Member:
    member = Member(told['name'], told['role'], _read(told['key']),
                    float(told.get('until_s', inf)))
    if member.role not in ROLES or not is_id(member.name) or len(member.public) != PUBLIC_SIZE:
        raise ValueError(f'{member.name!r} has a role or key that this release does not support')
    return member


def _common(told: Document) -> Common:
    return Common(int(told['number']), float(told['from_s']), _read(told['lock']),
                  {bytes.fromhex(name): _read(key) for name, key in told['locked'].items()})


def _written(data: bytes) -> str:
    return base64.b64encode(data).decode()


def _read(text: str) -> bytes:
    return base64.b64decode(text, validate=True)
