# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The key authority's directory: the secret that signs the roster, and the issued keys.

    authority.key   signs the roster; it never leaves this folder
    roster          goes with each key; running machines pass the newest one on
    r001.key        for the machine of r001 alone, and so on
"""

from contextlib import ExitStack
from dataclasses import replace
from hashlib import blake2b
from math import ceil, inf
import os
from pathlib import Path
from typing import Iterable, List, Optional, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.file_signatures import (
    ed25519_of_cryptography, keys_of, private_key, public_line)
from robot_swarm_orch.network.security.keys import (
    check_private, PRIVATE, Secret, SECRET_SIZE, secret_text, SUFFIX, write_private)
from robot_swarm_orch.network.security.newest_roster import NewestRoster, SignedRoster
from robot_swarm_orch.network.security.roster import (
    IN_COMMON, lock, Member, read_roster, ROLES, Roster, write_roster)
from robot_swarm_orch.util.atomic_files import staged, write_whole
from robot_swarm_orch.util.spelling import is_id, is_ros_name
from robot_swarm_orch.util.text_files import read_text

AUTHORITY, ROSTER = 'authority.key', 'roster'
SPREADS_S = 60.0
"""A new common key is used from so long after it was made: by then all have the roster."""


def found(folder: Path, site: str) -> 'KeyAuthority':
    """Make the folder of a new fleet; raises ConfigError where there is one."""
    if not is_ros_name(site):
        raise ConfigError(f'{site!r} is not a valid site id: use letters, digits and single '
                          'underscores')
    if (folder / AUTHORITY).exists():
        raise ConfigError(f'{folder} already holds the keys of a fleet: choose another --keys')
    ed25519 = ed25519_of_cryptography()
    from cryptography.hazmat.primitives import serialization
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    key = ed25519.Ed25519PrivateKey.generate()
    write_private(folder / AUTHORITY, key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH,
        serialization.NoEncryption()).decode())
    authority = KeyAuthority(folder, Roster(site, os.urandom(8).hex(), 0))
    try:
        authority.write(((1, 0.0),))
    except OSError:
        (folder / AUTHORITY).unlink()  # so that the command can be repeated
        raise
    return authority


class KeyAuthority:
    """Issues, renews and revokes keys, and writes the roster after each act."""

    def __init__(self, folder: Path, roster: Optional[Roster] = None):
        """Open a folder that `found` made; raises ConfigError."""
        path = folder / AUTHORITY
        if not path.exists():
            raise ConfigError(f'{folder} holds no fleet keys: create them with `swarm keys init`')
        check_private(path)
        self.folder, self._key = folder, private_key(path)
        self._line = public_line(self._key)
        self.roster: Roster = roster or read_roster(
            read_text(folder / ROSTER, 'roster'), keys_of([self._line], path), folder / ROSTER)

    def newest(self) -> NewestRoster:
        """Return the roster in the form in which it is exchanged with the fleet."""
        signed = SignedRoster(self.roster, read_text(self.folder / ROSTER, 'roster'))
        return NewestRoster(signed, keys_of([self._line], self.folder / AUTHORITY))

    def issue(self, role: str, names: Iterable[str]) -> List[Path]:
        """Make keys for new members; return their files. All or none; raises ConfigError."""
        names = list(dict.fromkeys(names))
        if role not in ROLES:
            raise ConfigError(f'{role!r} is not a role: use one of {", ".join(ROLES)}')
        for name in names:
            if not (is_ros_name if role == 'robot' else is_id)(name) or name == 'authority':
                raise ConfigError(f'{name!r} is not a valid name for the role {role}')
            if self.roster.of(name):
                raise ConfigError(f'{name} already has a key: `swarm keys rotate {name}` replaces '
                                  'it')
        made = [self._make(name, role) for name in names]
        return self._hand_out(made, self.roster.members + tuple(member for member, _ in made))

    def rotate(self, names: Iterable[str], until_s: float, now_s: float = -inf) -> List[Path]:
        """
        Make new keys for members, whose present ones end at a time; return the files.

        The common key changes when they end, since they can decrypt the one in use; but not
        within SPREADS_S of `now_s`.
        """
        names = list(dict.fromkeys(names))
        made = [self._make(name, self._known(name)[0].role) for name in names]
        # Who has two keys already keeps the newer one of them.
        kept = [replace(self.roster.of(name)[0], until_s=until_s) for name in names]
        others = [member for member in self.roster.members if member.name not in names]
        members = (*others, *(member for member, _ in made), *kept)
        if until_s == inf or not any(member.role in IN_COMMON for member in kept):
            return self._hand_out(made, members)
        change_s = max(_next_change_s(until_s), now_s + SPREADS_S)
        unchanged = [(old.number, old.from_s) for old in self.roster.common
                     if old.from_s < change_s and not any(
                         old.from_s < new.from_s < now_s - SPREADS_S
                         for new in self.roster.common)]
        return self._hand_out(made, members, (*unchanged, *self._new_common(change_s, members)))

    def revoke(self, names: Iterable[str], now_s: float) -> None:
        """Take members out of the fleet, and give the others a new common key."""
        names = set(names)
        for name in names:
            self._known(name)
        # One that has not begun yet is known to who is shut out now, so it never begins.
        present = [(old.number, old.from_s) for old in self.roster.common if old.from_s <= now_s]
        members = tuple(member for member in self.roster.members if member.name not in names)
        self._change(members, (*present[-1:], *self._new_common(now_s + SPREADS_S, members)))
        for name in names:
            (self.folder / f'{name}{SUFFIX}').unlink(missing_ok=True)

    def _new_common(self, first_s: float, members: Tuple[Member, ...]) -> List[Tuple[int, float]]:
        """
        Return (number, start [s]) of new common keys: at `first_s`, and at each later change.

        Changes that were scheduled before get new keys too, since earlier rosters contain theirs.
        """
        later = {*(old.from_s for old in self.roster.common),
                 *(_next_change_s(member.until_s) for member in members
                   if member.role in IN_COMMON and first_s < member.until_s < inf)}
        used = max((self.roster.number, *(old.number for old in self.roster.common)))
        return list(enumerate(
            [first_s, *sorted(from_s for from_s in later if from_s > first_s)], used + 1))

    def _known(self, name: str) -> Tuple[Member, ...]:
        members = self.roster.of(name)
        if not members:
            raise ConfigError(f'{name} is not on the roster: `swarm keys list` shows the members')
        return members

    def _make(self, name: str, role: str) -> Tuple[Member, bytes]:
        """Return a new member and its secret; words name a key by four bytes, so no two share."""
        known = {member.id for member in self.roster.members}
        while True:
            seed = os.urandom(SECRET_SIZE)
            member = Member(name, role, Secret(name, seed).public)
            if member.id not in known:
                return member, seed

    def _hand_out(self, made: List[Tuple[Member, bytes]], members: Tuple[Member, ...],
                  common: Tuple[Tuple[int, float], ...] = ()) -> List[Path]:
        """Write new key files and the roster; on a full disk none of them changes."""
        paths = [self.folder / f'{member.name}{SUFFIX}' for member, _ in made]
        with ExitStack() as files:
            for path, (member, seed) in zip(paths, made):
                files.enter_context(
                    staged(path, secret_text(member.name, seed, self._line).encode(), PRIVATE))
            self._change(members, common)
        return paths

    def _change(self, members: Tuple[Member, ...],
                common: Tuple[Tuple[int, float], ...] = ()) -> None:
        before, self.roster = self.roster, replace(self.roster, members=members)
        try:
            self.write(common or tuple((old.number, old.from_s) for old in before.common))
        except OSError:
            self.roster = before
            raise

    def write(self, common: Tuple[Tuple[int, float], ...]) -> None:
        """Write the next roster; common: number of each common key, and when it begins [s]."""
        self.roster = replace(self.roster, number=self.roster.number + 1, common=tuple(
            lock(number, from_s, self._common_key(number), Secret('', os.urandom(SECRET_SIZE)),
                 self.roster.members) for number, from_s in common))
        write_whole(self.folder / ROSTER, write_roster(self.roster, self._key).encode())

    def _common_key(self, number: int) -> bytes:
        """Return a common key, which only who holds the authority's secret can work out."""
        return blake2b(self._key.private_bytes_raw() + number.to_bytes(8, 'little'),
                       digest_size=32, person=b'swarm common').digest()


def _next_change_s(until_s: float) -> float:
    """Return when the common key changes for a key that ends; those of one minute share it."""
    return ceil(until_s / SPREADS_S) * SPREADS_S


def listing(roster: Roster, now_s: float) -> List[str]:
    """Return a line for each key of a roster."""
    return [f'{member.name:16}{member.role:13}{member.id.hex()}' + (
        '' if member.until_s == inf else '  expired' if member.until_s <= now_s
        else f'  expires in {(member.until_s - now_s) / 60.0:.0f} min')
        for member in sorted(roster.members, key=lambda one: (one.role, one.name, one.until_s))]
