# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the low robot that has to reach a charger before any new order begins.

Each order's trip can move a robot aside, and that costs charge. With ordinary batteries it is far
less than the reserve. With small ones, or on a dense site, a stream of orders can empty a robot.

A robot that stays on one node for long is in nobody's way, or is blocked. The hold does not help
it then, so orders go on until it is moved again.

Orders also delay each change of robots at a charger, and those delays add up along a queue. So
`QueueHold` judges a robot that waits behind others by the charge that it will have at its turn.
"""

from math import inf
from typing import Collection, List

from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.dead_ends import stuck_after_s
from robot_swarm_orch.site import PlaceKind

_MAKING_WAY_TWICE = 2.0  # for an order's trip, and as much again on the way to a charger
_SMALL_FLEET = 24  # robots; few orders of a larger one pass any one robot
_SHORT_QUEUE = 3  # robots for each charger; the delays of so few changes do not add up to much
_BREAK_S = 2.0  # between two holds for a queue, so that orders do not starve


def first_to_charge(forecast: Forecast, sent: Collection[str], waiting: Collection[str]) -> str:
    """
    Return the emptiest robot that new orders could empty, or ''.

    sent: robots that charge or are on their way. waiting: low robots that have no charger yet.
    """
    view = forecast.view
    stood_s = forecast.note_endangered([] if _may_never_charge(forecast) else [
        name for name in sorted({*sent, *waiting})
        if view.node(name) not in forecast.charger_at
        and 0.0 < view.battery(name) < _first_below(forecast, name, name in waiting)])
    holding = [name for name in stood_s if stood_s[name] < stuck_after_s(view)]
    return min(holding, key=view.battery, default='')


class QueueHold:
    """
    Holds orders for one round of a queue in which a robot would fall below its reserve.

    `robots` are those that have yet to reach a charger, in their order.
    """

    def __init__(self, forecast: Forecast):
        """Start without a hold."""
        self._forecast, self._view = forecast, forecast.view
        self.robots: List[str] = []
        self._advanced_s = -inf  # when the hold began, or a robot last left it
        self._next_s = -inf      # when another hold may begin

    def update(self) -> None:
        """Follow the queue; called once in each decision."""
        now_s, queue, awaited = self._view.now_s, self._queue(), self.robots
        if not awaited:
            if now_s >= self._next_s and self._is_too_long(queue):
                self.robots, self._advanced_s = queue, now_s
            return
        self.robots, self._next_s = [name for name in queue if name in awaited], now_s + _BREAK_S
        change_s, turn_s = stuck_after_s(self._view), max(map(self._forecast.turn_s, awaited))
        patience_s = change_s + min(turn_s, 2.0 * change_s)  # no order waits for a slow charger
        if len(self.robots) < len(awaited):
            self._advanced_s = now_s
        elif now_s - self._advanced_s > patience_s:  # the hold does not help; an order may
            self.robots, self._next_s = [], now_s + patience_s

    def _queue(self) -> List[str]:
        """Return the low robots that orders could empty, by the charge that they would bring."""
        forecast, view = self._forecast, self._view
        if view.is_dense or _may_never_charge(forecast) or len(view.state.robots) > _SMALL_FLEET:
            return []
        low = [name for name in view.state.robots
               if 0.0 < view.battery(name) < view.config.charge_below and view.is_working(name)
               and view.node(name) not in forecast.charger_at
               and _is_drained_by_orders(forecast, name) and forecast.chargers_of(name)]
        return sorted(low, key=lambda name: (view.battery(name) - forecast.to_charger(name), name))

    def _is_too_long(self, queue: List[str]) -> bool:
        """Return whether a robot in a long queue would reach its charger below its reserve."""
        forecast, view, wait_s = self._forecast, self._view, 0.0
        # A robot that charges in a limited area may bar the route to the other chargers.
        chargers = max(1, sum(not view.site.is_in_area(node) for node in forecast.charger_at))
        if len(queue) <= _SHORT_QUEUE * chargers:
            return False
        for ahead, name in zip(queue, queue[chargers:]):
            wait_s += (forecast.swap_s(ahead) + forecast.useful_turn_s) / chargers
            uses = wait_s * view.consumption(name).rest + forecast.to_charger(name)
            if view.battery(name) - uses < view.config.battery_reserve:
                return True
        return False


def _may_never_charge(forecast: Forecast) -> bool:
    return bool(forecast.health.failed or forecast.view.state.pauses.areas)


def _is_drained_by_orders(forecast: Forecast, robot: str) -> bool:
    """Return whether making way for orders can use up a robot's reserve."""
    view = forecast.view
    return len(view.state.robots) <= _SMALL_FLEET and bool(
        _MAKING_WAY_TWICE * forecast.making_way(robot) >= view.config.battery_reserve)


def _first_below(forecast: Forecast, robot: str, is_waiting: bool) -> float:
    """Return the charge below which a robot could run empty by making way for new orders."""
    view, cost = forecast.view, forecast.making_way(robot)
    site, config, robots = view.site, view.config, len(view.state.robots)
    if view.is_dense:  # any trip can move any robot, and its route is the order's too
        return float(min(config.charge_below, _MAKING_WAY_TWICE * cost))
    if not _is_drained_by_orders(forecast, robot):
        return 0.0
    place = site.place_at(view.node(robot))
    is_parked = place is not None and place.kind == PlaceKind.PARKING
    if robots > len(site.parking) + len(site.chargers) or is_waiting and not is_parked:
        return float(min(config.charge_below, forecast.least(robot) + forecast.to_charger(robot)))
    return float(config.battery_reserve if cost > config.battery_reserve else 0.0)
