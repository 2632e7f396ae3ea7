# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps batteries from running empty: takes robots off their orders in time, and has them charge.

A robot is recalled when it could no longer finish its leg, reach a charger and queue there. It
does not matter what it waits for. Before the pick its order is released for any robot. After the
pick it keeps order and load, charges, and continues. A pick, a drop or an action that must not be
repeated is never interrupted.
"""

from math import inf
from typing import Callable, Collection, Dict, List, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.coordinator.assignment.batteries.charging import (
    AT_ONCE, ChargingPlan, plan_charging)
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast, UNMEASURED
from robot_swarm_orch.coordinator.assignment.evacuation import Floor, name_at, way_to_refuge
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.state import commands, events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import CommandKind, OrderKind

Command = Callable[[str, int, str], events.CommandSent]
"""Makes the event of a command from the robot, the kind and the place."""

_WATCH_S = 0.5
_WATCHED_AT_ONCE = 32  # robots whose routes are estimated in one decision
_STANDS_S = 3.0      # a robot that has not moved for this long is waiting
_HYSTERESIS = 0.05   # a recalled robot charges at least this much more than it needs
_NEARLY_FULL = 0.9


class EnergyManager:
    """
    Charging decisions of one leadership; a new leader derives the same from the state.

    may_interrupt: whether all coordinators can read the events that interrupt a robot.
    """

    def __init__(self, parts: Context, state: FleetState, forecast: Forecast, command: Command,
                 is_ready: Callable[[float, str], bool], plugins: PluginCalls):
        """Start without recalls; is_ready(now_s, robot): whether it can take a new command."""
        self._parts, self._state, self._forecast = parts, state, forecast
        self._command, self._is_ready, self._plugins = command, is_ready, plugins
        self._reserve = parts.config.battery_reserve
        self.may_interrupt = False
        self.plan = ChargingPlan()
        self._released: Dict[str, float] = {}  # robot -> the charge that its last order lacked
        self._moved_s: Dict[str, float] = {}
        self._free_s: Dict[str, float] = {}    # since when a displaced robot's charger is free
        self._loaded: Dict[str, float] = {}    # loaded robot -> the charge that it needs
        self._unwatched: List[str] = []        # robots that this round has yet to check
        self._watch_s = -inf

    def decide(self, now_s: float, idle: Sequence[str], targets: Dict[str, float], needed: float,
               wanted: Sequence[str], may_top_up: Sequence[str]) -> List[object]:
        """
        Make `plan` for idle and recalled robots; return the events about robots with orders.

        See `plan_charging` for the arguments.
        """
        state, forecast = self._state, self._forecast
        if not forecast.chargers:
            return []
        decided = self._watch(now_s) if self.may_interrupt else []
        self._released = {name: target for name, target in self._released.items()
                          if forecast.battery(name) < target and not forecast.is_full(name)}
        targets = {**self._released, **targets}
        loaded = [name for name in sorted(self._loaded) if self._is_ready(now_s, name)
                  and commands.is_loaded(state, name)]
        targets.update((name, self._loaded[name]) for name in loaded)
        robots = [name for name in idle if self.may_interrupt or state.robots[name].open is None
                  or state.robots[name].parking in forecast.node_at]
        self.plan = plan_charging(state, self._parts.config, forecast, robots + loaded, targets,
                                  needed, wanted, may_top_up, self.plan.topping_up, self._plugins)
        self.plan.busy.update(name for name in self.plan.waiting if name in self._released
                              and not forecast.health.is_failing(name))
        for name, successor in list(self.plan.leaving.items()):
            order = state.live.get(state.robots[name].order_id)
            if order is not None and name not in loaded:
                del self.plan.leaving[name]
                decided += self._release(order, OrderReason.CHARGER_YIELDED(robot=successor))
        return decided

    def moves(self, now_s: float, given: Collection[str], parking: Dict[str, str]) -> List[object]:
        """
        Return the events that send robots to chargers and out of the way.

        given: robots that have just got an order. parking: where robots are to park.
        """
        plan = self.plan
        places = {**parking, **{name: charger for name, charger in plan.to_charge.items()
                                if self._may_go(now_s, name, charger)}}
        loaded = [name for name in plan.waiting if name in self._loaded
                  and not commands.is_diverted(self._state, name)]
        for name in (*plan.leaving, *loaded)[:AT_ONCE]:
            if name not in places and name not in given:
                places[name] = self._aside(name, plan.leaving.get(name, ''), [*places.values()])
        return [event for name, place in places.items() if place and name not in given
                for event in self._send(name, place)]

    # Robots with orders

    def _watch(self, now_s: float) -> List[object]:
        """Release orders, and note which loaded robots must charge or can continue."""
        if now_s >= self._watch_s and not self._unwatched:
            self._watch_s, self._unwatched = now_s + _WATCH_S, list(self._state.robots)
        decided: List[object] = []
        names, self._unwatched = (self._unwatched[:_WATCHED_AT_ONCE],
                                  self._unwatched[_WATCHED_AT_ONCE:])
        for name in names:
            self._loaded.pop(name, None)
            order = self._state.live.get(self._state.robots[name].order_id)
            if order is None or self._forecast.node(name) < 0:
                self._moved_s.pop(name, None)
            elif commands.is_diverted(self._state, name):
                decided += self._watch_diverted(name)
            elif order.leg_kind == OrderKind.CHARGE:
                if self._forecast.health.is_failing(name) and order.state == saga.State.WORKING:
                    decided += self._release(
                        order, OrderReason.CHARGER_DEAD(place=order.place('drop')))
            elif not self._forecast.is_carefree(name) and self._must_charge(now_s, order):
                decided += self._recall(now_s, order)
        return decided

    def _must_charge(self, now_s: float, order: OrderRecord) -> bool:
        """Return whether a robot lacks charge for its leg; while it drives it may use reserve."""
        forecast, name = self._forecast, order.robot
        report, needs = forecast.report(name), forecast.for_leg(order)
        assert report is not None
        if abs(report.speed_mps) > STILL_MPS or name not in self._moved_s:
            self._moved_s[name] = now_s
        if report.battery >= _NEARLY_FULL and not forecast.consumption(name).is_measured:
            needs /= UNMEASURED
        keeps = self._reserve + forecast.queueing(name) * (report.battery < _NEARLY_FULL)
        is_waiting = now_s - self._moved_s[name] >= _STANDS_S
        return report.battery < needs + keeps * (0.9 if is_waiting else 0.4)

    def _recall(self, now_s: float, order: OrderRecord) -> List[object]:
        forecast, name = self._forecast, order.robot
        if order.state in saga.CARRYING:
            is_short_cut = forecast.to_charger(name) < forecast.battery(name)
            if is_short_cut and not forecast.is_full(name):
                self._loaded[name] = self._needs(order)
            return []
        if not self._is_ready(now_s, name) or order.state == saga.State.WORKING and (
                now_s - self._moved_s[name] < 10.0 * _STANDS_S):
            return []
        released = self._release(
            order, OrderReason.MUST_CHARGE(robot=name, percent=100 * forecast.battery(name)))
        if released:
            self._released[name] = self._needs(order)
        return released

    def _release(self, order: OrderRecord, reason: str) -> List[object]:
        moves = saga.TRANSITIONS[saga.State(order.state)]
        if not self.may_interrupt or saga.Event.RELEASED not in moves:
            return []
        return [events.OrderReleased(order.order_id, order.robot, reason)]

    def _watch_diverted(self, name: str) -> List[object]:
        """Let a loaded robot continue when it has enough, or has no charger and can finish."""
        forecast, parking = self._forecast, self._state.robots[name].parking
        enough = needs = self._needs(self._state.live[self._state.robots[name].order_id])
        if parking in forecast.node_at and not forecast.health.is_failing(name):
            enough = max(enough, self._parts.config.charge_enough)
        if forecast.battery(name) < enough and not forecast.is_full(name):
            self._loaded[name] = needs
            return []
        return [events.RobotDiverted(name, '')]

    def _needs(self, order: OrderRecord) -> float:
        return (self._forecast.for_leg(order) + self._reserve
                + self._forecast.queueing(order.robot) + _HYSTERESIS)

    # Moving robots

    def _may_go(self, now_s: float, name: str, charger: str) -> bool:
        """Return whether a robot sets out; one that was moved off its charger lets others pass."""
        if self._state.robots[name].parking != charger:
            return True
        if not self._state.keeper.is_free(self._forecast.node_at[charger]):
            self._free_s.pop(name, None)
        elif now_s - self._free_s.setdefault(name, now_s) >= _STANDS_S:
            del self._free_s[name]
            return True
        return False

    def _send(self, name: str, place: str) -> List[object]:
        """Return the events that send a robot to a place, whatever it is driving to."""
        record = self._state.robots[name]
        command = self._command(name, CommandKind.PARK, place)
        if record.open is None and not record.order_id:
            return [command]
        if not self.may_interrupt:
            return []
        code = (OrderReason.CHARGES_AT if place in self._forecast.node_at
                else OrderReason.WAITS_TO_CHARGE)
        reason = code(robot=name, place=place, percent=100 * self._forecast.battery(name))
        return [events.RobotDiverted(name, place, reason), command]

    def _aside(self, name: str, successor: str, chosen: Sequence[str]) -> str:
        """Return where a robot without a parking place stands, off its successor's route."""
        site, keeper, forecast = self._parts.site, self._state.keeper, self._forecast
        start = forecast.node(name)
        kept = (*chosen, *(record.parking for record in self._state.robots.values()))
        taken = frozenset(keeper.owner.keys() - keeper.owned[keeper.numbers[name]]).union(
            forecast.node_at.values(),
            (node for node in map(site.node_named, filter(None, kept)) if node is not None))
        route = forecast.routes(successor).route(forecast.node(successor), start) if (
            successor) else []
        closed = frozenset(keeper.shut_nodes).union(keeper.blocked)
        for avoided in (taken.union(route), taken):
            way = way_to_refuge(Floor(site, closed, frozenset(keeper.shut_edges), avoided), start,
                                site.barred_to(name))
            if way is not None:
                return name_at(site, way[-1])
        return next((name_at(site, node) for node in site.successors[start]
                     if node not in taken | closed and node not in site.guards), '')

    def waits(self) -> List[Tuple[str, str]]:
        """Return (robot, its charger or '') for the robots that charge or wait for a charger."""
        robots = self._state.robots
        return [(name, '') for name in self.plan.waiting] + [
            (name, robots[name].parking or name_at(self._parts.site, self._forecast.node(name)))
            for name in sorted(self.plan.busy.difference(self.plan.waiting))]
