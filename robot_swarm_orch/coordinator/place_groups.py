# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the places of orders that pick from or drop at a place group.

A waiting order reserves nothing. It gets a robot only while the group has more suitable places
than orders under way have yet to choose, so that a load is seldom picked with nowhere to go. The
pick place is chosen once the order has its robot, and the drop place once the load is picked: the
nearest suitable one. The fleet state checks each choice again, and reserves it (`state/slots.py`).
"""

from collections import Counter
from itertools import islice
from typing import Callable, Dict, Iterable, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.orders import ALL_RESERVED, Leg

Promises = Dict[Tuple[str, str], int]
"""How many orders have yet to choose, by step ('pick' or 'drop') and place group."""

_STEPS = ('pick', 'drop')


class PlaceGroups:
    """The choices of one leadership."""

    def __init__(self, parts: Context, state: FleetState,
                 why_closed: Callable[[str, Optional[int]], str]):
        """Begin. why_closed(place, node): why no robot, or none at that node, can use a place."""
        self._site, self._routes = parts.site, parts.travel.routes
        self._state, self._why_closed = state, why_closed
        self._tried: Dict[str, Set[str]] = {}            # order id -> places that it had before
        self._index = -1                                 # of the state that the next two are for
        self._found: Dict[tuple, Tuple[str, ...]] = {}
        self._promised: Promises = Counter()

    def refresh(self) -> None:
        """Forget what was worked out, because the state or what is closed may have changed."""
        state = self._state
        self._index, self._found = state.index, {}
        self._tried = {key: places for key, places in self._tried.items() if key in state.live}
        self._promised = Counter(
            key for order in map(state.live.__getitem__, state.engaged)
            if order.place_groups and order.state not in saga.SETTING_DOWN
            for key in open_choices(order))

    # Orders that wait for a robot

    def why_not_begin(self, order: OrderRecord, promises: Promises) -> str:
        """Return why a place group has no place for an order; promises: of this decision."""
        for step, group in open_choices(order):
            count = len(self._suitable(order, order.present, step))
            if count <= self._promised[step, group] + promises.get((step, group), 0):
                return self._why_none(order, step, count > 0)
        return ''

    def _suitable(self, order: OrderRecord, leg: Leg, step: str) -> Tuple[str, ...]:
        """
        Return places that suit a step of a leg now: at most one more than there are robots.

        A station that is reserved counts for a drop, since it takes the next load soon.
        """
        if self._index != self._state.index:
            self.refresh()
        load = leg.load_id or order.found_load
        key = ((step, leg.pick, leg.load_id, order.load_mass_kg, order.tools,
                leg.drop if self._site.load_kinds else '') if step == 'pick'
               else (step, leg.drop, self._site.kind_of_load(load)))
        if key not in self._found:
            slots = self._state.slots
            self._found[key] = tuple(islice((
                place for place in self._candidates(leg, step)
                if not (self._why_unsuitable(order, leg, step, place)
                        or self._why_claimed(step, place)
                        or step == 'pick' and slots.why_reserved(place))),
                len(self._state.robots) + 1))
        return self._found[key]

    def _why_none(self, order: OrderRecord, step: str, is_promised: bool = False) -> str:
        """Return why an order finds no place in its group."""
        group, leg, slots = order.place_group(step), order.present, self._state.slots
        if group not in self._site.place_groups:
            return f'the site no longer has the place group {group}'
        key = 'why', step, leg, order.robot, order.load_mass_kg, order.tools
        if not is_promised and key not in self._found:
            places = list(islice(self._candidates(leg, step), 4 * len(self._state.robots) + 1))
            self._found[key] = tuple(
                self._why_unsuitable(order, leg, step, place)
                or ('' if slots.why_reserved(place, order.order_id) else
                    self._why_claimed(step, place, order.order_id)
                    or f'{order.robot} cannot use {place}') for place in places)
        reasons = ('',) if is_promised else self._found[key]
        if not all(reasons):
            return f'the usable places of {group}{ALL_RESERVED}'
        load = f'the load {leg.load_id}' if leg.load_id else 'a load'
        if not reasons:
            return f'no place of {group} ' + (
                f'is known to hold {load}' if step == 'pick' else 'is free')
        return f'no place of {group} is usable: {reasons[0]}'

    # Orders under way

    def choose(self, order: OrderRecord, step: str, node: int, chosen: Set[str],
               reason: str = '') -> Tuple[Optional[events.PlaceChosen], str]:
        """
        Return (the choice for a robot at a node, ''), or (None, why there is no place).

        chosen: places given out in this decision; it grows. reason: why the order cannot keep the
        place that it has. After a failure, places that it has had before come last.
        """
        site, slots, leg = self._site, self._state.slots, order.present
        own = order.place('pick'), order.place('drop')
        places = [place for place in self._candidates(leg, step) if place not in own]
        tried = self._tried.setdefault(order.order_id, set())
        avoided = tried if order.attempts or reason else ()

        def is_free(place: str) -> bool:
            return not (self.why_unusable(order, step, place, node) or slots.why_reserved(place)
                        or self._why_claimed(step, place, order.order_id))
        if not any(place not in chosen for place in filter(is_free, places)):
            return None, self._why_none(order, step, any(map(is_free, chosen & set(places))))
        ways_s = self._routes.from_node(node)
        places.sort(key=lambda place: (place in avoided, len(slots.aims_at(place)),
                                       ways_s[site.places[place].node]))
        best = next(place for place in places if place not in chosen and is_free(place))
        chosen.add(best)
        tried.add(best)
        return events.PlaceChosen(order.order_id, order.leg, step, best, reason), ''

    def why_unusable(self, order: OrderRecord, step: str, place: str, node: int) -> str:
        """Return why an order's robot, which is at a node, cannot use a place; '' if it can."""
        if self._site.places[place].node in self._site.barred_to(order.robot):
            return f'{order.robot} is not allowed at {place}'
        return self._why_unsuitable(order, order.present, step, place, node)

    # Places

    def _members(self, group: str) -> Iterable[str]:
        """Return the places of a group, except for those that a site change is removing."""
        coming = self._state.versions.coming
        members = self._site.place_groups.get(group, ())
        return members if coming is None else [
            place for place in members
            if place in self._site.places and place not in coming.places]

    def _candidates(self, leg: Leg, step: str) -> List[str]:
        """Return the stations of a group, and its slots that have the load, or are empty."""
        slots, loads = self._state.slots.places, self._state.slots.loads
        members = self._members(getattr(leg, step))
        if step == 'drop':
            return [place for place in members if place not in loads]
        if leg.load_id and leg.load_id in loads.values():  # then it is at no station
            return [place for place in members if loads.get(place) == leg.load_id]
        return [place for place in members
                if place not in slots or place in loads and not leg.load_id]

    def _why_claimed(self, step: str, place: str, order_id: str = '') -> str:
        """Return why using a slot would take its load, or its space, from another order."""
        slots = self._state.slots
        if slots.is_named(place, 'pick') or step == 'drop' and slots.is_named(place, 'drop'):
            return f'another order names {place}'
        return (slots.why_no_load if step == 'pick' else slots.why_taken)(place, order_id)

    def _why_unsuitable(self, order: OrderRecord, leg: Leg, step: str, place: str,
                        node: Optional[int] = None) -> str:
        site, slots = self._site, self._state.slots
        why_not = self._why_closed(place, node)
        if why_not:
            return why_not
        if step == 'drop':
            return '' if site.takes_load(place, leg.load_id or order.found_load) else (
                f'{place} does not accept this kind of load')
        if place in slots.places and place not in slots.loads:
            return f'{place} holds no load'
        kind = None if leg.load_id or place not in slots.loads else site.kind_of_load(
            slots.loads[place])
        if kind is None:
            return ''
        if kind.mass_kg > order.load_mass_kg or not set(kind.tools) <= set(order.tools):
            return f'{place} holds a {kind.name}: give the order its load_mass_kg and tools'
        return '' if any(map(kind.takes, site.place_groups.get(leg.drop, (leg.drop,)))) else (
            f'{place} holds a {kind.name}, which {leg.drop} does not accept')


def open_choices(order: OrderRecord) -> List[Tuple[str, str]]:
    """Return (step, place group) of the places that the present leg has yet to choose."""
    return [(step, order.place_group(step)) for step in _STEPS
            if order.place_group(step) and not order.place(step)]
