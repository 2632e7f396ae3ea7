# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets a robot advance behind one that is leaving (moving block).

The follower is granted the free start of its unit and promised the rest, so it may stop on a
junction, but not for long. It becomes the next holder of the first node that is taken, which then
counts as part of its base. No robot follows onto a node for which another has waited longer, or a
convoy would keep that node.
"""

from itertools import takewhile
from typing import Mapping, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.claims import Claims, NOBODY
from robot_swarm_orch.coordinator.right_of_way.grant_filter import GrantFilter
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Nodes


class NextHolders:
    """The next holders of one decision: `named` and `declining`, as in an AuthorityChanged."""

    def __init__(self, site: Site, keeper: Keeper, requests: Mapping[int, ReservationRequest],
                 claims: Claims, units: NextUnits, grant_filter: GrantFilter):
        """Keep the sources, which change from one decision to the next."""
        self._site, self._keeper, self._requests = site, keeper, requests
        self._claims, self._units, self._filter = claims, units, grant_filter
        self.are_named = True
        self.begin()

    def begin(self) -> None:
        """Begin a decision."""
        self.named: Tuple[Tuple[int, int], ...] = ()
        self.declining: Tuple[int, ...] = ()

    def reconcile(self, request: ReservationRequest) -> bool:
        """Note a next holder that declines; return whether its report and the log differ."""
        awaited = self._keeper.awaited.get(request.number)
        if awaited and not request.report.follows:
            self.declining += (request.number,)
        return bool(awaited) and awaited != request.report.heir_of

    def awaited(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Return the first node that has not passed to its next holder yet."""
        for _, node in request.awaits:
            holder = self._claims.holder(node)
            if holder != request.number:
                return self._claims.held_by(node, holder)
        return None

    def _split(self, request: ReservationRequest) -> Tuple[Nodes, Nodes]:
        """Return the free start of a robot's next unit, and the rest."""
        free = tuple(takewhile(lambda node: self._claims.is_free_for(request.number, node),
                               request.next_unit))
        return free, request.next_unit[len(free):]

    def is_being_cleared(self, request: ReservationRequest) -> bool:
        """Return whether a unit's holders can all leave it, and a robot can wait before them."""
        free, rest = self._split(request)
        if free and ((request.end, free[-1]) not in self._units.edges_ahead(request)
                     or self.awaited(request) or not self._site.guards.keys().isdisjoint(free)):
            return False  # no robot waits in a doorway
        kept = self._claims.not_to_follow_onto(request.number, rest)
        self._claims.wait_for(kept)  # their holders may be let on before the next robot's turn
        return not kept

    def follow(self, request: ReservationRequest) -> bool:
        """Advance into a unit that is being cleared; return whether as a next holder."""
        free, rest = self._split(request)
        if free:
            self._claims.give(request.number, free)
            self._units.enter(request, free)
            request.obstacle = self._claims.conflict(request.number, rest)
        is_open = self._filter.closed_door(request) is None
        is_named = is_open and self._may_be_named(request, rest[0])
        if is_named:
            self.named += ((request.number, rest[0]),)
            self._units.step(request, as_heir=True)
        elif is_open:
            self._claims.wait_for(rest)
        if free or is_named:
            self._claims.promise(request.number, rest)
        return is_named

    def _may_be_named(self, request: ReservationRequest, node: int) -> bool:
        """Return whether a robot can move up behind a node's owner: one such owner at a time."""
        if not (self.are_named and request.report.follows
                and self._site.may_move_up(request.end, node)):
            return False
        owner, awaited = self._keeper.owner.get(node, NOBODY), self.awaited(request)
        ahead = self._requests.get(owner)
        return (ahead is not None and ahead is not request and owner == self._claims.holder(node)
                and ahead.report.follows and self._claims.will_be_free(node)
                and all(start != node for start, _ in ahead.awaits)
                and (awaited is None or awaited.holder == owner)
                and self._units.is_plain_ahead(request))
