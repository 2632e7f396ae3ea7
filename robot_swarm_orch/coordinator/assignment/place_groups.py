# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the places of orders that name a place group.

A waiting order reserves nothing. It gets a robot only while the group has more suitable places
than orders under way have yet to choose, so that a load is seldom picked with nowhere to go. The
pick place is chosen once the order has its robot, and the drop place once the load is picked: the
cheapest one (`place_choice.py`). The fleet state checks and reserves it (`state/slots.py`).
A station has a queue instead: any number of orders may choose it, and its cost counts them.
A GO, PARK or ACT has the one step 'visit', whose place is chosen like that of a pick.
"""

from collections import Counter
from itertools import islice
from typing import Dict, Iterable, Iterator, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability, why_none
from robot_swarm_orch.coordinator.assignment.backlog import GroupPick
from robot_swarm_orch.coordinator.assignment.group_index import GroupIndex
from robot_swarm_orch.coordinator.assignment.load_sequence import LoadSequence
from robot_swarm_orch.coordinator.assignment.place_choice import PlaceChoice
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.load_rules import why_absent
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.workflow.place_groups import places_for

Promises = Dict[Tuple[str, str], int]
"""How many orders have yet to choose, by step ('pick', 'drop' or 'visit') and place group."""

# Limits of `pick_nodes`, which keep an allocation short: searches per decision, places per search.
_SEARCHES, _SAMPLE = 4, 200
_WANTED_S = 5.0


def group_pick(order: OrderRecord, site: Site) -> GroupPick:
    """Return what the present leg of an order picks, without the fields that do not matter."""
    leg = order.present
    if leg.kind != OrderKind.MOVE:
        return GroupPick(leg.drop, kind=leg.kind)
    if leg.load_id or not site.load_kinds:
        return GroupPick(leg.pick, leg.load_id)
    return GroupPick(leg.pick, '', order.load_mass_kg, order.tools, leg.drop)


class PlaceGroups:
    """The choices of one leadership."""

    def __init__(self, view: Availability, loads: LoadSequence):
        """Start without choices."""
        self._view, self._site, self._state, self._loads = view, view.site, view.state, loads
        self.choice = PlaceChoice(view)
        self._tried: Dict[str, Set[str]] = {}            # order id -> places that it had before
        self._scarce_s: Dict[str, float] = {}            # group -> when it was all reserved
        self._index = -1                                 # of the state that the rest is for
        self._found: Dict[tuple, Tuple[str, ...]] = {}
        self._searches: Dict[tuple, Tuple[List[str], Iterator[str]]] = {}
        self._promises: Optional[Promises] = None
        self._joining: Dict[str, str] = {}               # order id -> station, not in the log yet
        self._nodes: Dict[object, Tuple[int, ...]] = {}
        self._indexes: Dict[Tuple[str, OrderKind], GroupIndex] = {}
        self._coming: object = None                      # the site change that they are for

    def refresh(self) -> None:
        """Forget what was worked out, because the state or what is closed may have changed."""
        state = self._state
        self._index, self._found, self._nodes = state.index, {}, {}
        self._tried = {key: places for key, places in self._tried.items() if key in state.live}
        self._searches, self._promises, self._joining = {}, None, {}

    def has_queue(self, place: str) -> bool:
        """Return whether several orders may choose a place; the state of 0.4.0 refuses that."""
        return self._state.binds_sequences and self._site.places[place].kind == PlaceKind.STATION

    def why_reserved(self, place: str, order_id: str = '') -> str:
        """Return which other order has a place of a group to itself, '' if none."""
        return '' if self.has_queue(place) else self._state.slots.why_reserved(place, order_id)

    def _promised(self, step: str, group: str) -> int:
        """Return how many orders under way have yet to choose a place of a group."""
        state = self._state
        if self._promises is None:
            self._promises = Counter(
                key for order in map(state.live.__getitem__, state.engaged)
                if order.place_groups and order.state not in saga.SETTING_DOWN
                and order.robot not in self._view.out_of_service
                for key in open_choices(order))
        return self._promises[step, group]

    # Orders that wait for a robot

    def why_not_begin(self, order: OrderRecord, robot: Optional[str], promises: Promises) -> str:
        """Return why a place group has no place for an order; promises: of this decision."""
        for step, group in open_choices(order):
            if self._index != self._state.index:
                self.refresh()
            has_own_slot = step == 'pick' and self._loads.ledger.slot_of(order.present.load_id)
            taken = (0 if has_own_slot else
                     self._promised(step, group) + promises.get((step, group), 0))
            most = min(taken + 1, len(self._state.robots)) + 2  # two may be its own
            places = set(self._suitable(order, robot, step, most)) - set(_own(order))
            if len(places) <= taken and not any(map(self.has_queue, places)):
                return self._why_none(order, robot, step, bool(places))
        return ''

    def pick_nodes(self, pick: GroupPick) -> Tuple[int, ...]:
        """
        Return the nodes at which a pick could happen now, to estimate how far robots are.

        Of a large group it checks an even sample. After `_SEARCHES` different picks, it only
        checks where loads are.
        """
        if self._index != self._state.index:
            self.refresh()
        if (slot := self._loads.ledger.slot_of(pick.load_id)) and slot in self._site.places:
            return (self._site.places[slot].node,)
        # Any load that is in no slot is at a station.
        rough, is_pick = (pick.group, bool(pick.load_id), pick.kind), pick.kind == OrderKind.MOVE
        key = rough if pick.load_id else pick
        if key not in self._nodes and len(self._nodes) >= _SEARCHES:
            key = rough
        if key not in self._nodes:
            index = self._members(pick.group, pick.kind)
            mask = (self._pick_candidates(index, pick.load_id) if is_pick
                    else self._visit_candidates(index, pick.kind, ''))
            self._nodes[key] = (
                self._rack_nodes(index, mask, is_pick)
                if index.has_racks and np.count_nonzero(mask) > _SAMPLE
                else self._checked_nodes(pick, list(index.each(mask)), key is pick))
        return self._nodes[key]

    def _rack_nodes(self, index: GroupIndex, mask: np.ndarray, is_pick: bool) -> Tuple[int, ...]:
        """Return a sample for each region, unchecked: of a node's many places, one will do."""
        view = self._view
        return tuple(sorted({node for robot, *_ in view.regions() for node in index.sample_nodes(
            index.in_reach(robot if is_pick else None, mask),
            view.lanes(robot).usable_from(view.node(robot)), _SAMPLE)}))

    def _checked_nodes(self, pick: GroupPick, places: List[str],
                       is_exact: bool) -> Tuple[int, ...]:
        if self._view.is_uniform:  # a sample could miss all places that one robot can use
            places = places[::1 + len(places) // (_SAMPLE + 1)]
        if is_exact or pick.load_id:
            places = [place for place in places if not (
                self._view.why_closed(None, place) or self._why_no_pick(pick, place)
                or self._why_claimed('pick', place) if pick.kind == OrderKind.MOVE
                else self._why_claimed('visit', place))] or places
        return self._site.nodes_of(places)

    def _suitable(self, order: OrderRecord, robot: Optional[str], step: str,
                  most: int) -> List[str]:
        """Return the first places that suit a step of a leg now."""
        leg = order.present
        lanes = self._view.deep_lanes
        asker = self._asker(order, step) if lanes.depends_on(order, step) else None
        key = robot, step, asker, group_pick(order, self._site) if step == 'pick' else (
            leg.drop, self._site.kind_of_load(order.load_of_leg), leg.kind, _robot_of(order))
        if key not in self._searches:
            index, mask = self._candidates(order, step, robot)
            self._searches[key] = [], (
                place for place in index.each(mask)
                if not (lanes.is_buried(place, step)
                        or self.why_unusable(order, robot, step, place)
                        or self._why_claimed(step, place)))
        found, others = self._searches[key]
        found.extend(islice(others, max(0, most - len(found))))
        return found[:most]

    def _asker(self, order: OrderRecord, step: str) -> Optional[str]:
        """Return an order's id if answers hold for it alone, as those about deep lanes do."""
        return order.order_id if order.place_group(step) in self._view.deep_lanes.groups else None

    def _why_none(self, order: OrderRecord, robot: Optional[str], step: str,
                  is_promised: bool) -> str:
        """Return why an order finds no place in its group."""
        group, leg = order.place_group(step), order.present
        if group not in self._site.place_groups:
            return OrderReason.GROUP_REMOVED(group=group)
        key = ('why', step, leg, _own(order), robot, _robot_of(order), order.load_mass_kg,
               order.tools, self._asker(order, step))
        if not is_promised and key not in self._found:
            index, mask = self._candidates(order, step, robot)
            if not mask.any():  # then say which places are out of reach
                index, mask = self._candidates(order, step, None)
            most, lanes = 4 * len(self._state.robots) + 1, self._view.deep_lanes
            uncovered = (place for place in index.each(mask) if not lanes.is_buried(place, step))
            places = dict.fromkeys((*islice(index.each(mask), most), *islice(uncovered, most)))
            self._found[key] = tuple(
                OrderReason.PLACE_TWICE(place=place)
                if place in _own(order) and place != order.place(step)
                else self.why_unusable(order, robot, step, place)
                or ('' if self.why_reserved(place, order.order_id) else
                    self._why_claimed(step, place, order.order_id)
                    or OrderReason.PLACE_UNUSABLE(robot=robot or 'the fleet', place=place))
                for place in places)
        reasons = ('',) if is_promised else self._found[key]
        if not all(reasons):
            self._scarce_s[group] = self._view.now_s
            return OrderReason.GROUP_RESERVED(group=group)
        if reasons:
            return OrderReason.GROUP_UNUSABLE(group=group, why=why_none(reasons))
        if step == 'pick' and leg.load_id:
            return OrderReason.GROUP_LACKS_LOAD(group=group, load=leg.load_id)
        return (OrderReason.GROUP_EMPTY if step == 'pick' else OrderReason.GROUP_FULL)(group=group)

    # Orders under way

    def choose(self, order: OrderRecord, step: str, chosen: Set[str],
               reason: str = '') -> Tuple[Optional[events.PlaceChosen], str]:
        """
        Return (the event of the choice, ''), or (None, why there is no place).

        chosen: places given out in this decision; it grows. reason: why the order cannot keep the
        place that it has. After a failure, places that it has had before come last.
        """
        own, tried = _own(order), self._tried.setdefault(order.order_id, set())
        index, mask = self._candidates(order, step, order.robot)
        mask = mask & ~index.mask(*own)

        def is_free(place: str) -> bool:
            return not (self._view.deep_lanes.is_buried(place, step)
                        or self.why_unusable(order, order.robot, step, place)
                        or self.why_reserved(place)
                        or self._why_claimed(step, place, order.order_id))

        def is_left(place: str) -> bool:
            return (place not in chosen or self.has_queue(place)) and is_free(place) and not (
                step == 'drop' and self.choice.why_needed(order.order_id, place, chosen))
        if not any(map(is_left, index.each(mask))):
            return None, self._why_none(order, order.robot, step,
                                        any(map(is_free, index.each(mask & index.mask(*chosen)))))
        joining = [place for place in self._joining.values() if place in chosen]
        places: Iterable[str] = self.choice.ranked(order, step, index, mask, chosen, joining)
        if step == 'visit':  # an idle robot would have to make way first
            places = sorted(places, key=lambda place: self._is_in_the_way(place, order.robot)
                            or not self._site.may_rest_at(place, order.robot))
        free = filter(is_left, places)
        best = next(free)
        # The other places of a deep lane are no substitute for one that was only closed.
        is_final = step == 'drop' and self._site.deep_lane_of(best) and (
            best not in dict(order.left_places))
        if best in tried and (order.attempts or reason) and not is_final:
            best = next((place for place in free if place not in tried), best)
        chosen.add(best)
        tried.add(best)
        if self.has_queue(best):
            self._joining[order.order_id] = best
        return events.PlaceChosen(order.order_id, order.leg, step, best, reason), ''

    def is_wanted(self, place: str) -> bool:
        """Return whether an order has just waited for a reserved place of a group with it."""
        return any(self._view.now_s - at_s < _WANTED_S and place in self._site.place_groups[group]
                   for group, at_s in self._scarce_s.items())

    def why_unusable(self, order: OrderRecord, robot: Optional[str], step: str, place: str) -> str:
        """Return why a robot cannot use a place for an order; '' if it can."""
        lanes = self._view.deep_lanes
        if step == 'visit':
            return (self._view.why_unreachable(robot, place)
                    or lanes.why_no_visit(order, place) or '')
        if step == 'drop':
            return (self._view.why_unfit_for_drop(order, robot, place)
                    or self.choice.why_needed(order.order_id, place) or '')
        return (self._view.why_closed(robot, place) or lanes.why_no_pick(order, place)
                or self._why_no_pick(group_pick(order, self._site), place)
                or why_absent(self._loads.ledger, order, place) or '')

    # Places

    def _members(self, group: str, kind: OrderKind) -> GroupIndex:
        """Return the places of a group, except for those that a site change is removing."""
        coming = self._state.versions.coming
        if coming is not self._coming:
            self._coming, self._indexes = coming, {}
        if (group, kind) not in self._indexes:
            gone = frozenset(coming.places if coming else ())
            self._indexes[group, kind] = GroupIndex(self._site, [
                place for place in places_for(self._site, group, kind) if place not in gone])
        index = self._indexes[group, kind]
        index.follow(self._state.ledger)
        return index

    def _visit_candidates(self, index: GroupIndex, kind: OrderKind, robot: str) -> np.ndarray:
        """Select the places of a group; for parking, those that no other robot has."""
        if kind != OrderKind.PARK:
            return ~index.mask()
        kept = {record.parking for name, record in self._state.robots.items() if name != robot}
        return ~index.mask(*kept, *(one for one in index.names if self._occupant(one, robot)))

    def _is_in_the_way(self, place: str, robot: str) -> bool:
        """Return whether another robot is at a place, other than as the head of its queue."""
        other = self._occupant(place, robot)
        return other is not None and not (
            self.has_queue(place) and self._state.robots[other].order_id)

    def _occupant(self, place: str, robot: str) -> Optional[str]:
        """Return the other robot whose reserved route ends at a place."""
        keeper, node = self._state.keeper, self._site.places[place].node
        other = keeper.names[keeper.owner[node]] if node in keeper.owner else robot
        return other if other != robot and self._view.node(other) in (node, -1) else None

    def _candidates(self, order: OrderRecord, step: str,
                    robot: Optional[str]) -> Tuple[GroupIndex, np.ndarray]:
        """Select the stations of a group, and its slots that have the load, or are empty."""
        leg = order.present
        index = self._members(leg.pick if step == 'pick' else leg.drop, leg.kind)
        if step == 'visit':
            return index, self._visit_candidates(index, leg.kind, _robot_of(order))
        return index, index.in_reach(
            robot, self._pick_candidates(index, leg.load_id) if step == 'pick' else ~index.is_full)

    def _pick_candidates(self, index: GroupIndex, load_id: str) -> np.ndarray:
        ledger = self._loads.ledger
        last = ledger.loads[load_id].place if load_id in ledger.loads else None
        if ledger.slot_of(load_id) or last in index.rows:
            return index.mask(last)
        return ~index.is_slot if load_id else ~index.is_slot | index.is_full

    def _why_claimed(self, step: str, place: str, order_id: str = '') -> str:
        """Return why using a place would take its load, or its space, from another order."""
        slots = self._state.slots
        if step == 'visit':
            return self.why_reserved(place, order_id)
        if slots.is_named(place, 'pick') or step == 'drop' and slots.is_named(place, 'drop'):
            return OrderReason.PLACE_NAMED(place=place)
        if step == 'drop':
            return slots.why_taken(place, order_id)
        return slots.why_no_load(place, order_id) or self.why_reserved(place, order_id)

    def _why_no_pick(self, pick: GroupPick, place: str) -> str:
        site, slots = self._site, self._state.slots
        if place in slots.places and place not in slots.loads:
            return OrderReason.PLACE_EMPTY(place=place)
        if not pick.load_id and slots.loads.get(place) in self._state.ledger.named_by:
            return OrderReason.PLACE_NAMED(place=slots.loads[place])
        kind = None if pick.load_id or place not in slots.loads else site.kind_of_load(
            slots.loads[place])
        if kind is None:
            return ''
        if kind.mass_kg > pick.mass_kg or not set(kind.tools) <= set(pick.tools):
            return OrderReason.LOAD_NEEDS_MORE(place=place, kind=kind.name)
        return '' if any(map(kind.takes, site.place_groups.get(pick.drop, (pick.drop,)))) else (
            OrderReason.LOAD_UNSUITABLE(place=place, kind=kind.name, drop=pick.drop))


def _robot_of(order: OrderRecord) -> str:
    return order.robot or order.only_robot


def _own(order: OrderRecord) -> Tuple[str, str]:
    """Return the pick and the drop place that an order has; it cannot choose either of them."""
    return order.place('pick'), order.place('drop')


def open_choices(order: OrderRecord) -> List[Tuple[str, str]]:
    """Return (step, place group) of the places that the present leg has yet to choose."""
    return [(step, order.place_group(step)) for step in ('pick', order.last_step)
            if order.place_group(step) and not order.place(step)]
