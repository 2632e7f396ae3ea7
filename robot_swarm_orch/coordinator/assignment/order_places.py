# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Says whether the places of an order can be used, and holds an order whose places cannot.

A held order is given up after `drop_wait_s`. No order fails for what will pass: other orders, a
charger in use, an alarm, or a robot that a person has to recover.
"""

from typing import FrozenSet, List, NamedTuple, Optional, Sequence

from robot_swarm_orch.coordinator.assignment.availability import Availability, why_none
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.digging import Digging
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.place_groups import open_choices, PlaceGroups
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.order_book import MISSES
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import LOAD_IN_THE_WAY, OrderReason, WILL_PASS
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.site.workflow.place_groups import places_for
from robot_swarm_orch.types import OrderKind
from robot_swarm_orch.util.wording import first_few

_ORDERS_NAMED = 3
_DELIVERING = saga.State.TO_DROP, saga.State.AT_DROP, saga.State.DROPPING


class Destination(NamedTuple):
    """Where a waiting order's leg would end, None if that is chosen later; or why it cannot."""

    place: Optional[str] = None
    why_not: Optional[str] = None


def why_failed(order: OrderRecord) -> Optional[str]:
    """Return how a robot has failed at the place for its load, if it has too often."""
    if order.misses < MISSES:
        return None
    cause = order.drop_failure
    is_driving = order.state in (saga.State.TO_DROP, saga.State.TO_SET_DOWN)
    code = (OrderReason.DROP_FAILED_FOR if cause else OrderReason.DRIVE_FAILED if is_driving
            else OrderReason.DROP_FAILED)
    return code(robot=order.robot, misses=order.misses, why=cause,
                place=order.refuge or order.place('drop'))


def why_keeps_failing(order: OrderRecord) -> Optional[str]:
    """Return how a robot fails that goes from place to place with its load, and is never held."""
    if order.refuge:
        return why_failed(order)
    place, cause, left = order.place('drop'), order.drop_failure, dict(order.left_places)
    if order.held_ms or order.state not in _DELIVERING or len(left) < 2 or place not in left:
        return None
    code = OrderReason.DROP_FAILED_FOR if cause else OrderReason.DROP_FAILED
    return code(robot=order.robot, misses=MISSES, why=cause, place=place)


def has_time_limit(order: OrderRecord, reason: str) -> bool:
    """Return whether an order that is held for a reason is given up after `drop_wait_s`."""
    passing = WILL_PASS if order.robot else (*WILL_PASS, OrderReason.PLACE_KEPT)
    return order.leg_kind != OrderKind.CHARGE and not as_reason(reason).part(*passing)


