# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Who goes to which charger on a dense site."""

from typing import Collection, List, Sequence

from robot_swarm_orch.coordinator.assignment.batteries.charger_queue import (
    ChargerQueue, USUAL_LEAD)
from robot_swarm_orch.coordinator.assignment.batteries.charging_round import (
    ChargingPlan, ChargingRound)

_CHEAP_WAIT = 0.05  # a wait that uses less charge beats a further charger


class DenseRound(ChargingRound):
    """
    One decision on a dense site, where a trip drains every robot that has to make way.

    One robot at a time goes to charge, at its nearest charger, or at any that it is pushed onto.
    Traffic control moves the robot that stands there. Nobody tops up.
    """

    def plan(self, robots: Sequence[str], low: float, wanted: Sequence[Collection[str]],
             may_top_up: Sequence[str]) -> ChargingPlan:
        view, records = self._view, self._state.robots
        kept = {record.parking: name for name, record in records.items()
                if name not in robots and record.parking in self._forecast.node_at}
        # A robot that has just arrived is not among `robots`; nobody goes further because of that.
        is_unsettled = any(view.is_working(one) and view.why_not_begin(one)
                           for one in kept.values())
        self._free = [name for name in self._forecast.chargers
                      if name not in kept and not self._state.slots.aims_at(name)]
        needy = self._needy(sorted(robots, key=lambda name: (
            records[name].open is None, not self._own(name, low))), low)
        queue = ChargerQueue(self._forecast, self._config, needy, list(self._holders.values()))
        self._plan.is_urgent = any(map(queue.is_endangered, needy))
        self._plan.waiting = [name for name in queue.robots
                              if is_unsettled or not self._send(name, self._choices(name, queue))]
        for name in robots:
            if view.node(name) in self._charger_at and records[name].open is None:
                self._holders.setdefault(self._charger_at[view.node(name)], name)
        self._free = [name for name in self._free if name not in self._holders]
        self._make_room_for_orders(wanted)
        return self._plan

    def _hold(self, robot: str, low: float) -> bool:
        forecast, record = self._forecast, self._state.robots[robot]
        for charger in (self._charger_at.get(self._view.node(robot), ''),
                        self._own(robot, low) if record.open is None else record.parking):
            if (charger in self._free and charger not in self._holders
                    and forecast.may_use(robot, charger) and not forecast.health.is_failing(robot)
                    and (charger == record.parking or self._is_low(robot, low))):
                self._holders[charger] = robot
                if not self._has_enough(robot):
                    self._plan.busy.add(robot)
                if self._view.may_return(robot) or charger != record.parking and (
                        self._view.node(robot) == forecast.node_at[charger]):
                    self._plan.to_charge[robot] = charger
                return True
        return False

    def _choices(self, robot: str, queue: ChargerQueue) -> List[str]:
        """Return where a robot may go now; it overtakes only robots that have clearly more."""
        forecast, battery = self._forecast, self._view.battery
        driving = list(filter(self._is_driving, self._holders.values()))
        if self._plan.to_charge or any(
                battery(other) <= battery(robot) + USUAL_LEAD for other in driving):
            return []
        if self._view.is_crowded and self._state.engaged and not (
                self._state.robots[robot].order_id or forecast.is_very_low(robot)):
            return []  # its trip would move the robot that has an order
        dead = self._view.node(robot) if forecast.health.is_failing(robot) else -1
        ranked = forecast.ranked(robot, [
            name for name in self._free if forecast.node_at[name] != dead])
        for charger in ranked:
            holder = self._holders.get(charger, '')
            if holder not in self._plan.busy or holder in driving:
                return [charger]
            if forecast.is_very_low(robot) and battery(holder) >= self._config.charge_below:
                return [charger]  # the holder goes on charging until this robot gets there
            if forecast.turn_s(holder) * self._view.consumption(robot).rest < _CHEAP_WAIT:
                break
            if queue.is_endangered(robot) and (
                    battery(holder) >= battery(robot) + queue.lead(robot)):
                return [charger]
        return []
