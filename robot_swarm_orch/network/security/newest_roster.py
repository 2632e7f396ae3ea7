# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The newest roster that a process has seen, and its copy on disk for the next start."""

from pathlib import Path
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.roster import read_roster, Roster
from robot_swarm_orch.util.atomic_files import locked, write_whole
from robot_swarm_orch.util.installation import site_home

TEXT_MAX = 4 << 20
"""The size limit of a roster that comes over the network [characters]: some 10,000 members."""


class SignedRoster(NamedTuple):
    """A verified roster, with the text in which it is passed on."""

    roster: Roster
    text: str


class NewestRoster:
    """
    Keeps the roster with the highest number. Any thread may offer one.

    A roster proves itself by the authority's signature, so it does not matter who brings it.
    """

    def __init__(self, first: SignedRoster, signers: Tuple[bytes, ...]):
        """Begin with a roster from a file; `signers` are the authority's public keys."""
        self.signers = signers
        # Threads need no lock for this, because none removes the entry with the highest number.
        self._by_number = {first.roster.number: first}

    @property
    def signed(self) -> SignedRoster:
        """Return the newest roster."""
        rosters = self._by_number.copy()
        return rosters[max(rosters)]

    @property
    def number(self) -> int:
        """Return the number of the newest roster."""
        return self.signed.roster.number

    @property
    def path(self) -> Path:
        """Return the file of the copy, which all processes of a user share."""
        roster = self.signed.roster
        return site_home(roster.site) / f'roster-{roster.fleet}'

    def offer(self, text: str) -> Optional[Roster]:
        """Keep a roster if it is newer; return it, or None unless it is one of this fleet."""
        signed = self._verified(text)
        if signed is None:
            return None
        self.keep_if_newer(signed)
        return signed.roster

    def keep_if_newer(self, signed: SignedRoster) -> None:
        """Take a verified roster, unless it is an older one or of another fleet."""
        if not self._is_ours(signed.roster):
            return
        self._by_number.setdefault(signed.roster.number, signed)
        for older in sorted(self._by_number.copy())[:-1]:
            self._by_number.pop(older, None)

    def load(self) -> None:
        """Offer the copy on disk. The fleet replaces one that is missing or damaged."""
        self.offer(self._stored_text())

    def store(self, signed: SignedRoster) -> None:
        """Write the copy, unless another process has written a newer one; raises OSError."""
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with locked(self.path.parent):
            stored = self._verified(self._stored_text())
            if stored is None or stored.roster.number < signed.roster.number:
                write_whole(self.path, signed.text.encode(), 0o644)

    def _stored_text(self) -> str:
        try:
            return self.path.read_text(encoding='utf-8', errors='replace')
        except OSError:
            return ''

    def _verified(self, text: str) -> Optional[SignedRoster]:
        known = self.signed
        if text == known.text:
            return known
        if not 0 < len(text) <= TEXT_MAX:
            return None
        try:
            roster = read_roster(text, self.signers, 'that was received')
        except ConfigError:
            return None
        return SignedRoster(roster, text) if self._is_ours(roster) else None

    def _is_ours(self, roster: Roster) -> bool:
        known = self.signed.roster
        return (roster.site, roster.fleet) == (known.site, known.fleet)
