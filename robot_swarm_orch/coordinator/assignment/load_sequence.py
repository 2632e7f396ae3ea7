# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the orders for one load in a possible sequence.

The ledger says whether an order may pick now (`state/load_rules.py`). This adds which other order
it waits for: the one that brings its load, or a round trip that would be impossible afterwards.
These are edges of the dependency graph (`order_graph.py`), which decides whether they count.
"""

from collections import Counter
from itertools import islice
from typing import Callable, Dict, FrozenSet, Iterator, List, Mapping, Optional, Set, Tuple

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.ledger_opening import derived_ledger, LOADED
from robot_swarm_orch.coordinator.state.load_rules import claimant, claimed_by, why_absent
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.dig_orders import cause_of
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import OrderKind

Claim = Tuple[str, str]
"""('load', its id), or ('slot', the place of a known load)."""

Moves = Dict[Tuple[str, str], List[OrderRecord]]
"""The open orders for one load by (pick, drop), oldest first; a place may be a group."""

_BRANCHES = 16  # orders that one order may wait for
_PLANNED = 32  # orders for one load, beyond which each only waits for those that fill its slot


class LoadSequence:
    """Reads the fleet state, and keeps only caches."""

    def __init__(self, state: FleetState, site: Site, ros_time: Callable[[], float] = lambda: 0.0):
        """Take the site for its place groups, and the time by which orders are due."""
        self._state, self._ros_time = state, ros_time
        self._groups = {name: frozenset(places) for name, places in site.place_groups.items()}
        self._index = -1
        self._ledger = state.ledger
        self._moves: Dict[str, Moves] = {}
        self._starts: Dict[str, str] = {}
        self._derived_from: Optional[tuple] = None
        self._ranks: Dict[str, int] = {}

    @property
    def ledger(self) -> Ledger:
        """Return the ledger; during a rolling upgrade, the one that would be opened now."""
        state = self._state
        if self._index != state.index:
            self._index, self._moves, self._starts = state.index, {}, {}
            self._ledger = state.ledger if state.ledger.is_open else self._derived()
        return self._ledger

    def _derived(self) -> Ledger:
        state = self._state
        basis = (state.ledger.slots, dict(state.ledger.stock), state.done,
                 {(one, state.live[one].robot) for one in state.engaged
                  if state.live[one].state in LOADED})
        is_current, self._derived_from = basis == self._derived_from, basis
        return self._ledger if is_current else derived_ledger(state)

    def claims_of(self, order: OrderRecord) -> Set[Claim]:
        """Return what a waiting order claims if it begins."""
        if order.leg_kind != OrderKind.MOVE:
            return set()
        pick, load_id = order.place('pick'), order.named_load
        claims = {('load', load_id)} if load_id else set()
        return claims | {('slot', pick)} if pick in self.ledger.stock else claims

    def why_claimed(self, order: OrderRecord, beginning: Mapping[Claim, str]) -> Optional[str]:
        """Return which other order has a transport's load; beginning: the claims of this round."""
        for claim in sorted(self.claims_of(order)) if beginning else ():
            if beginning.get(claim, order.order_id) != order.order_id:
                return claimed_by(self._state.live[beginning[claim]])
        other = self.claimant(order)
        return claimed_by(other) if other else None

    def claimant(self, order: OrderRecord) -> Optional[OrderRecord]:
        """Return the other order that is fetching or carrying the load of a transport."""
        return claimant(self._state, self.ledger, order)

    def can_pick(self, order: OrderRecord) -> bool:
        """Return whether an order's load may be at its pick."""
        ledger, pick = self.ledger, order.place('pick')
        if pick:
            return not why_absent(ledger, order, pick)
        if order.follows_load:
            return False
        slot = ledger.slot_of(order.named_load) if order.named_load else None
        return slot is None or self._meet(slot, _pick(order))

    def awaited(self, order: OrderRecord) -> List[OrderRecord]:
        """Return orders of which one should run before a transport."""
        load_id, found = order.named_load, []
        rivals = self.ledger.named_by.get(load_id, set()) if load_id else set()
        if rivals and cause_of(order.spec):  # the other orders for that load follow it
            return []
        if order.follows_load:
            return self._earlier(order, rivals)
        if len(rivals) > _PLANNED:
            fillers = rivals.intersection(self._state.slots.planned_at(_pick(order), 'drop'))
            if fillers and not self.can_pick(order):
                found = _some(map(self._state.live.__getitem__, sorted(fillers)), order)
        elif load_id and len(rivals) > 1:
            found = _some(self._preferred(order, load_id) if self.can_pick(order)
                          else self._bringers(order, load_id), order)
        return found or _some(self._fillers(order), order)

    def _earlier(self, order: OrderRecord, rivals: Set[str]) -> List[OrderRecord]:
        """Return the first orders that were placed for a load before one that follows it."""
        live, slots = self._state.live, self._state.slots
        unnamed = (one for one in slots.planned_at(order.place('pick'), 'pick')
                   if not live[one].named_load)
        start_s = max(_start_s(order), self._ros_time())
        earlier = sorted((other for other in map(live.__getitem__, {*rivals, *unnamed})
                          if _turn(other) < _turn(order) and _start_s(other) <= start_s),
                         key=_turn)
        return _some((other for other in earlier if other.turn or self.can_pick(other)), order)

    def _bringers(self, order: OrderRecord, load_id: str) -> Iterator[OrderRecord]:
        """Yield the orders that bring a load to a pick; it may pass from station to station."""
        pick, slots = _pick(order), self.ledger.slots
        for (other_pick, drop), orders in self._moves_of(load_id).items():
            if self._meet(drop, pick) or other_pick != pick and slots.isdisjoint((pick, drop)):
                yield from orders

    def _fillers(self, order: OrderRecord) -> Iterator[OrderRecord]:
        """Yield the orders that fill the empty slot of a pick, where either names no load."""
        ledger, pick = self.ledger, order.place('pick')
        fillers = self._state.slots.planned_at(pick, 'drop')
        if pick in ledger.stock or not 0 < len(fillers) <= _BRANCHES:
            return
        is_empty = not self.can_pick(order)
        for other in map(self._state.live.__getitem__, sorted(fillers)):
            if not (order.named_load and other.named_load or order.meant_load) and (
                    is_empty or _start_s(other) <= _start_s(order)
                    and self._is_older(other, order)):
                yield other

    def _preferred(self, order: OrderRecord, load_id: str) -> Iterator[OrderRecord]:
        """Yield the orders for a load that could no longer run after one that may pick now."""
        if load_id not in self._starts:
            self._starts[load_id] = self._start_of(load_id)
        moves, start = self._moves_of(load_id), self._starts[load_id]
        is_at_start = self._meet(_pick(order), start)
        if is_at_start and self._leads_to(moves, order.present.drop, start):
            return
        for (pick, drop), orders in moves.items():
            if pick and self._meet(pick, start) and (
                    not is_at_start or self._leads_to(moves, drop, start)):
                yield from (other for other in orders
                            if _start_s(other) <= _start_s(order) or self._is_older(other, order))

    def _start_of(self, load_id: str) -> str:
        """Return where a load is, or must be for all its orders to be possible."""
        moves, load = self._moves_of(load_id), self.ledger.loads.get(load_id)
        if load and load.place and any(self._meet(pick, load.place) for pick, _ in moves):
            return load.place
        surplus: Counter[str] = Counter()
        for (pick, drop), orders in moves.items():
            surplus[pick] += len(orders)
            surplus.subtract({other: len(orders) for other, _ in moves if self._meet(other, drop)})
        return max((pick for pick, _ in moves), key=lambda pick: surplus[pick] > 0)

    def _leads_to(self, moves: Moves, place: str, goal: str) -> bool:
        """Return whether some moves in a row take a load from a place to another."""
        places, unused = [place], set(moves)
        for here in places:
            if self._meet(here, goal):
                return True
            onward = {move for move in unused if self._meet(move[0], here)}
            unused -= onward
            places.extend(drop for _, drop in onward)
        return False

    def _moves_of(self, load_id: str) -> Moves:
        if load_id not in self._moves:
            orders = [self._state.live[one] for one in sorted(self.ledger.named_by[load_id])]
            if len({order.placed_ms for order in orders}) < len(orders):
                self._rank(*orders)
            orders.sort(key=self._age)
            moves = self._moves[load_id] = {}
            for order in orders:
                for name, move in order.named_moves():
                    if name == load_id:
                        moves.setdefault(move, []).append(order)
        return self._moves[load_id]

    def _is_older(self, one: OrderRecord, other: OrderRecord) -> bool:
        if one.placed_ms == other.placed_ms:
            self._rank(one, other)
        return self._age(one) < self._age(other)

    def _age(self, order: OrderRecord) -> Tuple[int, int]:
        return order.placed_ms, self._ranks.get(order.order_id, -1)

    def _rank(self, *orders: OrderRecord) -> None:
        """Look up positions in the queue, which tell apart the orders of one log entry."""
        waiting = self._state.waiting
        if any(one.order_id in waiting and one.order_id not in self._ranks for one in orders):
            self._ranks = dict(zip(waiting, range(len(waiting))))

    def _meet(self, one: str, other: str) -> bool:
        """Return whether two places or groups have a place in common."""
        return not self._places(one).isdisjoint(self._places(other))

    def _places(self, name: str) -> FrozenSet[str]:
        return self._groups.get(name) or frozenset((name,))


def _some(orders: Iterator[OrderRecord], without: OrderRecord) -> List[OrderRecord]:
    return list(islice((order for order in orders if order is not without), _BRANCHES))


def _pick(order: OrderRecord) -> str:
    return order.place('pick') or order.present.pick


def _turn(order: OrderRecord) -> Tuple[bool, int, int, str]:
    """Return a sort key; a rescue goes first, and in one log entry orders with a pick place do."""
    return not order.is_rescue, order.placed_ms, order.turn, order.order_id


def _start_s(order: OrderRecord) -> float:
    return order.not_before_s or order.appointment_s
