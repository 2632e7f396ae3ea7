# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Loaded robots whose battery will not reach the drop: another robot brings the load there.

A robot that can still reach a charger takes its load along (`energy_manager.py`). So this is for
what nobody foresaw, such as a failing battery. The robot sets its load down in the free slot that
costs it least, if that costs less than to go on. The order then waits for a robot that can finish
it (`saga.Event.HAND_OVER`).
"""

from typing import Callable, List, Set

from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.state import commands, events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.site import Site


def hand_overs(state: FleetState, site: Site, forecast: Forecast, may_divert: bool,
               why_unusable: Callable[[OrderRecord, str], str]) -> List[events.LoadHandedOver]:
    """
    Return the events that have loads set down for another robot.

    may_divert: whether a loaded robot can be sent to a charger. why_unusable(order, place): why no
    load of an order can be set down at a slot, '' if it can.
    """
    decided = []
    chosen: Set[str] = set()
    for name, record in state.robots.items() if forecast.chargers else ():
        order = state.live.get(record.order_id)
        if (order is None or order.state != State.TO_DROP or record.lost or forecast.node(name) < 0
                or forecast.is_carefree(name) or commands.is_diverted(state, name)
                or not order.place('drop')):
            continue
        battery, drop = forecast.battery(name), order.place('drop')
        if may_divert and battery > forecast.to_charger(name) or (
                battery >= forecast.for_leg(order)):
            continue
        routes = forecast.routes(name)
        costs_s = routes.from_node(forecast.node(name)) + routes.to(*forecast.node_at.values())
        nearer = sorted((costs_s[site.places[place].node], place)
                        for place in state.slots.places - chosen
                        if costs_s[site.places[place].node] < costs_s[site.places[drop].node])
        place = next((place for _, place in nearer if not why_unusable(order, place)), '')
        if place:
            chosen.add(place)
            decided.append(events.LoadHandedOver(order.order_id, place, OrderReason.HANDED_OVER(
                robot=name, percent=100.0 * battery, place=drop)))
    return decided
