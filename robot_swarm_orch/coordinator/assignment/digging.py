# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Plans how to move a load out of a waiting transport's way, on sites with `digging: true`.

The fleet moves a load that is in front of a pick or drop and that no due order can remove. It
moves the load in a drop place only to break a circular wait, as in a swap. Loads are dug one at a
time, each by an ordinary order (`domain/dig_orders.py`) to a place that buries no wanted load.

Every plan follows from the fleet state, so a new leader continues where the last one stopped. A
digging order causes no digging itself, and each cause has a bounded number of them.
"""

from dataclasses import replace
from itertools import count
from typing import Collection, Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.place_choice import PlaceChoice
from robot_swarm_orch.coordinator.intake import of_its_kind
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.order_dependencies import successor
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import PLAIN, Work
from robot_swarm_orch.domain.dig_orders import (
    cause_of, dig_client, dig_id, DIGGING, DIGS_MAX, has_dig_id)
from robot_swarm_orch.domain.load_reports import with_expected_load
from robot_swarm_orch.domain.order_reasons import LOAD_IN_THE_WAY, OrderReason, WILL_PASS
from robot_swarm_orch.domain.orders import OrderKind, OrderSpec
from robot_swarm_orch.domain.reasons import as_reason

_FAILURES_MAX = 2  # of the digging orders for one cause
_SPARE_DIGS = 3    # for one leg, besides one for each place in front of its pick and its drop
_PLAN_KEPT_S = 1.0


class Plan(NamedTuple):
    """The reason of a waiting order, and the digging order to submit for it, if there is one."""

    reason: str
    dig: Optional[OrderSpec] = None


class Digging:
    """
    The digging of one leadership.

    open: the cause of each open digging order. due: the waiting orders that dispatch has found in
    need of a digging order, or of a new pick place.
    """

    def __init__(self, view: Availability, rules: Eligibility, choice: PlaceChoice):
        """Find the open digging orders."""
        self._view, self._state, self._graph = view, view.state, view.graph
        self._rules, self._choice = rules, choice
        self.open: Dict[str, str] = {}
        self.due: Dict[str, None] = {}
        self._plans: Dict[Tuple[str, str], Plan] = {}
        self._planned_s = view.now_s
        self._digs_per_leg = _SPARE_DIGS + 2 * max(
            (len(lane.places) for lane in view.site.deep_lanes.values()), default=0)
        for order in self._state.live.values():
            self.note(order)

    @property
    def is_allowed(self) -> bool:
        """Return whether the site allows digging, and all coordinators can read its events."""
        return self._view.site.digging and self._state.has_reason_codes

    def note(self, order: OrderRecord) -> None:
        """Take in an order that is new, has changed or has ended."""
        if cause := cause_of(order.spec):
            self._plans = {}
            if order.order_id in self._state.live:
                self.open[order.order_id] = cause
            else:
                self.open.pop(order.order_id, None)

    def explain(self, order: OrderRecord, why_not: str) -> Optional[str]:
        """Return what digging makes of the reason why a waiting order cannot begin."""
        if order.leg_kind != OrderKind.MOVE or order.order_id in self.open:
            return None
        if place := self.moved_pick(order):
            self.due[order.order_id] = None
            return OrderReason.DUG_AWAY(place=place)
        if not (self.is_allowed and as_reason(why_not).part(
                OrderReason.BURIED_UNTIL, *LOAD_IN_THE_WAY)):
            return None
        if full := self._full_drop(order):  # digging would not help
            return self._state.slots.why_taken(full)
        if (place := self.place_to_clear(order)) is None:
            return None if as_reason(why_not).part(*WILL_PASS) else self._why_waits(order)
        if self._view.now_s > self._planned_s + _PLAN_KEPT_S:
            self._plans, self._planned_s = {}, self._view.now_s
        if (order.order_id, place) not in self._plans:
            self._plans[order.order_id, place] = self.plan(order, place)
        plan = self._plans[order.order_id, place]
        if plan.dig:
            self.due[order.order_id] = None
        return plan.reason

    def _why_waits(self, order: OrderRecord) -> Optional[str]:
        """Return which order removes the first load in the way; the others are dug after it."""
        for place in self._graph.in_the_way(order)[:1]:
            if first := self.remover(order, place):
                return OrderReason.DIG_AWAITED(order=first.order_id, **self._names(place))
        return None

    def _names(self, place: str) -> Dict[str, str]:
        return {'load': self._state.ledger.stock.get(place) or 'a load', 'place': place}

    def place_to_clear(self, order: OrderRecord) -> Optional[str]:
        """Return the slot whose load the fleet itself has to move next for a waiting order."""
        place = next(iter(self._graph.in_the_way(order)), None)
        if (place is None or place not in self._state.ledger.stock
                or self._view.deep_lanes.is_buried(place, 'pick')  # by the order's own load
                or self.remover(order, place)):
            return None
        return place if not self._is_in_drop(order, place) or self._graph.circle(order) else None

    def _is_in_drop(self, order: OrderRecord, place: str) -> bool:
        """Return whether a load is in a drop place of an order, and not in the pick's lane."""
        lane = self._view.site.deep_lane_of(place)
        return (place in (order.place('drop'), *order.present.alternates)
                and not (lane and self._graph.pick_of(order) in lane.places))

    def _full_drop(self, order: OrderRecord) -> Optional[str]:
        """Return the drop place of an order, if it holds a load that no order is to move."""
        return next((place for place in self._graph.in_the_way(order)
                     if self._is_in_drop(order, place) and not self._graph.removers(place)), None)

    def remover(self, order: OrderRecord, place: str,
                without: Optional[str] = None) -> Optional[OrderRecord]:
        """Return a due order that can remove a load in another's way, even `without` a third."""
        due = [one for one in self._graph.removers(place) if one.robot or self._graph.is_due(one)]
        return self._graph.first_able(due, order, without)

    def plan(self, order: OrderRecord, place: str, excluded: Collection[str] = ()) -> Plan:
        """Return how to clear a slot for an order, without using some places."""
        state, ledger = self._state, self._state.ledger
        names = self._names(place)
        if never := self._rules.why_nobody(order):  # the loads would be moved in vain
            return Plan(never)
        if first := self._dig_awaited(order, place):
            return Plan(OrderReason.DIG_AWAITED(order=first, **names))
        order_id, earlier = self._next_id(order)
        if last := self._stopped_by(order, earlier):
            return Plan(OrderReason.DIG_STOPPED(dig=last, **names))
        if any(one.place == place for one in ledger.differences.values()) or ledger.duplicate_of(
                ledger.stock[place]):
            return Plan(OrderReason.DIG_UNCHECKED(**names))
        dig = self._transport(order, order_id, place)
        if not self._rules.equipped(OrderRecord(dig)):
            return Plan(OrderReason.DIG_NO_ROBOT(**names))
        is_going = state.versions.coming and place in state.versions.coming.places
        if is_going or not (drop := self.free_place(OrderRecord(dig), excluded)):
            running = min((one for one, cause in self.open.items() if cause == order.order_id),
                          default=None)  # its drop may open another place
            return Plan(OrderReason.DIG_AWAITED(order=running, **names) if running
                        else OrderReason.DIG_NO_PLACE(**names))
        return Plan(OrderReason.DIG_PLANNED(**names), replace(dig, drop=drop))

    def free_place(self, dig: OrderRecord, excluded: Collection[str]) -> Optional[str]:
        """Return where a digging order should take its load: in front of no ordered drop."""
        site = self._view.site
        excluded = {*excluded, *(
            place for drop in self._state.slots.planned_drops if (lane := site.deep_lane_of(drop))
            for place in lane.places[:lane.places.index(drop)])}
        robots = [dig.robot] if dig.robot else self._rules.equipped(dig)
        return next(filter(None, (self._choice.free_place(
            dig.load_of_leg, dig.place('pick'), excluded, robot) for robot in robots)), None)

    def _dig_awaited(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return an open digging order for the same load, or for the same circular wait."""
        if not self.open:
            return None
        circle = {one.order_id for one in self._graph.circle(order)[1:]}
        return min((one for one, cause in self.open.items()
                    if cause in circle or self._state.live[one].place('pick') == place),
                   default=None)

    def _next_id(self, order: OrderRecord) -> Tuple[str, List[str]]:
        """Return the id of an order's next digging order, and those of its earlier ones."""
        state, earlier = self._state, []
        lost = state.lost_period.work if state.lost_period else {}
        for number in count(1):
            order_id = dig_id(order.order_id, number)
            known = state.order(order_id)
            if known is None and order_id not in lost:
                break
            earlier += [order_id] if known and known.changed_ms >= order.placed_ms else []
        return order_id, earlier

    def _stopped_by(self, order: OrderRecord, earlier: List[str]) -> Optional[str]:
        """Return the digging order after which the fleet digs no more for an order."""
        failures = 0
        for order_id in earlier:
            dig = self._state.order(successor(self._state, order_id))
            if dig is None:
                continue
            by = as_reason(dig.reason or dig.why).part(OrderReason.CANCELLED_BY)
            failures += dig.state == State.FAILED
            if failures >= _FAILURES_MAX or dig.state == State.CANCELLED and not (
                    by and by.args['operator'] == DIGGING):
                return order_id
        most = min(DIGS_MAX, self._digs_per_leg * leg_count(order))
        return earlier[-1] if len(earlier) >= most else None

    def _transport(self, cause: OrderRecord, order_id: str, place: str) -> OrderSpec:
        """Return a digging order without its drop; it asks of a robot what the load needs."""
        ledger, site = self._state.ledger, self._view.site
        load_id, work, like = ledger.stock[place], PLAIN, cause
        owner = next((one for one in self._graph.removers(place)
                      if self._graph.pick_of(one) == place), None)
        if owner is not None:
            like = owner
            if owner.load_label:
                work = Work(pick_parameters=with_expected_load((), owner.load_label))
        if owner is not None and owner.named_load:
            load_id = owner.named_load
        elif not ledger.is_on_label(load_id) and load_id not in ledger.named_by:
            load_id = ''  # a device may read another id
        spec = OrderSpec(order_id, cause.trace_id, OrderKind.MOVE, place, '', load_id,
                         cause.priority, client=dig_client(cause.order_id), work=work)
        if site.kind_of_load(load_id) is None:
            return replace(spec, load_mass_kg=like.load_mass_kg, tools=like.tools)
        return of_its_kind(spec, site)

    def moved_pick(self, order: OrderRecord) -> Optional[str]:
        """Return where digging has taken the load from the pick that a waiting order names."""
        ledger, site = self._state.ledger, self._view.site
        load = ledger.loads.get(order.named_load or '')
        if load is None or load.place is None or order.follows_load:
            return None
        picks = site.place_groups.get(order.place_group('pick'), (order.place('pick'),))
        for place, taken_by in () if load.place in picks else reversed(load.trail):
            if not (taken_by and self._was_dig(taken_by)):
                return None
            if place in picks:
                return load.place if load.place in site.places else None
        return None

    def _was_dig(self, order_id: str) -> bool:
        """Return whether an order dug; of one that ended long ago, only the id is known."""
        if not (has_dig_id(order_id) and self._state.has_reason_codes):
            return False
        order = self._state.order(order_id)
        return bool(cause_of(order.spec) if order and order.client else self._view.site.digging)
