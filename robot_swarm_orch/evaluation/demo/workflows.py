# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The part of the storm's workload that uses place groups and confirmations, with its checks."""

from dataclasses import replace
from pathlib import Path
from typing import Dict, List, Tuple

from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import TIMEOUT_MAX_S, wait_in
from robot_swarm_orch.sim.checkers.workflow_checks import ConfirmationChecker, PlaceGroupChecker
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.loading import read_site
from robot_swarm_orch.site.writing import site_text
from robot_swarm_orch.types import Confirm, Confirmation, Order, OrderKind, OrderStatus

GROUP = 'storm_stations'
_GROUP_EVERY, _CONFIRM_EVERY = 2, 3
_STEPS = ('pick', 'drop', 'both')
_REPEAT_S, _STALE = 1.0, 4


def with_place_group(site_file: str, folder: Path) -> str:
    """Write a copy of a site file in which the stations form a place group; return its path."""
    drawing, stations = read_site(site_file), load_site(site_file).stations
    if not stations:
        return site_file
    drawing['place_groups'] = {**(drawing.get('place_groups') or {}), GROUP: list(stations)}
    path = folder / 'site_with_groups.yaml'
    path.write_text(site_text(drawing, ['A copy of the site, with a place group.']), 'utf-8')
    return str(path)


class Workflows:
    """Changes some orders of a stream, confirms their waits, and checks the statuses."""

    def __init__(self, site: Site):
        """Know of no order."""
        self._stations = site.place_groups.get(GROUP, ())
        self.places, self.waits = PlaceGroupChecker(), ConfirmationChecker()
        self._open: Dict[str, int] = {}  # order -> the wait that it is in
        self._sent: List[Tuple[str, int]] = []
        self.action_results = 0  # orders whose action goal has ended
        self._count, self._due_s = 0, 0.0

    def changed(self, order: Order) -> Order:
        """Return an order, now and then with a place group or a confirmation."""
        self._count += 1
        if order.kind != OrderKind.MOVE:
            return order
        if self._count % _GROUP_EVERY == 0:
            order = (replace(order, drop=GROUP) if order.drop in self._stations else
                     replace(order, pick=GROUP) if order.pick in self._stations else order)
        if self._count % _CONFIRM_EVERY == 0:  # no time-out: only a confirmation may end the wait
            step = _STEPS[self._count // _CONFIRM_EVERY % len(_STEPS)]
            order = replace(order, work=Work(confirm=Confirm(step, TIMEOUT_MAX_S)))
        self.waits.expect(order)
        return order

    def hear(self, status: OrderStatus) -> None:
        """Take in a status."""
        self.places.feed(status, self._stations)
        self.waits.feed(status)
        wait = wait_in(status.reason)
        if wait is None:
            self._open.pop(status.order_id, None)
        else:
            self._open[status.order_id] = wait

    def due(self, now_s: float) -> List[Confirmation]:
        """Return the confirmations to send: those of open waits, and stale ones again."""
        if now_s < self._due_s:
            return []
        self._due_s, stale = now_s + _REPEAT_S, self._sent[-_STALE:]
        for wait in self._open.items():
            self.waits.release(*wait)
            self._sent += [wait] * (wait not in stale)
        return [Confirmation(*wait, 'storm')
                for wait in dict.fromkeys((*stale, *self._open.items()))]

    def drop_of(self, order: Order) -> str:
        """Return where an order was to drop: for a place group, the place that its status gave."""
        return self.places.chosen.get((order.order_id, 'drop'), order.drop)
