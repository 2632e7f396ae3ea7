# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps batteries from running empty: takes robots off their orders in time, and has them charge.

A robot finishes its leg first, and may use part of its reserve for that. One that is held up keeps
the reserve, and before the pick also charge to queue at the chargers.

A recalled robot releases its order for any robot; after the pick it keeps order and load, charges,
and continues. A pick, a drop or an action that must not be repeated is never interrupted.
"""

from math import inf
from typing import Collection, Dict, List, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.assignment.batteries.charger_health import FULL
from robot_swarm_orch.coordinator.assignment.batteries.charging import (
    ChargingPlan, plan_charging)
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast, UNMEASURED
from robot_swarm_orch.coordinator.assignment.batteries.order_hold import QueueHold
from robot_swarm_orch.coordinator.assignment.evacuation import name_at
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.state import commands, events, saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind

_WATCH_S = 0.5
_WATCHED_AT_ONCE = 32  # robots whose routes are estimated in one decision
_WATCH_ROUNDS = 8    # a large fleet gets more at once, so that all are seen in so many decisions
_HELD_S = 30.0       # a robot that has not moved for this long is held up
_HYSTERESIS = 0.05   # a recalled robot charges at least this much more than it needs
_NEARLY_FULL = 0.9


class EnergyManager:
    """
    Charging decisions of one leadership; a new leader derives the same from the state.

    loaded: the charge that each loaded robot needs before it can continue.
    """

    def __init__(self, forecast: Forecast, plugins: PluginCalls):
        """Start without recalls."""
        self._forecast, self._view, self._state = forecast, forecast.view, forecast.view.state
        self._plugins, self._reserve = plugins, forecast.view.config.battery_reserve
        self.reset()

    def reset(self) -> None:
        """Forget the plan and all recalls."""
        self.plan, self._queue_hold = ChargingPlan(), QueueHold(self._forecast)
        self._released: Dict[str, float] = {}  # robot -> the charge it needs for a new order
        self._moved_s: Dict[str, float] = {}
        self.loaded: Dict[str, float] = {}
        self._unwatched: List[str] = []        # robots that this round has yet to check
        self._watch_s = -inf

    def decide(self, idle: Sequence[str], targets: Dict[str, float], needed: float,
               wanted: Sequence[Collection[str]], may_top_up: Sequence[str],
               parked: Collection[str]) -> List[object]:
        """
        Make `plan` for idle and recalled robots; return the events about robots with orders.

        parked: loaded robots that cannot deliver now, and charge as idle ones do. See
        `plan_charging` for the other arguments.
        """
        state, forecast = self._state, self._forecast
        if not forecast.chargers:
            return []
        decided = self._watch() if self._view.may_interrupt else []
        self._released = {name: target for name, target in self._released.items()
                          if self._view.battery(name) < target and not forecast.is_full(name)}
        targets = {**self._released, **targets}
        loaded = [name for name in sorted({*self.loaded, *parked})
                  if not self._view.why_not_begin(name) and commands.is_loaded(state, name)]
        targets.update((name, self.loaded[name]) for name in loaded if name in self.loaded)
        robots = [name for name in idle if self._view.may_interrupt
                  or state.robots[name].open is None
                  or state.robots[name].parking in forecast.node_at]
        self.plan = plan_charging(forecast, robots + loaded, targets,
                                  needed, wanted, may_top_up, self.plan.topping_up, self._plugins)
        self._hold_orders_for_queue()
        self.plan.busy.update(name for name in self.plan.waiting if name in self._released
                              and not forecast.health.is_failing(name))
        for name, successor in list(self.plan.leaving.items()):
            low = self._view.config.charge_below
            if successor and self._view.battery(name) < low:  # it only takes turns
                self._released.setdefault(name, low)
            order = state.live.get(state.robots[name].order_id)
            if order is not None and name not in loaded:
                del self.plan.leaving[name]
                decided += self._release(order, OrderReason.CHARGER_YIELDED(robot=successor))
        return decided

    def _hold_orders_for_queue(self) -> None:
        """Let orders run one at a time while the queue is too long."""
        self._queue_hold.update()
        if (queue := self._queue_hold.robots) and not self.plan.first:
            self.plan.first, self.plan.allows_one = queue[0], True

    # Orders to charge

    def chargers_for(self, order: OrderRecord) -> Sequence[str]:
        """Return the chargers that would do for an order."""
        robot = order.robot or order.only_robot
        if order.place('drop'):
            return [order.place('drop')]
        is_known = robot and self._view.is_working(robot)
        return self._forecast.chargers_of(robot) if is_known else self._forecast.chargers

    def why_no_charging(self, order: OrderRecord, charger: str, claimed: Collection[str]) -> str:
        """Return why an order cannot have a charger; an idle robot that is there could do it."""
        state, health, robot = self._state, self._forecast.health, order.robot or order.only_robot
        if charger in health.failed and not health.is_due(self._view.now_s, charger):
            return OrderReason.CHARGER_DEAD(place=charger)
        if self.plan.is_urgent:
            return OrderReason.CHARGER_NEEDED(place=charger)
        owner = state.keeper.owner.get(self._forecast.node_at[charger])
        there = '' if owner is None else state.keeper.names[owner]
        is_used = (charger in claimed or state.slots.aims_at(charger, order.order_id)
                   or there and (there != robot if robot else not state.is_idle(there))
                   or any(record.parking == charger and record.open is not None
                          for name, record in state.robots.items() if name != robot))
        return OrderReason.CHARGER_IN_USE(place=charger) if is_used else ''

    # Robots with orders

    def _watch(self) -> List[object]:
        """Release orders, and note which loaded robots must charge or can continue."""
        if self._view.now_s >= self._watch_s and not self._unwatched:
            self._watch_s, self._unwatched = self._view.now_s + _WATCH_S, list(self._state.robots)
        count = max(_WATCHED_AT_ONCE, 1 + len(self._state.robots) // _WATCH_ROUNDS)
        names, self._unwatched = self._unwatched[:count], self._unwatched[count:]
        decided = self._view.parts.containment.each(names, self._watch_robot)
        for name, record in self._state.robots.items():
            if record.parking and commands.is_diverted(self._state, name):
                self._watch_diverted(name)
        return decided

    def _watch_robot(self, name: str) -> List[object]:
        self.loaded.pop(name, None)
        order = self._state.live.get(self._state.robots[name].order_id)
        if (order is None or not self._view.is_working(name)
                or commands.is_diverted(self._state, name)):
            self._moved_s.pop(name, None)
        elif order.leg_kind == OrderKind.CHARGE:
            if self._forecast.health.is_failing(name) and order.state == saga.State.WORKING:
                return self._release(order, OrderReason.CHARGER_DEAD(place=order.place('drop')))
        elif not self._forecast.is_carefree(name) and self._must_charge(order):
            return self._recall(order)
        return []

    def _must_charge(self, order: OrderRecord) -> bool:
        """Return whether a robot lacks charge for its leg; one that gets on may use reserve."""
        forecast, name = self._forecast, order.robot
        report, needs = self._view.report(name), forecast.for_leg(order)
        if report is None or not forecast.chargers_of(name):
            return False
        if abs(report.speed_mps) > STILL_MPS or name not in self._moved_s:
            self._moved_s[name] = self._view.now_s
        if report.battery >= _NEARLY_FULL and not self._view.consumption(name).is_measured:
            needs /= UNMEASURED
        keeps = self._keeps(order)
        if self._view.is_dense:  # every trip has waits, and a recall wastes all robots' moves
            return report.battery < needs + keeps * 0.3
        if self._is_held_up(name):
            return report.battery < needs + keeps * 0.9
        # A short wait in traffic costs no more than one in the chargers' queue would.
        return report.battery < needs + min(keeps * 0.4, self._reserve)

    def _is_held_up(self, robot: str) -> bool:
        return bool(self._view.now_s - self._moved_s[robot] >= _HELD_S)

    def _recall(self, order: OrderRecord) -> List[object]:
        forecast, name = self._forecast, order.robot
        if order.state in saga.CARRYING:
            battery, to_charger = self._view.battery(name), forecast.to_charger(name)
            # It would be back here with no more than now, and be recalled again.
            is_futile = battery + to_charger >= FULL and battery >= forecast.for_leg(order)
            if to_charger < battery and not (is_futile or forecast.is_full(name)):
                self.loaded[name] = self._needs(order)
            return []
        is_at_work = order.state == saga.State.WORKING and not self._is_held_up(name)
        if is_at_work or self._view.why_not_begin(name):
            return []
        released = self._release(
            order, OrderReason.MUST_CHARGE(robot=name, percent=100 * self._view.battery(name)))
        if released:
            self._released[name] = self._needs(order)
        return released

    def _release(self, order: OrderRecord, reason: str) -> List[object]:
        moves = saga.TRANSITIONS[saga.State(order.state)]
        if not self._view.may_interrupt or saga.Event.RELEASED not in moves:
            return []
        return [events.OrderReleased(order.order_id, order.robot, reason)]

    def _watch_diverted(self, name: str) -> None:
        """Note whether a parked, loaded robot lacks charge; on a charger it takes enough."""
        forecast, record = self._forecast, self._state.robots[name]
        self.loaded.pop(name, None)
        if not self._view.is_working(name) or not forecast.chargers_of(name):
            return
        needs = self._needs(self._state.live[record.order_id])
        is_charging = record.parking in forecast.node_at and not forecast.health.is_failing(name)
        enough = max(needs, self._view.config.charge_enough) if is_charging else (
            needs - _HYSTERESIS)
        if self._view.battery(name) < enough and not forecast.is_full(name):
            self.loaded[name] = needs

    def _keeps(self, order: OrderRecord) -> float:
        """Return what a robot is to have left at a charger; with a load, nothing for a queue."""
        if self._view.battery(order.robot) >= _NEARLY_FULL:
            return float(self._reserve)
        if order.state in saga.CARRYING:
            return float(self._reserve + min(self._forecast.overrun, self._reserve))
        return float(self._reserve + self._forecast.queueing(order.robot))

    def _needs(self, order: OrderRecord) -> float:
        """Return the charge that a recalled robot is to reach."""
        return self._forecast.for_leg(order) + self._keeps(order) + _HYSTERESIS

    def waits(self) -> List[Tuple[str, str]]:
        """Return (robot, its charger or '') for the robots that charge or wait for a charger."""
        return [(name, '') for name in (*self.plan.waiting, *self.plan.cut_off)] + [
            (name, self._charger_of(name))
            for name in sorted(self.plan.busy.difference(self.plan.waiting))]

    def _charger_of(self, robot: str) -> str:
        """Return where a robot was sent to charge or was found charging, also as it makes way."""
        view, intent = self._view, self._view.intent(robot)
        return self._state.robots[robot].parking or name_at(
            view.site, intent.node if intent else view.node(robot))
