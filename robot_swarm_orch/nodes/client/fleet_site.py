# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gets the active site from the leader, so that clients can name places without the site file."""

import contextlib
from typing import Any, Optional

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import relay_hint
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.versions import site_of, SiteWord

_LATCHED_S = 1.0  # within which a leader's last word comes


class SiteEar:
    """Hears which site the fleet has."""

    def __init__(self, client: FleetClient):
        """Listen from now on."""
        self._client = client
        self._newest: Optional[SiteWord] = None
        client.subscribe(topics.SITE, self._on_word)

    def _on_word(self, msg: Any) -> None:
        word = self._client.wire.hear(self._client.wire.read_site, msg)
        # Of two that believe to lead for a moment the newer one counts.
        if word is not None and (self._newest is None or word.number >= self._newest.number):
            self._newest = word

    def next_word(self, timeout_s: float) -> Optional[SiteWord]:
        """Return the next word, None if there is none in time."""
        self._newest = None
        if self._client.wait(timeout_s, lambda: self._newest is not None):
            self._client.wait(0.2)
        return self._newest

    def hear(self, timeout_s: float) -> SiteWord:
        """Return the next word; raises NoAnswer."""
        word = self.next_word(timeout_s)
        if word is None:
            raise NoAnswer(
                f'no leader of site {self._client.site_id} published its site within '
                f'{timeout_s:g} s. ' + (
                    relay_hint(self._client.node) or 'Is the fleet running with this site id, and '
                    'with a release that supports live site changes?'))
        return word


def known_site(path: str) -> Optional[Site]:
    """Return the site of a file, or the demo's if none is given; None where that is not there."""
    if path:
        return load_site(path)
    with contextlib.suppress(SwarmError, FileNotFoundError):
        return load_site(default_site_file())
    return None


def site_with(client: FleetClient, path: str, site_hash: int,
              timeout_s: float = _LATCHED_S) -> Optional[Site]:
    """Return the site with a hash: that of a file, else as the fleet tells it; None if neither."""
    site = known_site(path)
    if site is not None and site.hash == site_hash:
        return site
    word = SiteEar(client).next_word(max(timeout_s, _LATCHED_S))
    if word is None or word.hash not in (0, site_hash):  # 0: sent before the log had a site
        return None
    site = site_of(word.now, word.before)
    return site if word.hash or site.hash == site_hash else None
