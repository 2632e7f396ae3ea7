# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Loaded robots that cannot deliver set the load down, and the order waits for one that can.

That happens in three cases (`saga.Event.HAND_OVER`):

- The battery reaches neither the drop nor a charger. A robot that can still reach a charger takes
  its load along (`energy_manager.py`), so this is for what nobody foresaw.
- The robot is cut off from the drop, and another one, such as a smaller one, is not.
- It has waited `drop_wait_s` for the recovery of another robot, and could do other work.
"""

from typing import Iterable, List, Set, Tuple

from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.state import commands, events
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.site.workflow.place_groups import places_for


def hand_overs(forecast: Forecast, rules: Eligibility) -> List[events.LoadHandedOver]:
    """Return the events that have loads set down for another robot."""
    view, decided = forecast.view, []
    chosen: Set[str] = set()
    for name, record in view.state.robots.items():
        order = view.state.live.get(record.order_id)
        if order is None or order.state not in (State.TO_DROP, State.AT_DROP) or (
                not order.held_ms and forecast.is_carefree(name)) or not view.is_working(name):
            continue
        places, reason = _for_route(forecast, rules, order) if order.held_ms else ((), '')
        if not reason:
            places, reason = _for_battery(forecast, order)
        place = next((place for place in places
                      if place not in chosen and not view.why_no_drop(order, place)), '')
        if place:
            chosen.add(place)
            decided.append(events.LoadHandedOver(order.order_id, place, reason))
    return decided


def _for_battery(forecast: Forecast, order: OrderRecord) -> Tuple[Iterable[str], str]:
    """Return the slots that cost a failing battery less than the drop, the cheapest first."""
    view, name, drop = forecast.view, order.robot, order.place('drop')
    battery, places = view.battery(name), view.site.places
    if (not drop or not forecast.chargers or order.state != State.TO_DROP
            or commands.is_diverted(view.state, name)
            or view.may_interrupt and battery > forecast.to_charger(name)
            or not battery < forecast.for_leg(order)):
        return (), ''
    routes = view.routes(name)
    costs_s = routes.from_node(view.node(name)) + routes.to(*forecast.node_at.values())
    nearer = sorted((costs_s[places[place].node], place) for place in view.slots()
                    if costs_s[places[place].node] < costs_s[places[drop].node])
    return [place for _, place in nearer], OrderReason.HANDED_OVER(
        robot=name, percent=100.0 * battery, place=drop)


def _for_route(forecast: Forecast, rules: Eligibility,
               order: OrderRecord) -> Tuple[Iterable[str], str]:
    """Return where a held order's load can wait for another robot; its pick place comes first."""
    view, leg, slots = forecast.view, order.present, forecast.view.state.slots
    if view.is_uniform:
        return (), ''
    drops = places_for(view.site, order.place_group('drop'), leg.kind) or (
        leg.drop, *leg.alternates)
    drops = tuple(drop for drop in drops if drop in view.site.places)
    nodes = [view.site.places[drop].node for drop in drops]
    own = view.lanes(order.robot, sightings=False).usable_from(view.node(order.robot))
    is_overdue = bool(view.now_ms - order.held_ms >= 1000.0 * view.config.drop_wait_s
                      and OrderReason.read(order.reason).part(*NEEDS_RECOVERY))
    suits = own & is_overdue
    for name in rules.equipped(order):
        theirs = view.lanes(name).usable_from(view.node(name))
        if any(theirs[node] and not own[node] and not slots.why_taken(drop, order.order_id)
               for drop, node in zip(drops, nodes)):
            suits |= own & theirs
    if not suits.any():
        return (), ''
    pick, places = order.place('pick'), view.site.places
    free = [name for name in (pick, *view.slots())
            if name in places and suits[places[name].node] and name not in slots.loads]
    return (sorted(view.soonest(order.robot, free), key=pick.__ne__),
            OrderReason.COULD_NOT_DELIVER(robot=order.robot, place=leg.drop))
