# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads the key files of one process, and follows changes of them and of the roster."""

from concurrent.futures import Future
from contextlib import suppress
from functools import partial
import getpass
from math import inf
import os
from pathlib import Path
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import DEFAULT_SITE
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.key_authority import AUTHORITY, ROSTER
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import read_secret, Secret, SUFFIX
from robot_swarm_orch.network.security.newest_roster import NewestRoster, SignedRoster
from robot_swarm_orch.network.security.roster import read_roster, Roster
from robot_swarm_orch.util.daemon_call import call_in_daemon
from robot_swarm_orch.util.text_files import read_text


def own_files(place: Path, names: Sequence[str], usual: str = '') -> List[Path]:
    """
    Return the key files of a process; place: a folder with a roster, or a key in it.

    names: members that it speaks for. Without them it is `usual`, or who alone has a key there.
    """
    if place.suffix == SUFFIX and not names:
        return [place]
    folder = place.parent if place.suffix == SUFFIX else place
    if names or usual and (folder / f'{usual}{SUFFIX}').exists():
        return [folder / f'{name}{SUFFIX}' for name in names or [usual]]
    found = sorted(path for path in folder.glob(f'*{SUFFIX}') if path.name != AUTHORITY)
    if len(found) != 1:
        raise ConfigError(f'{folder} holds {len(found)} keys instead of one: name the key file '
                          f'itself, as {folder / "NAME"}{SUFFIX}')
    return found


KEYS = 'SWARM_KEYS'
"""Variable with the keys of who uses the command line: their file, or its folder."""

SITE = 'SWARM_SITE'
"""Variable with the site of commands that have no key, as on an installed robot."""

SETTLES_S = 5.0
"""A new key speaks so long after it was found: by then the others have read the roster, too."""


def user_name() -> str:
    """Return the name of who runs this process, '' if it is unknown."""
    try:
        return getpass.getuser()
    except (ImportError, KeyError, OSError):
        return ''


def operator_name(place: Optional[str] = None) -> str:
    """Return the name for the audit trail: the owner of the key in use, else the Unix account."""
    place = place or os.environ.get(KEYS)
    if place:
        with suppress(ConfigError, OSError):  # connecting reports what is wrong with the key
            key, = own_files(Path(place).expanduser(), (), user_name())
            return read_secret(key)[0].name
    return user_name() or 'operator'


def default_site_id() -> str:
    """Return the site of a command without `--site`: that of the user's key, if there is one."""
    without_key = os.environ.get(SITE) or DEFAULT_SITE
    if not os.environ.get(KEYS):
        return without_key
    try:
        key, = own_files(Path(os.environ[KEYS]).expanduser(), (), user_name())
        roster = key.parent / ROSTER
        return read_roster(read_text(roster, 'roster'), read_secret(key)[1], roster).site
    except (ConfigError, OSError):
        return without_key  # a command that needs the key reports what is wrong with it


