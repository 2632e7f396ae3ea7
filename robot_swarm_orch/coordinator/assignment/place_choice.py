# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Ranks places by the time until a robot can use them, plus what they cost later (`place_costs.py`).

A load that has left a deep lane no longer keeps its place there. Instead, drops must leave enough
free places on the site for all such loads, in case their orders are canceled.
"""

from functools import cached_property
from itertools import islice
from typing import Collection, Dict, Iterable, Iterator, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability, SWAP_S
from robot_swarm_orch.coordinator.assignment.group_index import GroupIndex
from robot_swarm_orch.coordinator.assignment.place_costs import Drop, PlaceCosts
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason


class PlaceChoice:
    """Answers by the view as it is now, and reserves nothing."""

    def __init__(self, view: Availability):
        """Start with empty caches."""
        self._view, self._site, self._state = view, view.site, view.state
        self._costs = PlaceCosts(view)
        self._index = -1                     # of the state that the next two are for
        self._carriers: List[OrderRecord] = []
        self._scarce: List[Tuple[List[str], Set[str]]] = []

    def ranked(self, order: OrderRecord, step: str, index: GroupIndex, mask: np.ndarray,
               chosen: Collection[str] = (), joining: Iterable[str] = ()) -> Iterator[str]:
        """
        Yield the selected places for a step of a running order, the cheapest first.

        joining: the station of each order that this decision has added to a queue.
        """
        if np.count_nonzero(mask) < 2:
            return index.each(mask)
        costs_s = self._view.node_times_s(order.robot, index.nodes.compress(mask))
        for station in joining:
            costs_s[index.mask(station).compress(mask)] += SWAP_S + self._view.stays.stop_s
        if step == 'drop':
            costs_s += self._costs.of_drops(
                index, mask, Drop(order.load_of_leg, order.order_id, chosen))
        elif step == 'pick':
            costs_s += self._costs.of_picks(index, mask)
        return index.by_time(mask, costs_s)

    def to_set_down(self, order: OrderRecord, chosen: Collection[str],
                    among: Optional[Iterable[str]] = None) -> Iterator[str]:
        """Yield the empty storage places within reach for a carried load, the cheapest first."""
        index, mask = self._empty(chosen)
        if among is not None:
            mask &= index.mask(*among)
        return self.ranked(order, 'drop', index, index.in_reach(order.robot, mask), chosen)

    def free_place(self, load_id: str, source: str, excluded: Collection[str] = (),
                   robot: Optional[str] = None) -> Optional[str]:
        """
        Return the cheapest free storage place for a load that is in the way at `source`.

        It is outside that load's deep lane, no order needs it, and it neither seals a place nor
        buries a wanted load. excluded: places that other loads get. robot: None for any.
        """
        view, site, slots = self._view, self._site, self._state.slots
        robots = [name for name in ([robot] if robot else (names[0] for names in view.regions()))
                  if not view.why_closed(name, source)]
        if not robots:
            return None
        lane = site.deep_lane_of(source)
        index, mask = self._empty((source, *excluded, *(lane.places if lane else ())))
        mask = np.logical_or.reduce([index.in_reach(name, mask) for name in robots])
        costs_s = self._costs.of_drops(index, mask, Drop(load_id, None, excluded, True))
        costs_s += view.timed_routes(robot).from_node(site.places[source].node)[index.nodes[mask]]
        mask[mask] = is_possible = costs_s < np.inf
        return next((
            place for place in index.by_time(mask, costs_s[is_possible])
            if not (slots.why_taken(place) or slots.is_named(place, 'drop')
                    or slots.is_named(place, 'pick') or self.why_needed(None, place, excluded))
            and site.takes_load(place, load_id)
            and not all(view.why_closed(name, place, source) for name in robots)), None)

    def why_needed(self, order_id: Optional[str], place: str,
                   chosen: Collection[str] = ()) -> Optional[str]:
        """Return which carried load could not be put back anywhere after a drop at a place."""
        if self._index != self._state.index:
            self._count_room()
        if not self._scarce:
            return None
        lost = {place, *self._view.deep_lanes.free_behind(place)}
        needed = sum(one.order_id != order_id for one in self._carriers)
        for carriers, room in self._scarce:
            other = next((one for one in carriers if one != order_id), None)
            if other and room & lost and len(room.difference(lost, chosen)) < needed:
                return OrderReason.PLACE_KEPT(place=place, order=other)
        return None

    def _count_room(self) -> None:
        """Find the loads that have no storage place, and their free places where those are few."""
        view, site, slots = self._view, self._site, self._state.slots
        self._index, self._scarce = self._state.index, []
        self._carriers = [
            order for order in view.running() if order.has_freed_pick
            and (order.refuge or order.place('drop')) not in slots.places
        ] if site.deep_lanes else []
        alike: Dict[object, List[OrderRecord]] = {}
        for order in self._carriers:
            key = view.kind(order.robot), site.kind_of_load(order.load_of_leg)
            alike.setdefault(key, []).append(order)
        plenty = len(self._carriers) + len(self._state.robots) + view.deep_lanes.depth_max
        for orders in alike.values():
            index, mask = self._empty(())
            room = set(islice((
                place for place in index.each(index.in_reach(orders[0].robot, mask))
                if not (view.deep_lanes.is_buried(place, 'drop') or slots.why_taken(place))
                and site.takes_load(place, orders[0].load_of_leg)), plenty))
            if len(room) < plenty:
                self._scarce.append((sorted(order.order_id for order in orders), room))

    @cached_property
    def _storage(self) -> GroupIndex:
        return GroupIndex(self._site, self._site.storage)

    def _empty(self, without: Collection[str]) -> Tuple[GroupIndex, np.ndarray]:
        """Select the empty storage places that no site change affects."""
        index, coming = self._storage, self._state.versions.coming
        index.follow(self._state.ledger)
        return index, index.is_slot & ~index.is_full & ~index.mask(
            *without, *(coming.places if coming else ()))
