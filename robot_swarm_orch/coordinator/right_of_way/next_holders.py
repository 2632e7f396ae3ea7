# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the next holder of a node, which may advance behind the current one (moving block).

An heir is named only behind a robot that owns the way on, so it will not wait long. For all other
rules of the policy the node then counts as given.
"""

from typing import Dict, Optional, Tuple

from robot_swarm_orch.coordinator.right_of_way.claims import Claims, NOBODY
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site


class NextHolders:
    """What one decision says of heirs: `named` and `declining`, as in an AuthorityChanged."""

    def __init__(self, site: Site, keeper: Keeper, wishes: Dict[int, ReservationRequest],
                 claims: Claims,
                 survey: NextUnits):
        """Look at what the traffic policy knows, as it changes."""
        self._site, self._keeper, self._wishes = site, keeper, wishes
        self._claims, self._survey = claims, survey
        self.are_named = True
        self.begin()

    def begin(self) -> None:
        """Begin a decision."""
        self.named: Tuple[Tuple[int, int], ...] = ()
        self.declining: Tuple[int, ...] = ()

    def hear(self, wish: ReservationRequest) -> bool:
        """Note an heir that declines; return whether it and the log differ, so a row is due."""
        awaited = self._keeper.awaited.get(wish.number)
        if awaited and not wish.report.follows:
            self.declining += (wish.number,)
        return bool(awaited) and awaited != wish.report.heir_of

    def awaited(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the first node that an heir has not inherited yet, and who still has it."""
        for _, node in wish.awaits:
            holder = self._claims.holder(node)
            if holder != wish.number:
                return Obstacle(node, 'blocked' if node in self._keeper.blocked else 'held',
                                holder)
        return None

    def name(self, wish: ReservationRequest) -> bool:
        """Name a robot the heir of its next node, which is being left; False if it can't be."""
        node = wish.next_unit[0]
        if not (self.are_named and wish.report.follows
                and self._site.may_move_up(wish.end, node) and self._leads_on(wish, node)
                and self._survey.is_plain_ahead(wish)):
            return False
        self.named += ((wish.number, node),)
        self._survey.step(wish, as_heir=True)
        return True

    def _leads_on(self, wish: ReservationRequest, node: int) -> bool:
        """Return whether a node's owner is one to move up behind: one such robot at a time."""
        number, awaited = self._keeper.owner.get(node, NOBODY), self.awaited(wish)
        ahead = self._wishes.get(number)
        return (ahead is not None and ahead is not wish and number == self._claims.holder(node)
                and ahead.report.follows and self._claims.will_be_free(node)
                and all(start != node for start, _ in ahead.awaits)
                and (awaited is None or awaited.holder == number))
