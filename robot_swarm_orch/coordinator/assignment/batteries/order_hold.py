# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the low robot that has to reach a charger before any new order begins.

Each order's trip can move a robot aside, and that costs charge. With ordinary batteries it is far
less than the reserve. With small ones, or on a dense site, a stream of orders can empty a robot.

A robot that stays on one node for long is in nobody's way, or is blocked. The hold does not help
it then, so orders go on until it is moved again.
"""

from typing import Collection

from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.dead_ends import stuck_after_s
from robot_swarm_orch.site import PlaceKind

_MAKING_WAY_TWICE = 2.0  # for an order's trip, and as much again on the way to a charger
_SMALL_FLEET = 24  # robots; few orders of a larger one pass any one robot


def first_to_charge(forecast: Forecast, sent: Collection[str], waiting: Collection[str]) -> str:
    """
    Return the emptiest robot that new orders could empty, or ''.

    sent: robots that charge or are on their way. waiting: low robots that have no charger yet.
    """
    view = forecast.view
    may_never_charge = forecast.health.failed or view.state.pauses.areas
    stood_s = forecast.note_endangered([] if may_never_charge else [
        name for name in sorted({*sent, *waiting})
        if view.node(name) not in forecast.charger_at
        and 0.0 < view.battery(name) < _first_below(forecast, name, name in waiting)])
    holding = [name for name in stood_s if stood_s[name] < stuck_after_s(view)]
    return min(holding, key=view.battery, default='')


def _first_below(forecast: Forecast, robot: str, is_waiting: bool) -> float:
    """Return the charge below which a robot could run empty by making way for new orders."""
    view, cost = forecast.view, forecast.making_way(robot)
    site, config, robots = view.site, view.config, len(view.state.robots)
    if view.is_dense:  # any trip can move any robot, and its route is the order's too
        return float(min(config.charge_below, _MAKING_WAY_TWICE * cost))
    if robots > _SMALL_FLEET or _MAKING_WAY_TWICE * cost < config.battery_reserve:
        return 0.0
    place = site.place_at(view.node(robot))
    is_parked = place is not None and place.kind == PlaceKind.PARKING
    if robots > len(site.parking) + len(site.chargers) or is_waiting and not is_parked:
        return float(min(config.charge_below, forecast.least(robot) + forecast.to_charger(robot)))
    return float(config.battery_reserve if cost > config.battery_reserve else 0.0)
