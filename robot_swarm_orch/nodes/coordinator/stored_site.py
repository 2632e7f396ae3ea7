# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The copy of the site file that is stored beside the Raft log.

People change a site file in its place and start the coordinators again. The log knows the old site
by its hash alone until it is first changed while the fleet drives, so a copy lies in the data
directory: the fleet goes on with that, and says how it takes the new one.
"""

from contextlib import suppress
from pathlib import Path
from typing import Callable, Optional

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.errors import OtherSite, SwarmError
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.versions import shows
from robot_swarm_orch.util.atomic_files import write_whole

NAME = 'site.yaml'


class StoredSite:
    """
    The copy in a data directory.

    `trouble` says that a coordinator was started with another site than the fleet has, '' if not.
    """

    def __init__(self, data_dir: Path):
        """Use a data directory that exists."""
        self._path = data_dir / NAME
        self._unsaved: Optional[bytes] = None
        self.trouble = ''

    def opened(self, given: Site, make: Callable[[Site], Replica]) -> Replica:
        """
        Return what `make` makes of the site that was given, or of the log's own.

        Raises OtherSite where the log was laid for another one that is not kept here.
        """
        try:
            replica = make(given)
        except OtherSite as error:
            kept = self._kept()
            if kept is None or kept.hash != error.site_hash:
                raise
            replica = make(kept)
        now = replica.state.versions.now
        if now is None and replica.site is given:
            self._unsaved = unpacked(given.source).encode()
            self.save()
        elif now is None or not shows(now, given):
            self.trouble = ("the site file differs from the fleet's active site, which stays in "
                            'use: `swarm site plan FILE` shows the differences, `swarm site apply '
                            'FILE` switches to the file')
        return replica

    def save(self) -> None:
        """Write the copy if that is still due; a failure sets `trouble` and keeps the old copy."""
        if self._unsaved is None:
            return
        try:
            if not self._holds(self._unsaved):
                write_whole(self._path, self._unsaved)
        except OSError as error:
            self.trouble = (f'cannot write the copy of the site file {self._path}: '
                            f'{error.strerror}. Free disk space; the write is retried')
        else:
            self._unsaved, self.trouble = None, ''

    def _holds(self, content: bytes) -> bool:
        with suppress(OSError):
            return self._path.read_bytes() == content
        return False

    def _kept(self) -> Optional[Site]:
        """Return the site that is kept, None if there is none that can be read."""
        try:
            return load_site(self._path, 'site')  # whatever it is called
        except (SwarmError, OSError):
            return None
