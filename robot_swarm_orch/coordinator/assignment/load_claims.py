# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps two orders from picking the same load.

An order means a certain load if it has a `load_id`, or picks from a slot that was known to hold
one when it was placed. A second order for that load waits while the first is under way, and finds
it gone unless the first puts it back. Otherwise, whoever orders a pick says that there is a load.
"""

from collections import Counter
from typing import Dict, Mapping, Set, Tuple

from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.domain.loads import LoadState
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind
from robot_swarm_orch.util.bounded_dict import BoundedDict

Claim = Tuple[str, str]
"""('load', its id), or ('slot', the place of a known load)."""

_REMEMBERED = 20_000


class LoadClaims:
    """The claims during one leadership; `named` counts the open orders for each load id."""

    def __init__(self, state: FleetState):
        """Derive them from the open orders, and those that ended last."""
        self._state = state
        self.named: Counter[str] = Counter()
        self._names: Dict[str, Set[str]] = {}  # order id -> the load ids that it has yet to pick
        self._claims: Dict[Claim, Tuple[str, int, str]] = {}  # -> order id, its leg and its pick
        # (claim, place) -> the order that took that load away from there, and when.
        self._taken: BoundedDict[Tuple[Claim, str], Tuple[str, int]] = BoundedDict(_REMEMBERED)
        self._filled_ms: Dict[str, int] = {}  # place -> when a robot last brought a load
        for order in state.ended.newest():
            if order.state == saga.State.DONE and order.load_of_leg:
                claim = 'load', order.load_of_leg
                self._taken[claim, order.place('pick')] = order.order_id, order.changed_ms
                self._taken.pop((claim, order.place('drop')), None)
        for order in state.live.values():
            found = order.held_ms and OrderReason.read(order.reason).part(
                OrderReason.LOAD_TAKEN, OrderReason.LOAD_CLAIMED)
            if found and (pick := order.place('pick')) in state.slots.places and (
                    pick not in state.slots.loads):
                self._taken[('slot', pick), pick] = found.args['order'], state.time_ms
        self.applied(Effects(orders=list(state.live)))

    def applied(self, effects: Effects) -> None:
        """Follow an entry of the log."""
        for order in filter(None, map(self._state.order, effects.orders)):
            self._count_names(order)
            self._follow(order)
        for move in effects.moves:
            if move.robot and move.state in (LoadState.STANDS, LoadState.STRANDED):
                self._taken.pop((('load', move.load_id), move.place), None)
                self._filled_ms[move.place] = self._state.time_ms

    def _follow(self, order: OrderRecord) -> None:
        order_id, pick = order.order_id, order.place('pick')
        is_engaged, step = order_id in self._state.engaged, (order_id, order.leg, pick)
        for claim in self.claims_of(order) if is_engaged else ():
            if self._claims.get(claim, step)[0] == order_id:
                self._claims[claim] = step
        for claim in [key for key, (owner, _, _) in self._claims.items() if owner == order_id]:
            if not is_engaged or self._claims[claim] != step:
                del self._claims[claim]
            elif order.state in saga.CARRYING and (
                    claim[0] == 'load' or self._taken.get((claim, pick), ('',))[0] != order_id):
                self._taken[claim, pick] = order_id, order.changed_ms

    def _count_names(self, order: OrderRecord) -> None:
        for name in self._names.pop(order.order_id, ()):
            self.named[name] -= 1
            if not self.named[name]:
                del self.named[name]
        if order.state not in saga.ENDED and (order.load_id or order.legs):
            names = {leg.load_id for leg in legs_of(order)[order.leg:] if leg.load_id}
            self._names[order.order_id] = names
            self.named.update(names)

    def claims_of(self, order: OrderRecord) -> Set[Claim]:
        """Return what the present leg of an order claims."""
        if order.leg_kind != OrderKind.MOVE:
            return set()
        pick, loads = order.place('pick'), self._state.slots.loads
        claims = {('load', order.load_of_leg)} if order.load_of_leg else set()
        if pick in loads and order.state not in saga.CARRYING:
            claims.add(('slot', pick))
        return claims

    def why_not(self, order: OrderRecord, beginning: Mapping[Claim, str]) -> str:
        """Return why an order must not pick now; beginning: claims made in this decision."""
        pick = order.place('pick')
        for claim in (('load', order.load_of_leg), ('slot', pick)):
            owner = beginning.get(claim) or self._claims.get(claim, ('',))[0]
            if owner not in ('', order.order_id):
                return OrderReason.LOAD_CLAIMED(place=pick or order.present.pick, order=owner)
            owner, taken_ms = self._taken.get((claim, pick), ('', -1))
            # An order that came afterwards, or is meant for later, is for the next load there.
            since_ms = self._filled_ms.get(pick, 0) if claim[0] == 'slot' else 0
            if (since_ms <= order.placed_ms <= taken_ms and owner != order.order_id
                    and pick not in self._state.slots.loads
                    and not (order.after or order.not_before_s or order.appointment_s)):
                return OrderReason.LOAD_TAKEN(place=pick, order=owner)
        return ''
