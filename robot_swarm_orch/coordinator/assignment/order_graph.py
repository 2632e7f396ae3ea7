# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The dependency graph of the open orders: which orders each one waits for.

An order has needs, and any one of several orders can meet a need (an AND-OR graph). It needs the
orders in its `after`, the order that brings its load or moves it first (`load_sequence.py`), and
those that remove the loads in its way. The edges are derived from the fleet state on demand.

A wait for another order has no time limit. It therefore counts only if that order can run while
the first one waits, which `first_able` decides. What remains are circular waits (`circle`).
Urgency passes along the same edges (`order_urgency.py`).
"""

from collections import defaultdict, deque
from itertools import chain
from math import inf
from typing import (
    Callable, DefaultDict, Dict, Iterable, Iterator, List, Mapping, NamedTuple, Optional, Sequence,
    Set, Tuple)

from robot_swarm_orch.coordinator.assignment.load_sequence import Claim, LoadSequence
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.lane_stock import loads_in_front, occupied
from robot_swarm_orch.coordinator.state.load_rules import why_absent, why_not_follow
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason, WILL_PASS
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import OrderKind
from robot_swarm_orch.util.graphs import breadth_first, path_to

_ALTERNATIVES = 16  # orders that are considered for one need
_UNNAMED_SEARCHED = 16  # orders that are visited for one without a load id, in a large backlog


class Need(NamedTuple):
    """Orders of which one has to run first; place: the slot whose load they would remove."""

    orders: Sequence[OrderRecord]
    place: Optional[str] = None


_NEVER = [Need(())]


class OrderGraph:
    """
    Reads the fleet state, and keeps only caches.

    is_impossible: says whether no enrolled robot can do an order; dispatch sets it.
    """

    def __init__(self, state: FleetState, site: Site, ros_time: Callable[[], float] = lambda: 0.0):
        """Take the site, and the time by which orders are due."""
        self._state, self._site, self._ros_time = state, site, ros_time
        self.loads = LoadSequence(state, site, ros_time)
        self.is_impossible: Callable[[OrderRecord], bool] = lambda order: False
        self._version: Optional[Tuple[int, int]] = None
        self._needs: Dict[str, List[Need]] = {}
        self._group_needs: Dict[Tuple[str, str], Need] = {}
        self._groups: Dict[str, Set[str]] = {}

    # Edges

    def needs(self, order: OrderRecord) -> List[Need]:
        """Return what an order waits for; a need without orders is one that none meets."""
        version = self._state.index, int(self._ros_time())
        if version != self._version:
            self._version, self._needs, self._group_needs = version, {}, {}
        if order.order_id not in self._needs:
            needs = self._after(order)
            if order.state == State.WAITING:
                needs += self._for_load(order)
                needs += (Need(self.removers(place), place) for place in self.in_the_way(order))
            self._needs[order.order_id] = needs + self._while_held(order)
        return self._needs[order.order_id]

    def _after(self, order: OrderRecord) -> List[Need]:
        state = self._state
        if order.state == State.SPLIT:
            return [Need([part]) for part in state.parts_of(order)]
        return [Need([one]) for other in filter(None, map(state.live.get, order.after))
                for one in state.parts_of(other) or (other,)]

    def _for_load(self, order: OrderRecord) -> List[Need]:
        if order.leg_kind != OrderKind.MOVE:
            return []
        if first := self.loads.claimant(order) or self._moves_load_first(order):
            return [Need([first])]
        return [] if self.loads.can_pick(order) else _NEVER

    def _while_held(self, order: OrderRecord) -> List[Need]:
        """Return the needs that dispatch found when it chose places, and put into the reason."""
        live = self._state.live
        for part in as_reason(order.reason).parts() if order.held_ms else ():
            if part.args.get('order') in live:
                return [Need([live[part.args['order']]])]
            if part.code in (OrderReason.GROUP_FULL, OrderReason.GROUP_EMPTY):
                step = 'pick' if part.code is OrderReason.GROUP_FULL else 'drop'
                return [self._for_group(part.args['group'], step)]
        return []

    def _for_group(self, group: str, step: str) -> Need:
        """Return the orders that will 'pick' from a place group, or 'drop' into it."""
        if (group, step) not in self._group_needs:
            state, places = self._state, self._places_of(group)
            planned = state.slots.planned_picks if step == 'pick' else state.slots.planned_drops
            found = [one for name in planned if name in places or name in self._site.place_groups
                     and not places.isdisjoint(self._places_of(name)) for one in planned[name]]
            if step == 'pick':
                found += (one for one in planned.get('', ())
                          if state.live[one].place('pick') in places)
            self._group_needs[group, step] = Need(self.best_of(found))
        return self._group_needs[group, step]

    def _places_of(self, group: str) -> Set[str]:
        if group not in self._groups:
            self._groups[group] = set(self._site.place_groups.get(group, ()))
        return self._groups[group]

    def pick_of(self, order: OrderRecord) -> Optional[str]:
        """Return where a waiting transport would pick, if that is known yet."""
        if order.leg_kind != OrderKind.MOVE:
            return None
        return order.place('pick') or self._state.ledger.slot_of(order.named_load or '')

    def in_the_way(self, order: OrderRecord) -> List[str]:
        """Return the slots whose loads must leave before a waiting order can run, in turn."""
        state, site = self._state, self._site
        pick, drop, found = self.pick_of(order), order.place('drop'), []
        if pick and (lane := site.deep_lane_of(pick)):
            found += loads_in_front(state, lane, pick, lane.is_fifo)
        drops = (drop, *order.present.alternates) if drop else ()
        for_each = [self._before_drop(order, place, pick) for place in drops]
        if for_each and all(for_each):
            found += min(for_each, key=lambda places: (
                not all(map(self.removers, places)), not set(places).isdisjoint(drops)))
        return list(dict.fromkeys(found))

    def _before_drop(self, order: OrderRecord, place: str, pick: Optional[str]) -> List[str]:
        lane = self._site.deep_lane_of(place)
        found = loads_in_front(self._state, lane, place, False) if lane else []
        if place in self._state.ledger.stock and (lane or order.leg_kind == OrderKind.MOVE):
            found.append(place)
        if lane and lane.is_fifo and set(found) - {pick}:  # they are the last to leave
            found = [lane.places[one] for one in reversed(occupied(self._state, lane))]
        return [one for one in found if one != pick]

    def picks_of(self, place: str) -> Sequence[str]:
        """Return the open orders that name the load at a place, or that place as their pick."""
        ledger = self._state.ledger
        return (*self._state.slots.planned_at(place, 'pick'),
                *ledger.named_by.get(ledger.stock.get(place, ''), ()))

    def removers(self, place: str) -> List[OrderRecord]:
        """Return the orders that would take the load at a place."""
        state = self._state
        others = [*state.slots.picks_at(place), *self.picks_of(place)]
        if self._site.deep_lane_of(place):  # a pick from a group takes the load in front
            planned = state.slots.planned_picks
            for group in planned.keys() & self._site.place_groups.keys():
                if place in self._places_of(group):
                    others += (one for one in planned[group] if not state.live[one].named_load)
            others += (one for one in state.engaged if not state.live[one].place('pick')
                       and place in self._places_of(state.live[one].place_group('pick')))
        return self.best_of(one for one in others
                            if not self._needs_it_gone(state.live[one], place))

    def _needs_it_gone(self, order: OrderRecord, place: str) -> bool:
        """Return whether an order picks another load at a place, or first drops behind it."""
        lane, pick = self._site.deep_lane_of(place), order.place('pick')
        if pick == place:
            return not order.robot and bool(why_absent(self._state.ledger, order, place))
        return bool(lane and order.legs and pick
                    and order.place('drop') in lane.places[lane.places.index(place) + 1:])

    def best_of(self, order_ids: Iterable[str]) -> List[OrderRecord]:
        """Return a few of some orders: those that have begun, and then the oldest."""
        return sorted(map(self._state.live.__getitem__, set(order_ids)), key=lambda one: (
            one.state == State.WAITING, one.placed_ms, one.order_id))[:_ALTERNATIVES]

    def is_due(self, order: OrderRecord) -> bool:
        """Return whether the start time and the appointment of an order have come."""
        return max(order.not_before_s, order.appointment_s) <= self._ros_time()

    # Waits

    def why_load_waits(self, order: OrderRecord, beginning: Mapping[Claim, str]) -> Optional[str]:
        """Return why a transport cannot have its load now; beginning: the claims of this round."""
        if claimed := self.loads.why_claimed(order, beginning):
            return claimed
        if first := self._moves_load_first(order):
            return OrderReason.LOAD_AWAITED(order=first.order_id)
        pick = order.place('pick')
        return why_not_follow(order) or (
            why_absent(self.loads.ledger, order, pick) if pick else None)

    def _moves_load_first(self, order: OrderRecord) -> Optional[OrderRecord]:
        """Return the order that has its turn with a load before this one."""
        return _first_able(self.loads.awaited(order), order, self._for_turn,
                           inf if order.named_load else _UNNAMED_SEARCHED)

    def _for_turn(self, order: OrderRecord) -> List[Need]:
        """Return the needs that decide on turns with a load; one that lacks a place keeps its."""
        if order.is_paused:
            return _NEVER
        if order.state != State.WAITING:
            return self._after(order)
        if needs := self._after(order):
            return needs
        if order.leg_kind != OrderKind.MOVE or self.loads.claimant(order):
            return []
        awaited = self.loads.awaited(order)
        return [Need(awaited)] if awaited or not self.loads.can_pick(order) else []

    def first_able(self, orders: Sequence[OrderRecord], waiter: OrderRecord,
                   without: Optional[str] = None) -> Optional[OrderRecord]:
        """
        Return one of some orders that can run while `waiter` waits, and does not time out.

        without: an order that is assumed not to run.
        """
        return _first_able(orders, waiter, lambda order: (
            _NEVER if order.order_id == without else self._to_run(order)))

    def _to_run(self, order: OrderRecord) -> List[Need]:
        if order.is_paused or order.held_ms and not any(
                part.code in WILL_PASS or 'order' in part.args
                for part in as_reason(order.reason).parts()):
            return _NEVER
        if order.state == State.WAITING and self.is_impossible(order):
            return _NEVER
        # A load in the way that no order removes counts once the order is held for it.
        return [need for need in self.needs(order) if need.orders or not need.place]

    def circle(self, order: OrderRecord) -> List[OrderRecord]:
        """Return the orders of a circular wait, from this one on; [] if it is in none."""
        live = self._state.live

        def awaited(order_id: str) -> Iterator[str]:
            return (one.order_id for need in self.needs(live[order_id]) for one in need.orders)
        for need in self.needs(order):
            parents: Dict[str, str] = {}
            others = [one for one in need.orders if one is not order]
            if (order.order_id in breadth_first((one.order_id for one in others), awaited, parents)
                    and not self.first_able(others, order)):
                return [order, *map(live.__getitem__, path_to(order.order_id, parents)[:-1])]
        return []


def _first_able(orders: Sequence[OrderRecord], waiter: OrderRecord,
                needs_of: Callable[[OrderRecord], List[Need]],
                visits_max: float = inf) -> Optional[OrderRecord]:
    """
    Return the first of some orders that is found to be able to run before `waiter`.

    An order is able if an able order meets each of its needs. The search is breadth first, and
    passes each proof back to the orders that wait for it, so it visits each edge once.
    """
    if not orders:
        return None
    wanted = {order.order_id: order for order in orders}
    queue, seen, able = deque(orders), {waiter.order_id}, set()
    unmet: Dict[str, Set[int]] = {}
    waiting: DefaultDict[str, List[Tuple[str, int]]] = defaultdict(list)
    while queue and len(seen) <= visits_max:
        order = queue.popleft()
        if order.order_id in seen:
            continue
        seen.add(order.order_id)
        needs = [need.orders for need in needs_of(order)
                 if not any(one.order_id in able for one in need.orders)]
        if not all(needs):
            continue
        unmet[order.order_id] = set(range(len(needs)))
        for number, others in enumerate(needs):
            for other in others:
                waiting[other.order_id].append((order.order_id, number))
        queue.extend(chain.from_iterable(needs))
        proven = [] if needs else [order.order_id]
        for order_id in proven:  # grows while it is traversed
            if order_id in wanted:
                return wanted[order_id]
            able.add(order_id)
            for other_id, number in waiting.pop(order_id, ()):
                if number in unmet[other_id]:
                    unmet[other_id].remove(number)
                    proven += [] if unmet[other_id] else [other_id]
    return None
