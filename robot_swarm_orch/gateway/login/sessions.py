# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Browser sessions: kept in memory, with one file each so that they survive a restart.

A file is named by the hash of the cookie, so reading the directory gives no access. Gateways that
share the directory see each other's sign-ins and logouts at their next `synchronize`.
"""

import asyncio
from contextlib import suppress
from dataclasses import asdict, dataclass
import hashlib
import json
import os
from pathlib import Path
import secrets
import time
from typing import Callable, Dict, Optional, Set

from robot_swarm_orch.gateway.settings import ROLES
from robot_swarm_orch.gateway.supervision import Trouble
from robot_swarm_orch.util.atomic_files import write_whole

FOLDER_NAME, VERSION = 'sessions', 1
PER_USER_MAX = 50
"""A further sign-in ends that user's oldest session."""


@dataclass(frozen=True)
class Session:
    """A sign-in. Times are seconds since the epoch."""

    name: str
    role: str  # at sign-in; a local user's current role counts instead
    issuer: str  # of the OpenID provider; '' for a local user
    stamp: str  # `User.stamp` of a local user
    until_s: float
    stop_until_s: float  # until then, it may still send an emergency stop


def _key(cookie: str) -> str:
    return hashlib.sha256(cookie.encode('utf-8', 'replace')).hexdigest()


class Sessions:
    """The sessions of a gateway. Only the constructor touches the disk in the calling thread."""

    def __init__(self, folder: Path, clock: Callable[[], float] = time.monotonic) -> None:
        """Load the stored sessions; `clock` is steady."""
        self._folder, self._lock, self._clock = folder, asyncio.Lock(), clock
        self._expired_s: Dict[str, float] = {}  # since when each seems expired, by that clock
        self._unsaved: Set[str] = set()
        self._ended: Set[str] = set()  # their files are still to be deleted
        self.trouble = Trouble('sessions')
        self._sessions: Dict[str, Session] = {}
        with suppress(OSError):  # `synchronize` reports it
            self._sessions = self._read({})

    def get(self, cookie: str) -> Optional[Session]:
        """Return the session of a cookie, expired or not."""
        return self._sessions.get(_key(cookie))

    def add(self, session: Session) -> str:
        """Start a session, and return the value of its cookie."""
        own = sorted((one.until_s, key) for key, one in self._sessions.items()
                     if (one.name, one.issuer) == (session.name, session.issuer))
        for _, key in own[:-(PER_USER_MAX - 1)]:
            self._end(key)
        cookie = secrets.token_urlsafe(32)
        self._sessions[_key(cookie)] = session
        self._unsaved.add(_key(cookie))
        return cookie

    def end(self, cookie: str) -> None:
        """End the session of a cookie, if it has one."""
        self._end(_key(cookie))

    def end_all(self, name: str) -> int:
        """End the sessions of a user, local or of the provider; return how many there were."""
        keys = [key for key, one in self._sessions.items() if one.name == name]
        for key in keys:
            self._end(key)
        return len(keys)

    def _end(self, key: str) -> None:
        if self._sessions.pop(key, None):
            self._unsaved.discard(key)
            self._ended.add(key)

    def _end_expired(self, now_s: float) -> None:
        """End sessions that have seemed expired for a whole lifetime: a date may be wrong."""
        steady_s = self._clock()
        self._expired_s = {key: self._expired_s.get(key, steady_s)
                           for key, one in self._sessions.items() if one.stop_until_s < now_s}
        for key, since_s in self._expired_s.items():
            session = self._sessions[key]
            if steady_s - since_s >= 2.0 * (session.stop_until_s - session.until_s):
                self._end(key)

    async def synchronize(self, now_s: float) -> None:
        """Store the changes, and load those of other gateways. After a failure, memory counts."""
        async with self._lock:
            self._end_expired(now_s)
            saving, deleting = set(self._unsaved), set(self._ended)
            try:
                stored = await asyncio.to_thread(
                    self._exchange, dict(self._sessions), saving, deleting)
            except OSError as error:
                self.trouble.set(f'cannot use {self._folder}: {error.strerror}. A restart forgets '
                                 'sign-ins and logouts: make data_dir writable')
                return
            self.trouble.set('')
            self._unsaved -= saving
            self._ended -= deleting
            stored.update((key, self._sessions[key]) for key in self._unsaved)  # added meanwhile
            self._sessions = {key: one for key, one in stored.items() if key not in self._ended}

    def _exchange(self, known: Dict[str, Session], saving: Set[str], deleting: Set[str]
                  ) -> Dict[str, Session]:
        for key in deleting:
            (self._folder / f'{key}.json').unlink(missing_ok=True)
        for key in saving:
            self._folder.mkdir(0o700, parents=True, exist_ok=True)
            write_whole(self._folder / f'{key}.json', json.dumps(
                {'version': VERSION, 'session': asdict(known[key])}).encode(), 0o600)
        return self._read(known)

    def _read(self, known: Dict[str, Session]) -> Dict[str, Session]:
        try:
            keys = [name[:-5] for name in os.listdir(self._folder) if name.endswith('.json')]
        except FileNotFoundError:
            return {}
        found = ((key, known.get(key) or self._read_one(key)) for key in keys)
        return {key: session for key, session in found if session}

    def _read_one(self, key: str) -> Optional[Session]:
        """Return a stored session; None for a damaged one, whose user signs in again."""
        with suppress(OSError, ValueError, KeyError, TypeError):
            content = json.loads((self._folder / f'{key}.json').read_bytes())
            session = Session(**content['session'])
            if (content['version'] == VERSION and session.role in ROLES
                    and 0.0 < session.until_s <= session.stop_until_s):
                return session
        return None
