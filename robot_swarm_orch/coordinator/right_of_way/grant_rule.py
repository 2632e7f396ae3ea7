# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The rule that decides whether a robot may reserve its next nodes, and if not, why.

The numbered policy behind it stands in `traffic.py`.
"""

from typing import FrozenSet, Optional

from robot_swarm_orch.coordinator.right_of_way.advice import Advisor
from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.claims import Claims, NOBODY
from robot_swarm_orch.coordinator.right_of_way.deadlock_resolution import DeadlockResolution
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.oncoming import Oncoming
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.scheduling import Scheduling
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site


class GrantRule:
    """Judges wishes in the midst of a decision; `open_doors` is set at the beginning of each."""

    def __init__(self, site: Site, keeper: Keeper, survey: NextUnits, claims: Claims,
                 waits: WaitGraph, areas: Areas, limits: Restrictions, advisor: Advisor,
                 resolution: DeadlockResolution, oncoming: Oncoming, obstructions: Obstructions,
                 scheduling: Scheduling):
        """Look at what the traffic policy knows, as it changes."""
        self._site, self._keeper, self._survey, self._claims = site, keeper, survey, claims
        self._waits, self._areas, self._limits, self._advisor = waits, areas, limits, advisor
        self._resolution, self._oncoming, self._obstructions = resolution, oncoming, obstructions
        self._scheduling = scheduling
        self.open_doors: FrozenSet[int] = frozenset()

    def why_not(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return what keeps a robot from its next unit, None if it may have it."""
        number, unit = wish.number, wish.next_unit
        first = wish.report.wanted[wish.count]
        if self._limits.is_paused(number) or self._limits.is_in_paused_area(unit):
            return Obstacle(first, 'paused')
        if self._scheduling.leads(number):
            if refusal := self._scheduling.refusal(number, unit, first):
                return wish.cut_off or refusal
            return (self._why_shut(wish) or self._why_barred(wish) or self._why_area(wish)
                    or self.why_not_free(wish) or self.why_door(wish))
        if self._obstructions.nodes and (obstruction := self._why_cut_off(wish)):
            return obstruction
        if self._resolution.is_active and (kept := self._resolution.refusal(number, unit)):
            return Obstacle(kept[0], 'plan', kept[1])
        if not unit:
            return Obstacle(wish.report.wanted[-1], 'junction')
        return (self._why_shut(wish) or self._why_barred(wish) or self._why_area(wish)
                or self._why_oncoming(wish) or self.why_not_free(wish) or self._why_ring(wish)
                or self.why_door(wish))

    def _why_cut_off(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the obstruction that a robot would only drive up to, unless it makes way."""
        end = wish.end if wish.unit is None else wish.unit[1]
        if (self._resolution.involves(wish.number) or self._advisor.to.get(wish.number) == end
                or wish.unit is not None and not wish.unit[2]):  # it gets back onto a node
            return None
        return self._obstructions.obstacle(wish, end)

    def _why_oncoming(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return who has to leave a single lane first; robots that make way are exempt."""
        if wish.aim != wish.goal or wish.number in self._advisor.to or (
                self._resolution.is_active and self._resolution.involves(wish.number)):
            return None
        return self._oncoming.obstacle(wish, wish.next_unit)

    def _why_shut(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return where the first edge of a robot's next unit leads that is blocked."""
        shut, dividers = self._keeper.shut_edges, self._limits.dividers
        if not (shut or dividers):
            return None
        return next((Obstacle(edge[1], 'shut') for edge in self._survey.edges_ahead(wish)
                     if edge in shut or edge in dividers), None)

    def _why_barred(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the first node of a robot's next unit where it may not be."""
        barred = self._limits.barred_to(wish.number)
        if not barred:
            return None
        ahead = (wish.end, *(end for _, end in self._survey.edges_ahead(wish)))
        return next((Obstacle(node, 'barred') for node in ahead if node in barred), None)

    def _why_area(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the first node of a robot's next unit that is in an area without room."""
        closed_to, number = self._areas.closed_to, wish.number
        if not closed_to(number, wish.next_unit):
            return None
        return Obstacle(next(node for node in wish.next_unit if closed_to(number, (node,))),
                        'area')

    def why_not_free(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the first node of a robot's next unit that is not free for it."""
        number = wish.number
        for node in wish.next_unit:
            holder = self._claims.holder(node)
            if holder == NOBODY:
                return Obstacle(node, 'shut')
            if holder not in (None, number):
                return Obstacle(node, 'blocked' if node in self._keeper.blocked else 'held',
                                holder)
            promised = self._claims.promised.get(node, number)
            if promised != number:
                return Obstacle(node, 'promised', promised)
        return None

    def _why_ring(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the next node if giving a free unit would close a ring."""
        if (self._site.is_junction(wish.end) or wish.number in self._advisor.to
                or not self.would_ring(wish) or self._resolution.involves(wish.number)):
            return None
        return Obstacle(wish.next_unit[0], 'ring')

    def would_ring(self, wish: ReservationRequest) -> bool:
        """Return whether standing at the end of its next unit would close a ring."""
        return self._waits.would_close(wish.number, wish.unit[1], self._survey.after_next(wish))

    def _passes_cabin(self, wish: ReservationRequest, node: int) -> bool:
        """Return whether a node of a cabin is only locked beside a robot's next unit."""
        if not self._site.guards[node].is_lift:
            return False
        edges = self._survey.edges_ahead(wish)
        return bool(edges) and all(node != end for _, end in edges)

    def why_door(self, wish: ReservationRequest) -> Optional[Obstacle]:
        """Return the first doorway of a robot's next unit that is not open."""
        guards = self._site.guards
        entered = guards[wish.end].cabin if wish.end in guards else frozenset()
        for node in wish.next_unit:
            if node not in guards or node in entered or self._passes_cabin(wish, node):
                continue
            if node not in self.open_doors and not self._survey.is_at(wish.report.pose, node):
                return Obstacle(node, 'device')
            entered |= guards[node].cabin  # which is open at one level, and rides to the next
        return None
