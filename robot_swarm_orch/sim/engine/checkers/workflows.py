# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks place groups and confirmations, from the statuses that clients receive."""

from typing import Dict

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.sim.checkers.workflow_checks import ConfirmationChecker, PlaceGroupChecker
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker, Restore


class PlaceGroups(FleetChecker):
    """A storage or parking place of a group serves one order at a time."""

    name, has_checked = 'place_groups', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because a site change can add a group."""
        super().__init__()
        self._fleet, self._places = fleet, self.use(PlaceGroupChecker())

    def restored(self, restore: Restore) -> None:
        """Start anew: the choices of the lost cluster no longer hold."""
        self._places = self.use(PlaceGroupChecker())

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Check the places that the statuses name."""
        if outputs.statuses and (self.has_checked or self._fleet.world.site.place_groups):
            self.has_checked = True
            for status in outputs.statuses:
                self._places.feed(status, self._fleet.world.site.stations)


class Confirmations(FleetChecker):
    """
    A step that needs a confirmation begins only after its own confirmation or timeout.

    `ordered` has orders as their clients sent them. Any other order is taken from the log.
    """

    name, has_checked = 'confirmations', False

    def __init__(self, fleet: FleetBase):
        """Watch any fleet, because orders can come at any time."""
        super().__init__()
        self._fleet, self._waits = fleet, self.use(ConfirmationChecker())
        self.ordered: Dict[str, OrderSpec] = {}
        self._known = 0  # how many of `fleet.submitted` are in `ordered`

    def restored(self, restore: Restore) -> None:
        """Follow only later orders; a person decides how those of the backup go on."""
        self._waits = self.use(ConfirmationChecker())

    def committed(self, commit: Commit) -> None:
        """Follow orders, confirmations and timeouts."""
        for position, (kind, event) in enumerate(commit.events):
            if kind in ('WaitConfirmed', 'WaitTimedOut'):
                self._waits.release(event.order_id, event.wait)
            elif kind == 'OrderPlaced' and position not in commit.rejected:
                self._expect(event.spec)

    def _expect(self, logged: OrderSpec) -> None:
        submitted = self._fleet.submitted
        self.ordered.update((order.order_id, order) for order in submitted[self._known:])
        self._known = len(submitted)
        order = self.ordered.get(logged.order_id, logged)
        if order.work.confirm is not None and not order.legs:
            self.has_checked = True
            self._waits.expect(order)

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Check the steps that the statuses show."""
        for status in outputs.statuses if self.has_checked else ():
            self._waits.feed(status)
