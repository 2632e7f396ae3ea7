# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The keys of one process: its own, and the public keys of the members on the roster."""

from typing import Dict, FrozenSet, Optional, Sequence, Set, Tuple, TYPE_CHECKING

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.keys import HALF, Secret, verifier
from robot_swarm_orch.network.security.roster import Member, Roster

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

COMMON_OVERLAPS_S = 30.0
"""Once a common key has been in use for so long, the one before does not count any more."""


class Keyring:
    """
    The keys by which a process seals what it says and checks what it hears.

    `own` are its secrets: one, or one for each robot that it hosts. `version` grows whenever
    `renew` has changed something. What costs time is worked out once for each pair of keys.
    """

    def __init__(self, own: Sequence[Secret], roster: Roster):
        """Take secrets and their roster; raises ConfigError when they do not belong together."""
        self.version = 0
        self.fleet = f'{roster.site}/{roster.fleet}'
        self.outdated: Set[str] = set()  # see `note_rejected_common`; the reader empties it
        self._pairs: Dict[Tuple[bytes, bytes], bytes] = {}
        self._verifiers: Dict[bytes, 'Ed25519PublicKey'] = {}
        self._take(tuple(own), roster)

    def renew(self, own: Sequence[Secret], roster: Roster) -> None:
        """Go on with new keys; raises ConfigError, and changes nothing, if they do not fit."""
        if f'{roster.site}/{roster.fleet}' != self.fleet:
            raise ConfigError('the roster now belongs to another fleet: restart this process')
        if roster.number < self.roster.number:
            raise ConfigError(f'the roster has number {roster.number}, but number '
                              f'{self.roster.number} was already loaded: older rosters are '
                              'rejected')
        self._take(tuple(own), roster)
        self.version += 1

    def _take(self, own: Tuple[Secret, ...], roster: Roster) -> None:
        members = {member.id: member for member in roster.members}
        missing = [secret.name for secret in own
                   if getattr(members.get(secret.id), 'name', None) != secret.name]
        if missing:
            raise ConfigError(f'the key of {", ".join(missing)} is not on the roster: it was '
                              'revoked, or the roster is older than the key')
        self.own, self.roster, self._members = own, roster, members
        self._by_name = {secret.name: secret for secret in own}
        self._common = {common.number.to_bytes(4, 'little'): (common.from_s, key)
                        for common in roster.common
                        for key in [next(filter(None, map(common.open, own)), b'')] if key}
        for secret in own:  # now, not in the middle of an election
            for member in members.values():
                if {members[secret.id].role, member.role} & {'coordinator'}:
                    self.pair(secret, member)

    @property
    def roles(self) -> FrozenSet[str]:
        """Return the roles in which this process speaks."""
        return frozenset(self._members[secret.id].role for secret in self.own)

    def ends_s(self) -> float:
        """Return when the first of the own keys ends [s, Unix time]."""
        return min(self._members[secret.id].until_s for secret in self.own)

    def speaking_as(self, name: str) -> Secret:
        """Return the secret of a member who is here; of any, for a name that is not."""
        return self._by_name.get(name) or self.own[0]

    def member(self, name: bytes, now_s: float) -> Optional[Member]:
        """Return whose key words call by four bytes, None if it is on no roster or has ended."""
        member = self._members.get(name)
        return member if member is not None and now_s < member.until_s else None

    def pair(self, own: Secret, member: Member) -> bytes:
        """Return the key that only one of us and a member have."""
        key = self._pairs.get((own.id, member.id))
        if key is None:
            key = self._pairs[own.id, member.id] = own.shared_with(member.public, b'words')
        return key

    def listeners(self, own: Secret, roles: FrozenSet[str],
                  name: str = '') -> Tuple[Tuple[bytes, bytes], ...]:
        """Return (id, shared key) of the members of some roles; name: of that one alone."""
        return tuple((member.id, self.pair(own, member)) for member in self.roster.members
                     if member.role in roles and name in ('', member.name))

    def has_signed(self, member: Member, signature: bytes, content: bytes) -> bool:
        """Return whether a signature is a member's, for that content."""
        from cryptography.exceptions import InvalidSignature
        known = self._verifiers.get(member.public[:HALF])
        if known is None:
            known = self._verifiers[member.public[:HALF]] = verifier(member.public)
        try:
            known.verify(signature, content)
        except InvalidSignature:
            return False
        return True

    def common_now(self, now_s: float) -> Tuple[bytes, bytes]:
        """Return (name, key) of the common key in use; ConfigError where none is known."""
        keys = sorted((from_s, name, key) for name, (from_s, key) in self._common.items())
        if not keys:
            raise ConfigError('this member has no group key: only robots and coordinators have '
                              'one')
        # By a clock that is behind, none has begun. The newest is what the others still accept.
        return ([one for one in keys if one[0] <= now_s] or keys)[-1][1:]

    def common(self, name: bytes, now_s: float) -> Optional[bytes]:
        """Return a common key that still counts, or counts already; else None."""
        from_s, key = self._common.get(name, (0.0, None))
        is_over = any(from_s < later_s <= now_s - COMMON_OVERLAPS_S
                      for later_s, _ in self._common.values())
        return None if is_over else key

    def note_rejected_common(self, member: Member, name: bytes) -> None:
        """Add a member to `outdated` if it seems to use a common key that was replaced."""
        if int.from_bytes(name, 'little') < max((one.number for one in self.roster.common),
                                                default=0):
            self.outdated.add(member.name)
