# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the site of an event log in its data directory, so that nodes can be shown by name."""

from contextlib import suppress
from typing import Optional

from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle
from robot_swarm_orch.coordinator.event_log.replay import state_at
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.versions import site_of

SITE_COPY = 'site.yaml'
"""The coordinator's copy of its first site file, next to the event log."""


def logged_site(chronicle: Chronicle, state: Optional[FleetState] = None) -> Optional[Site]:
    """
    Return the site of a replayed state (default: the newest), or None if it is not stored.

    The state contains the site only after the first site change; until then the copy is used.
    """
    if state is None:
        with suppress(SwarmError):
            state = state_at(chronicle, chronicle.reach()[1])
    with suppress(SwarmError, OSError):
        if state is not None and state.versions.now is not None:
            return site_of(state.versions.now, state.versions.before)
        site = load_site(chronicle.path.with_name(SITE_COPY), 'site')
        if state is None or state.keeper.site_hash in (0, site.hash):
            return site
    return None