class OrderPlaces:
    """Answers by the view as it is now, and keeps nothing."""

    def __init__(self, view: Availability, rules: Eligibility, groups: PlaceGroups,
                 digging: Digging, charging: EnergyManager):
        """Take what decides whether a place can be used."""
        self._view, self._state, self._rules = view, view.state, rules
        self._groups, self._digging, self._charging = groups, digging, charging

    def destination(self, order: OrderRecord, claims: Claims) -> Destination:
        """Return the first destination of a waiting order that some robot can use."""
        if order.only_robot in self._view.out_of_service:  # it waits for that robot first
            return Destination()
        self._view.parts.show_life()
        with WorkingOn(order):
            robots: Sequence[Optional[str]] = (
                not self._view.is_uniform and self._rules.equipped(order) or (None,))
            reasons = []
            for place in [None] if order.place_group('drop') else self.options(order):
                for robot in robots:
                    why_not = self._why_not_with(order, robot, place, claims)
                    if not why_not:
                        return Destination(place)
                    reasons.append(why_not)
            is_any_charger = order.leg_kind == OrderKind.CHARGE and not order.place('drop')
            why_not = (self._why_no_charger(robots[0], reasons) if is_any_charger
                       else why_none(reasons))
            return Destination(None, self._digging.explain(order, why_not)
                               or self._with_circle(order, why_not))

    def _why_no_charger(self, robot: Optional[str], reasons: Sequence[str]) -> str:
        """Return that the chargers are in use, or else what keeps a robot from them."""
        if any(as_reason(one).part(OrderReason.CHARGER_IN_USE, OrderReason.CHARGER_NEEDED)
               for one in reasons):
            return OrderReason.NO_CHARGER()
        cut_off = (self._view.why_unreachable(robot, one) for one in self._view.site.chargers)
        return why_none(reasons or filter(None, cut_off)) or OrderReason.NO_CHARGER()

    def _with_circle(self, order: OrderRecord, why_not: str) -> str:
        """Return why a load is in the way, with the orders that wait for each other."""
        is_in_the_way = as_reason(why_not).part(*LOAD_IN_THE_WAY)
        circle = self._view.graph.circle(order) if is_in_the_way else []
        return OrderReason.CIRCULAR_WAIT(why=why_not, orders=first_few(
            sorted(one.order_id for one in circle), _ORDERS_NAMED)) if circle else why_not

    def claim(self, order: OrderRecord, place: Optional[str], claims: Claims) -> None:
        """Claim the destination, load and place groups of an order that begins."""
        if place and (order.leg_kind == OrderKind.CHARGE or
                      order.leg_kind == OrderKind.MOVE and place in self._state.slots.places):
            claims.places.add(place)
        claims.loads.update(dict.fromkeys(self._view.graph.loads.claims_of(order), order.order_id))
        claims.groups.update(open_choices(order))

    def why_not(self, order: OrderRecord) -> Optional[str]:
        """Return why a waiting order could not begin now, whichever robot took it."""
        why_not = self.destination(order, Claims()).why_not
        return why_not and self._with_cause(why_not)

    def unable(self, order: OrderRecord, claims: Claims) -> FrozenSet[str]:
        """Return the robots that cannot use the places of a waiting order, although others can."""
        if self._view.is_uniform or order.only_robot in self._view.out_of_service:
            return frozenset()
        drop, why_not = self.destination(order, claims)
        first = order.place('pick') if order.leg_kind == OrderKind.MOVE else drop
        with WorkingOn(order):
            return frozenset(name for names in self._view.regions() if not why_not and (
                first and not self._view.has_route(names[0], first)
                or self._why_not_with(order, names[0], drop, claims)) for name in names)

    def options(self, order: OrderRecord) -> Sequence[str]:
        """Return where a leg without a place group could end, by preference."""
        if order.leg_kind == OrderKind.CHARGE:
            return self._charging.chargers_for(order)
        leg = order.spec if order.kind == OrderKind.MOVE else order.present
        return leg.drop, *leg.alternates

    def why_cut_off(self, order: OrderRecord, robot: Optional[str]) -> Optional[str]:
        """Return what keeps a robot from finishing the leg of an order until somebody acts."""
        view, group = self._view, order.place_group('drop')
        if view.is_uniform:
            return None
        is_loaded = order.state in saga.CARRYING
        pick = None if is_loaded else order.place('pick')
        drops = (places_left(order) if is_loaded
                 else places_for(view.site, group, order.leg_kind) if group
                 else self.options(order) if order.leg_kind == OrderKind.MOVE
                 else places_left(order))

        def why_not(place: str, after: Optional[str] = None) -> str:
            return (order.leg_kind == OrderKind.MOVE and view.why_out_of_reach(robot, place)
                    or view.why_unreachable(robot, place, after, sightings=False))
        return pick and why_not(pick) or why_none(why_not(drop, pick) for drop in drops) or None

    def hold(self, order: OrderRecord, why_not: str) -> List[object]:
        """Return the events of an order that waits for a place, or has waited too long."""
        reason, view = OrderReason.NO_PLACE(why=self._with_cause(why_not)), self._view
        held = events.OrderHeld(order.order_id, reason)
        if reason.part(OrderReason.LOAD_IS_THERE):  # it must not fetch the load back later
            return [events.OrderGivenUp(order.order_id, why_not)]
        if order.leg_kind == OrderKind.CHARGE and not view.site.chargers:  # after a site change
            return [events.OrderGivenUp(order.order_id, OrderReason.CHARGERS_REMOVED())]
        if not order.held_ms:
            return [held]
        if has_time_limit(order, reason):
            if not has_time_limit(order, order.reason):  # the time-out begins now
                return [events.OrderHeld(order.order_id, ''), held]
            if view.now_ms - order.held_ms >= int(1000.0 * view.config.drop_wait_s):
                return [events.OrderGivenUp(order.order_id, why_not)]
        return [] if view.state.has_reason(order, reason) else [held]

    def _why_not_with(self, order: OrderRecord, robot: Optional[str], drop: Optional[str],
                      claims: Claims) -> Optional[str]:
        """Return why a robot cannot begin an order that ends at a place, or in its place group."""
        view, pick = self._view, order.place('pick')
        if order.leg_kind == OrderKind.MOVE:
            return (
                pick and view.why_closed(robot, pick)
                or view.graph.why_load_waits(order, claims.loads)
                or view.deep_lanes.why_no_pick(order, pick)
                or order.place_groups and self._groups.why_not_begin(order, robot, claims.groups)
                or self._why_not_ready(order, drop or '')
                or drop and view.why_closed(robot, drop, pick)
                or drop and view.deep_lanes.why_no_drop(order, drop)
                or drop and self._groups.choice.why_needed(order.order_id, drop, claims.places)
                or (OrderReason.PLACE_CLAIMED(place=drop) if drop in claims.places
                    and drop in self._state.slots.places else None))
        if drop is None:
            return self._groups.why_not_begin(order, robot, claims.groups)
        return view.why_unreachable(robot, drop) or view.deep_lanes.why_no_visit(order, drop) or (
            self._charging.why_no_charging(order, drop, claims.places)
            if order.leg_kind == OrderKind.CHARGE else None)

    def _why_not_ready(self, order: OrderRecord, drop: str) -> str:
        """Return what the fleet state objects to, or which order will empty the drop place."""
        why_not, graph = self._state.why_not_ready(order, drop), self._view.graph
        if drop in self._state.ledger.stock and why_not == self._state.slots.why_taken(drop):
            if first := graph.first_able(list(filter(graph.is_due, graph.removers(drop))), order):
                return OrderReason.FULL_UNTIL(place=drop, order=first.order_id)
        return why_not

    def _with_cause(self, why_not: str) -> str:
        """Return a reason, with the robot to recover if it is about that robot's order."""
        robot = self._view.failed_robot_of(why_not)
        if robot and not self._view.has_failed(robot):
            return OrderReason.ORDER_IN_REFUGE(why=why_not, robot=robot)
        return OrderReason.ORDER_IS_STUCK(why=why_not, robot=robot) if robot else why_not
