# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Loaded robots that cannot deliver set the load down, and the order waits for one that can.

That happens in four cases (`saga.Event.HAND_OVER`):

- The battery reaches neither the drop nor a charger. A robot that can still reach a charger takes
  its load along (`energy_manager.py`), so this is for what nobody foresaw.
- The robot is cut off from the drop, and another one, such as a smaller or taller one, is not.
- It has waited `drop_wait_s` for the recovery of another robot, and could do other work.
- In a deep lane it would bury a load that a waiting order needs, or it and another loaded robot
  each wait for the lane that the other has picked from.
"""

from itertools import chain
from typing import Iterable, Optional, Set, Tuple

from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.state import commands, events
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.site.workflow.place_groups import places_for

_Options = Optional[Tuple[Iterable[str], str]]
"""Where a load could be set down, the best place first, and why; None if it need not be."""


class HandOver(Phase):
    """Claims the slots where loads are set down."""

    def propose(self, round_: Round) -> Proposals:
        """Return the events that have loads set down for another robot."""
        loaded = [order for order in self.view.running()
                  if order.state in (State.TO_DROP, State.AT_DROP)
                  and order.order_id not in round_.claims.orders]
        return self.each(loaded, lambda order: self._check(order, round_.claims.places))

    def _check(self, order: OrderRecord, chosen: Set[str]) -> Proposals:
        view, forecast, robot = self.view, self.fleet.forecast, order.robot
        is_fine = not (order.held_ms or view.deep_lanes.would_bury(order))
        if is_fine and forecast.is_carefree(robot) or not view.is_working(robot):
            return []
        if options := (_for_route(self.fleet, order) or _for_battery(forecast, order)
                       or _for_lane(self.fleet, order)):
            places, reason = options
            for place in places:
                if place not in chosen and not view.why_no_drop(order, place):
                    chosen.add(place)
                    return [events.LoadHandedOver(order.order_id, place, reason)]
        return []


def _for_lane(fleet: Fleet, order: OrderRecord) -> _Options:
    """Return where a load can wait so that another order gets its turn in a deep lane."""
    view = fleet.view
    is_deadlocked = view.deep_lanes.is_deadlocked(order)
    if not (is_deadlocked or view.deep_lanes.would_bury(order)):
        return None
    slots = view.state.slots
    outside = [name for name in view.slots() if not (
        view.site.deep_lane_of(name) or name in slots.loads or slots.is_named(name, 'drop'))]
    return (chain(fleet.choice.to_set_down(order, (), outside),
                  [order.place('pick')] * is_deadlocked),
            OrderReason.LANE_YIELDED(place=order.present.drop))


def _for_battery(forecast: Forecast, order: OrderRecord) -> _Options:
    """Return the slots that cost a failing battery less than the drop, the cheapest first."""
    view, name, drop = forecast.view, order.robot, order.place('drop')
    battery, places = view.battery(name), view.site.places
    if (not drop or not forecast.chargers or order.state != State.TO_DROP
            or commands.is_diverted(view.state, name)
            or view.may_interrupt and battery > forecast.to_charger(name)
            or not battery < forecast.for_leg(order)):
        return None
    routes = view.routes(name)
    costs_s = routes.from_node(view.node(name)) + routes.to(*forecast.node_at.values())
    nearer = sorted((costs_s[places[place].node], place) for place in view.slots()
                    if costs_s[places[place].node] < costs_s[places[drop].node])
    return [place for _, place in nearer], OrderReason.HANDED_OVER(
        robot=name, percent=100.0 * battery, place=drop)


def _for_route(fleet: Fleet, order: OrderRecord) -> _Options:
    """Return where a held order's load can wait for another robot; its pick place comes first."""
    view = fleet.view
    if view.is_uniform or not order.held_ms:
        return None
    leg, slots = order.present, view.state.slots
    drops = places_for(view.site, order.place_group('drop'), leg.kind) or (
        leg.drop, *leg.alternates)
    drops = tuple(drop for drop in drops if drop in view.site.places)
    nodes = [view.site.places[drop].node for drop in drops]
    own = view.lanes(order.robot, sightings=False).usable_from(view.node(order.robot))
    is_overdue = bool(view.now_ms - order.held_ms >= 1000.0 * view.config.drop_wait_s
                      and as_reason(order.reason).part(*NEEDS_RECOVERY))
    reaches, takers = view.site.can_reach, {order.robot: own} if is_overdue else {}
    for name in fleet.rules.equipped(order):
        theirs = view.lanes(name).usable_from(view.node(name))
        if any(drop not in slots.loads and theirs[node] and reaches(name, drop)
               and not (own[node] and reaches(order.robot, drop))
               and not slots.why_taken(drop, order.order_id) for drop, node in zip(drops, nodes)):
            takers[name] = own & theirs
    if not takers:
        return None
    pick, places = order.place('pick'), view.site.places
    free = [name for name in (pick, *view.slots()) if name in places and name not in slots.loads
            and any(suits[places[name].node] and reaches(taker, name)
                    for taker, suits in takers.items())]
    return (chain([pick] * (pick in free), fleet.choice.to_set_down(order, (), free)),
            OrderReason.COULD_NOT_DELIVER(robot=order.robot, place=leg.drop))