class KeyFiles:
    """A `Keyring` that follows its files, and the rosters that are offered to `newest`."""

    def __init__(self, place: str, site: str, names: Sequence[str] = (), usual: str = '',
                 role: str = 'robot', stores_roster: bool = False):
        """
        Read them; raises ConfigError that says what is missing, and how to get it.

        names, usual: as `own_files` has them. role: that of a member who may have no key yet.
        stores_roster: whether to keep each new roster on disk for the next start.
        """
        self._role, self._stores_roster = role, stores_roster
        self._own = own_files(Path(place).expanduser(), names, usual)
        self._roster = self._own[0].parent / ROSTER
        self.trouble = ''  # why the files as they are now are not used; '' if they are
        self.storage_trouble = ''  # why the roster in use is not on disk
        self._seen, self._due_s = self._looks(), inf  # when own new keys begin to speak
        own, installed, signers = self._read()
        if installed.roster.site != site:
            raise ConfigError(f'the keys in {self._roster.parent} are for site '
                              f'{installed.roster.site!r}, but this site is {site!r}: use its '
                              'keys, or select the site with --site (for a node: site_file or '
                              'site_id)')
        self.newest = NewestRoster(installed, signers)
        self.newest.load()
        self.ring = Keyring(own, self.newest.signed.roster)
        self._tried = self._stored = self.newest.number
        self._storing: Optional['Future[None]'] = None

    def _read(self) -> Tuple[Sequence[Secret], SignedRoster, Tuple[bytes, ...]]:
        """Return the own keys, the roster beside them, and who may sign a roster."""
        missing = [path.stem for path in self._own if not path.exists()]
        if missing:
            raise ConfigError(f'{self._roster.parent} has no key for the {self._role} '
                              f'{", ".join(missing[:8])}: copy it there; see `swarm keys issue '
                              '--help` to create one')
        for path in self._own:
            if not os.access(path, os.R_OK):
                raise ConfigError(f'{user_name() or "this user"} may not read the key {path}: '
                                  f'run commands with sudo, or set {KEYS} to a key of your own')
        read = [read_secret(path) for path in self._own]
        text, signers = read_text(self._roster, 'roster'), read[0][1]
        installed = SignedRoster(read_roster(text, signers, self._roster), text)
        return [secret for secret, _ in read], installed, signers

    def _looks(self) -> Dict[Path, Tuple[int, ...]]:
        """Return by what one sees that files have changed."""
        found: Dict[Path, Tuple[int, ...]] = {}
        for path in (self._roster, *self._own):
            try:
                told = path.stat()
            except OSError:
                continue
            found[path] = (told.st_mtime_ns, told.st_ino, told.st_size)
        return found

    def look(self, now_s: float) -> bool:
        """
        Take in what has changed since the last look [s, Unix time]; return whether anything did.

        Files that do not fit together change nothing: `trouble` says so, until they do.
        """
        has_new_files = self._take_files(now_s)
        has_new_roster = self._take_newest_roster()
        if self._stores_roster:
            self._store_roster()
        return has_new_files or has_new_roster

    def _take_files(self, now_s: float) -> bool:
        if now_s + SETTLES_S < self._due_s < inf:  # the clock was set back
            self._due_s = now_s + SETTLES_S
        seen = self._looks()
        if seen == self._seen and now_s < self._due_s:
            return False
        is_news, self._seen = seen != self._seen, seen
        try:
            own, installed, _ = self._read()
            self.newest.keep_if_newer(installed)
            roster = self.newest.signed.roster
            if installed.roster.fleet != roster.fleet:
                roster = installed.roster  # for `renew` to reject
            if is_news:
                self._due_s = now_s + SETTLES_S if self._may_wait(own, roster, now_s) else inf
            if now_s < self._due_s < inf:
                own = self.ring.own
            else:
                self._due_s = inf
            self.ring.renew(own, roster)
        except (ConfigError, OSError) as error:
            self.trouble, self._due_s = f'the new keys are not used: {error}', inf
        else:
            self.trouble = ''
        return True

    def _take_newest_roster(self) -> bool:
        """Use a roster that was offered, whatever state the files are in."""
        roster = self.newest.signed.roster
        if roster.number <= max(self._tried, self.ring.roster.number):
            return False
        self._tried = roster.number
        try:
            self.ring.renew(self.ring.own, roster)
        except ConfigError as error:
            self.trouble = f'roster {roster.number} is not used: {error}'
        return True

    def _store_roster(self) -> None:
        """Have the roster in use written by another thread, and again until that succeeds."""
        if self._storing is not None:
            if not self._storing.done():
                return
            error, self._storing, self.storage_trouble = self._storing.exception(), None, ''
            if error is not None:
                self._stored = 0
                self.storage_trouble = (
                    f'the roster cannot be stored ({error}), so a restart would begin with an '
                    'older one: let this user write there, or set ROS_HOME')
        signed = self.newest.signed
        if self._stored < signed.roster.number == self.ring.roster.number:
            self._stored = signed.roster.number
            self._storing = call_in_daemon(partial(self.newest.store, signed))

    def _may_wait(self, own: Sequence[Secret], roster: Roster, now_s: float) -> bool:
        """Return whether there are new keys of our own, and the present ones are good as yet."""
        good = {member.id for member in roster.members if now_s + SETTLES_S < member.until_s}
        present = {secret.id for secret in self.ring.own}
        return present != {secret.id for secret in own} and present <= good
