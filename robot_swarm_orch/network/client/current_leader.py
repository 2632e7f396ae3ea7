# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Choose the fleet view of the current leader: the coordinator whose leases are received.

A FleetStatus is latched, so that a screen sees the fleet at once. Who comes late may so hear the
last word of a coordinator that led long ago and is cut off or hangs. A lease is never latched: it
says who leads now.
"""

from typing import Dict, Optional

from robot_swarm_orch.types import FleetView, Lease

_LEADERS_MAX = 64


class CurrentLeader:
    """
    Takes in leases and views in any order.

    `view` is the newest one of somebody who led when it was heard, `lease` that of who leads now;
    None while there was none.
    """

    def __init__(self) -> None:
        """Know of no leader."""
        self.view: Optional[FleetView] = None
        self.lease: Optional[Lease] = None
        self._views: Dict[str, FleetView] = {}  # leader -> its newest view

    def hear_lease(self, lease: Lease) -> None:
        """Take in that somebody leads; of one group's leases that of the newest term counts."""
        known = self.lease
        if known is None or lease.term >= known.term or lease.group_id != known.group_id:
            self.lease = lease
            self._choose()

    def hear_view(self, view: FleetView) -> None:
        """Take in a view, late or not."""
        known = self._views.get(view.leader_id)
        if known is None and len(self._views) >= _LEADERS_MAX:
            self._views.clear()
        if known is None or view.group_id != known.group_id or (
                view.term, view.commit_index) >= (known.term, known.commit_index):
            self._views[view.leader_id] = view
            self._choose()

    def presume(self) -> None:
        """Take the newest view if no lease is known: a paused simulation sends none."""
        if self.lease is None and self._views:
            self.view = max(self._views.values(), key=lambda view: (view.term, view.commit_index))

    def _choose(self) -> None:
        lease = self.lease
        view = None if lease is None else self._views.get(lease.leader_id)
        if lease is not None and view is not None and view.term == lease.term:
            self.view = view
