# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who goes to which charger, and who leaves one.

A charger is a parking place at which a robot charges, so the fleet state keeps it for one robot.
Robots that need charge are served in the order in which they would run empty. A robot that has
enough leaves for any of them that has no free charger nearby, and for an order to charge. One that
has not leaves only if a waiting robot would otherwise run empty and has clearly less, so that they
take turns.

Opportunity charging: while demand is low, idle robots top up at the chargers that nobody needs.
They stay available for orders. The emptiest goes first and robots take turns, so that the whole
fleet is nearly full when the next peak comes.
"""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Collection, Dict, List, Mapping, Optional, Sequence, Set

from robot_swarm_orch.coordinator.assignment.availability import SWAP_S
from robot_swarm_orch.coordinator.assignment.batteries.charger_queue import (
    ChargerQueue, USUAL_LEAD)
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.intents import Stage
from robot_swarm_orch.types import OrderKind

AT_ONCE = 4
"""Robots that are sent to chargers in one decision, since each may need a route search."""

_CONSIDERED = 24  # robots at the head of the queue for which a charger is sought
_SWAPS_PER_TURN = 8.0  # a turn of topping up lasts this many times as long as a change of robots


@dataclass
class ChargingPlan:
    """
    What is decided on charging.

    to_charge: the charger of each robot that is sent there now. busy: robots that charge or are on
    their way, and get no order. leaving: robots that make room, each with the robot that gets the
    charger, or ''. waiting: robots that need a charger and have none. is_urgent: whether one of
    these is in danger of running empty. spare: free chargers that nobody needs. topping_up: robots
    that charge without need, and may get an order. first: a robot that has to reach a charger
    before any order begins, or ''. cut_off: low robots that have no route to any charger.
    allows_one: whether one order at a time may run in spite of `first`.
    """

    to_charge: Dict[str, str] = field(default_factory=dict)
    busy: Set[str] = field(default_factory=set)
    leaving: Dict[str, str] = field(default_factory=dict)
    waiting: List[str] = field(default_factory=list)
    is_urgent: bool = False
    spare: List[str] = field(default_factory=list)
    topping_up: Set[str] = field(default_factory=set)
    first: str = ''
    cut_off: List[str] = field(default_factory=list)
    allows_one: bool = False


class ChargingRound:
    """One decision on charging."""

    def __init__(self, forecast: Forecast, targets: Mapping[str, float],
                 topping_up: Collection[str], plugins: Optional[PluginCalls]):
        self._forecast, self._view = forecast, forecast.view
        self._state, self._config = self._view.state, self._view.config
        self._targets, self._was_topping_up, self._plugins = targets, topping_up, plugins
        self._charger_at = forecast.charger_at
        self._plan = ChargingPlan()
        self._holders: Dict[str, str] = {}  # charger -> the robot that is there or on its way
        self._free: List[str] = []
        self._clearing: List[str] = []      # chargers that a robot is driving off
        self._jammed: List[str] = []        # those where traffic holds it up

    def plan(self, robots: Sequence[str], low: float, wanted: Sequence[Collection[str]],
             may_top_up: Sequence[str]) -> ChargingPlan:
        needy = self._needy(robots, low)
        self._find_free()
        if self._view.may_interrupt:
            self._avoid_trapped_robots(needy)
        queue = ChargerQueue(self._forecast, self._config, needy, list(self._holders.values()))
        for name in queue.robots:
            if (len(self._plan.to_charge) + len(self._plan.leaving) >= AT_ONCE
                    or len(self._plan.waiting) >= _CONSIDERED):
                self._plan.waiting.append(name)
            elif not self._gains_by_swap(name) and self._send(name, self._free):
                continue
            elif self._make_room(name, queue):
                self._plan.waiting.append(name)
                self._plan.busy.add(name)
            elif not self._send(name, self._jammed):  # so that traffic control makes way for it
                self._plan.waiting.append(name)
        self._leave_areas()
        self._make_room_for_orders(wanted)
        if not wanted and not self._plan.waiting:
            failed = self._forecast.health.failed
            self._plan.spare = [name for name in self._free if name not in failed]
            self._top_up([name for name in may_top_up if name in robots])
        return self._plan

    def _needy(self, robots: Sequence[str], low: float) -> List[str]:
        """Return the low robots that have no charger and can reach one; note those that cannot."""
        needy: List[str] = []
        for name in robots:
            if not self._hold(name, low) and self._is_low(name, low):
                (needy if self._forecast.chargers_of(name) else self._plan.cut_off).append(name)
        return needy

    def _leave_areas(self) -> None:
        """Give robots that had to make way in a limited area free chargers elsewhere."""
        forecast, view = self._forecast, self._view
        for charger, robot in list(self._holders.items()):
            intent = view.intent(robot)
            if (intent is None or intent.stage is Stage.SETTLED or robot not in self._plan.busy
                    or not forecast.is_in_the_way(robot, charger)):
                continue
            better = forecast.best(robot, [charger, *self._free, *self._free_under(robot)])
            if not better or forecast.is_in_the_way(robot, better):
                continue
            if view.may_return(robot) or not forecast.areas_to(robot, better):
                self._plan.to_charge[robot] = better
                self._free = [name for name in self._free if name != better]
                del self._holders[charger]

    def _free_under(self, robot: str) -> List[str]:
        """Return the charger on which a robot stands, if nobody has a claim to it."""
        here = self._charger_at.get(self._view.node(robot), '')
        is_free = here and not (here in self._holders or self._is_kept(here)
                                or self._state.slots.aims_at(here))
        return [here] if is_free else []

    def _avoid_trapped_robots(self, needy: Sequence[str]) -> None:
        """
        Give a very low robot an unused charger nearby if traffic has pushed another onto its own.

        In a dead end, it would have to back off to let that one out, and then come back. Only
        emptier robots among the needy go first.
        """
        forecast, view = self._forecast, self._view
        for charger, robot in list(self._holders.items()):
            if not (robot in self._plan.busy and charger in self._holders
                    and self._has_trapped_robot(charger, robot) and forecast.is_very_low(robot)
                    and all(view.battery(robot) <= view.battery(name) for name in needy)):
                continue
            unused = [name for name, holder in self._holders.items()
                      if self._yields_return(holder, robot, is_endangered=True)
                      and not self._has_trapped_robot(name, holder, robot)]
            other = forecast.best(robot, [*self._free, *self._free_under(robot), *unused])
            start = view.node(robot)
            if not other or (view.way_s(robot, start, forecast.node_at[other])
                             > view.way_s(robot, start, forecast.node_at[charger]) + SWAP_S):
                continue
            if other in unused:
                self._vacate(other, self._holders[other], robot)
            elif self._send(robot, [other]):
                self._free = [name for name in self._free if name != other]

    def _has_trapped_robot(self, charger: str, *welcome: str) -> bool:
        """Return whether a charger is in a dead end, and a robot other than these is on it."""
        keeper, node = self._state.keeper, self._forecast.node_at[charger]
        if node not in keeper.owner:
            return False
        owner, view = keeper.names[keeper.owner[node]], self._view
        return owner not in welcome and view.node(owner) == node and node in view.site.stubs

    def _top_up(self, robots: Sequence[str]) -> None:
        """Send the emptiest robots to spare chargers, or have one vacated for them."""
        forecast, plan = self._forecast, self._plan
        settled = {*self._holders.values(), *plan.to_charge, *plan.leaving}
        low = [name for name in robots if self._view.battery(name) < self._config.top_up_below
               and name not in settled and not forecast.is_full(name)
               and self._view.rests(name).issuperset(
                   map(forecast.node_at.get, forecast.chargers_of(name)))]
        for name in sorted(low, key=lambda name: (self._view.battery(name), name))[:AT_ONCE]:
            if len(plan.to_charge) + len(plan.leaving) >= AT_ONCE:
                return
            if self._send(name, plan.spare):
                plan.busy.discard(name)
                plan.topping_up.add(name)
            elif charger := forecast.best(name, self._clearing):
                self._clearing.remove(charger)
            elif charger := forecast.best(name, [
                    charger for charger, holder in self._holders.items()
                    if holder not in plan.busy and charger not in forecast.health.failed
                    and self._view.node(holder) == forecast.node_at[charger]
                    and self._should_yield(holder, name)]):
                self._vacate(charger, self._holders[charger], name)

    def _should_yield(self, holder: str, robot: str) -> bool:
        """Return whether a robot that tops up has so much more than another that a swap pays."""
        forecast, battery = self._forecast, self._view.battery
        lead = _SWAPS_PER_TURN * forecast.swap_s(robot) * forecast.charge_rate(robot)
        return forecast.is_full(holder) or (
            battery(holder) >= battery(robot) + max(USUAL_LEAD, lead))

    def _hold(self, robot: str, low: float) -> bool:
        """Note a robot that has a charger; return whether it can charge there."""
        forecast, record = self._forecast, self._state.robots[robot]
        charger = record.parking if record.parking in forecast.node_at else self._own(robot, low)
        if not charger and record.open is None and not record.order_id:
            charger = self._charger_at.get(self._view.node(robot), '')
            if charger and self._is_kept(charger):
                return False  # traffic has moved it there, and moves it on when the other is back
        if not charger:
            return False
        self._holders[charger] = robot
        if not forecast.may_use(robot, charger) or forecast.health.is_failing(robot):
            return False
        if robot in self._was_topping_up and not (
                self._is_low(robot, low) or forecast.is_full(robot)):
            self._plan.topping_up.add(robot)
        elif not self._has_enough(robot):
            self._plan.busy.add(robot)
            if self._view.may_return(robot):
                self._plan.to_charge[robot] = charger
        return True

    def _own(self, robot: str, low: float) -> str:
        """Return the charger that a low robot keeps while it makes way, '' for none."""
        intent = self._view.intent(robot)
        if intent is None or not (intent.must_charge and self._is_low(robot, low)):
            return ''
        return self._charger_at[intent.node]

    def _is_kept(self, charger: str) -> bool:
        return any(record.parking == charger for record in self._state.robots.values())

    def _missing(self, robot: str) -> float:
        """Return what a robot lacks for `charge_enough`, or for the order that it charges for."""
        enough = max(self._config.charge_enough, self._targets.get(robot, 0.0))
        return float(enough - self._view.battery(robot))

    def _has_enough(self, robot: str) -> bool:
        return not self._missing(robot) > 0.0 or self._forecast.is_full(robot)

    def _is_low(self, robot: str, low: float) -> bool:
        forecast = self._forecast
        battery = self._view.battery(robot)
        if robot in self._targets or battery < low:
            return not forecast.is_full(robot)
        return not (forecast.is_carefree(robot) or forecast.is_full(robot)) and battery < (
            self._config.battery_reserve + forecast.queueing(robot) + forecast.to_charger(robot))

    def _find_free(self) -> None:
        state, keeper = self._state, self._state.keeper
        kept = {record.parking for record in state.robots.values()}
        for charger, node in self._forecast.node_at.items():
            if charger in kept or charger in self._holders or state.slots.aims_at(charger):
                continue
            if keeper.is_free(node):
                self._free.append(charger)
            elif node in keeper.owner and self._is_driving(keeper.names[keeper.owner[node]]):
                self._clearing.append(charger)
        self._jammed = self._forecast.note_clearing(self._clearing)
        self._clearing = [name for name in self._clearing if name not in self._jammed]

    def _is_driving(self, robot: str) -> bool:
        return self._state.robots[robot].open is not None and self._view.is_working(robot)

    def _send(self, robot: str, chargers: List[str]) -> bool:
        ranked = self._forecast.ranked(robot, chargers)
        if not ranked:
            return False
        charger = ranked[0] if self._plugins is None else self._plugins.choose(
            'charger_chooser', robot, ranked)
        if charger:  # otherwise the plugin decides in the next round
            chargers.remove(charger)
            if not self._would_delay_emptier(robot, charger):
                self._plan.to_charge[robot] = charger
        self._plan.busy.add(robot)
        return True

    def _would_delay_emptier(self, robot: str, charger: str) -> bool:
        """Return whether an emptier, very low robot still needs a limited area on the way."""
        areas = self._forecast.areas_to(robot, charger)
        if not areas:
            return False
        sent = {**self._arrived, **{holder: name for name, holder in self._holders.items()},
                **self._plan.to_charge}
        return any(self._goes_first(other, goal, areas, self._view.battery(robot))
                   for other, goal in sent.items() if other != robot)

    @cached_property
    def _arrived(self) -> Dict[str, str]:
        """Return the charger of each robot that is on it; one that has just come is no holder."""
        view = self._view
        return {name: record.parking for name, record in self._state.robots.items()
                if self._charger_at.get(view.node(name)) == record.parking
                and view.is_working(name)}

    def _goes_first(self, robot: str, charger: str, areas: Set[str], other_has: float) -> bool:
        """
        Return whether a robot needs one of some areas before another with some charge does.

        A low one that charges in such an area counts with what making way would leave it.
        """
        forecast, battery = self._forecast, self._view.battery(robot)
        if self._view.node(robot) != forecast.node_at[charger]:
            return (0.0 < battery < other_has and forecast.is_very_low(robot)
                    and not areas.isdisjoint(forecast.areas_to(robot, charger)))
        if (battery >= self._config.charge_below or robot in self._plan.leaving
                or forecast.health.is_failing(robot)
                or areas.isdisjoint(forecast.areas_of(charger))):
            return False
        return bool(battery - forecast.making_way(robot) < min(other_has, forecast.least(robot)))

    def _gains_by_swap(self, robot: str) -> bool:
        """Return whether a charger that its robot can leave is much nearer than any free one."""
        forecast, view = self._forecast, self._view
        if (not self._free or forecast.health.failed or forecast.health.is_failing(robot)
                or self._state.pauses.areas  # which may lie on the route of either robot
                or self._plugins is not None and self._plugins.has('charger_chooser')):
            return False
        near = forecast.best(robot, self._clearing) or forecast.best(robot, [
            charger for charger, holder in self._holders.items()
            if holder != robot and holder not in self._plan.busy])
        free = near and forecast.best(robot, self._free)
        if not free or forecast.best(robot, (near, free)) != near:
            return False
        ways_s = view.routes(robot).from_node(view.node(robot))
        return bool(ways_s[forecast.node_at[free]] > ways_s[forecast.node_at[near]] + SWAP_S)

    def _make_room(self, robot: str, queue: ChargerQueue) -> bool:
        """Have a charger vacated for a robot; return whether one is being vacated for it."""
        forecast, is_endangered = self._forecast, queue.is_endangered(robot)
        self._plan.is_urgent |= is_endangered
        charger = forecast.best(robot, self._clearing)
        if charger:
            self._clearing.remove(charger)
            return True
        others = {charger: holder for charger, holder in self._holders.items() if holder != robot}
        charger = forecast.best(robot, [
            charger for charger, holder in others.items()
            if (holder not in self._plan.busy or self._yields_return(holder, robot, is_endangered))
            and not (forecast.health.is_failing(holder) and forecast.health.has_failed(
                charger, robot))])
        if not charger and is_endangered and (others or self._charging_by_order):
            others.update(self._charging_by_order)
            least = self._view.battery(robot) + queue.lead(robot)
            charger = forecast.best(robot, [
                charger for charger, holder in others.items()
                if self._has_had_turn(holder, least) or self._is_ahead_of(holder, robot, charger)])
        if charger:
            self._vacate(charger, others[charger], robot)
        return bool(charger)

    def _has_had_turn(self, holder: str, least: float) -> bool:
        """Return whether a robot has gained enough to end its turn early, and that saves time."""
        has_gained = self._view.battery(holder) >= min(least, 0.9)
        return has_gained and not self._is_about_to_leave(holder)

    def _is_ahead_of(self, holder: str, robot: str, charger: str) -> bool:
        """Return whether a robot would have to make way for a fuller one sent to a charger."""
        view, goal = self._view, self._forecast.node_at[charger]
        start, node = view.node(holder), view.node(robot)
        return (start not in (goal, -1) and view.battery(robot) < view.battery(holder)
                and view.way_s(robot, node, goal) < view.way_s(holder, start, goal)
                and node in self._forecast.route_to(holder, charger))

    def _yields_return(self, holder: str, robot: str, is_endangered: bool) -> bool:
        """Return whether a robot that has made way leaves its charger to a much emptier one."""
        view, intent = self._view, self._view.intent(holder)
        if intent is None or view.battery(holder) < view.battery(robot) + USUAL_LEAD:
            return False
        if is_endangered:  # the charger is unused anyway, so no turn is cut short
            return intent.stage is not Stage.SETTLED and view.node(holder) != intent.node
        return view.may_return(holder) and view.battery(holder) >= self._config.charge_below

    def _is_about_to_leave(self, holder: str) -> bool:
        """Return whether a robot has enough sooner than it could come back for a second turn."""
        return 0.0 < self._missing(holder) / self._forecast.charge_rate(holder) <= SWAP_S

    @cached_property
    def _charging_by_order(self) -> Dict[str, str]:
        orders = map(self._state.live.__getitem__, sorted(self._state.engaged))
        return {order.place('drop'): order.robot for order in orders
                if order.leg_kind == OrderKind.CHARGE and order.robot and order.place('drop')}

    def _vacate(self, charger: str, holder: str, successor: str = '') -> None:
        self._holders.pop(charger, None)
        self._charging_by_order.pop(charger, None)
        self._plan.to_charge.pop(holder, None)
        self._plan.topping_up.discard(holder)
        self._plan.leaving[holder] = successor

    def _make_room_for_orders(self, wanted: Sequence[Collection[str]]) -> None:
        """Have chargers vacated that orders are heading for, or are waiting for."""
        plan, free = self._plan, self._free + self._clearing
        done = [charger for charger, holder in sorted(self._holders.items(), key=lambda held: (
            self._forecast.turn_s(held[1]), held[1]))
            if holder not in plan.busy and holder not in plan.waiting]
        for chargers in (*([name] for name in done if self._state.slots.aims_at(name)), *wanted):
            charger = next((name for name in free + done if name in chargers), '')
            if charger in free:
                free.remove(charger)
            elif charger:
                done.remove(charger)
                self._vacate(charger, self._holders[charger])
